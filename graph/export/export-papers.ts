/** Papers as one text in a chosen format: the same papers give the same bytes, in whatever order they were asked for. */
import type { StoredPaper } from '../index.ts';
import { distinctBy } from '../model/arrays.ts';
import { baseKey, isUsableKey, TakenKeys } from '../names/citation-keys.ts';
import { type BibtexDialect, toBibtex } from './bibtex.ts';
import { type CslItem, toCsl } from './csl.ts';
import { toCitationsCsv, toCsv } from './csv.ts';
import { toDot } from './dot.ts';
import type { ExportFormat } from './export-formats.ts';
import type { Exported } from './exported.ts';
import { toGexf, toGraphml } from './graph-xml.ts';
import { toJabrefGroups } from './jabref-groups.ts';
import { toMarkdown } from './markdown.ts';
import { toRis } from './ris.ts';

const writers: Readonly<Record<ExportFormat, (exported: Exported) => string>> = {
  bibtex: (exported) => bibtex(exported, 'bibtex'),
  biblatex: (exported) => bibtex(exported, 'biblatex'),
  ris: (exported) => toRis(exported.papers, itemsOf(exported)),
  'csl-json': (exported) => `${JSON.stringify(itemsOf(exported), null, 2)}\n`,
  csv: toCsv,
  'citations-csv': toCitationsCsv,
  graphml: toGraphml,
  gexf: toGexf,
  dot: toDot,
  md: toMarkdown,
};

/** Formats that show the citations among the papers. */
export const graphFormats: ReadonlySet<ExportFormat> = new Set(['citations-csv', 'graphml', 'gexf', 'dot']);

/**
 * The papers, each once, by id, as a text that ends with a line break; empty for no papers in BibTeX and RIS.
 * @param more.citations those among the papers, for `graphFormats`
 * @param more.keys citation keys to use in place of the stored ones
 * @param more.collections of a paper, each with those around it; BibTeX has them as groups
 */
export function exportPapers(
  papers: readonly StoredPaper[],
  format: ExportFormat,
  {
    title = 'Papers',
    citations = [],
    keys: given = new Map(),
    collections = new Map(),
  }: Partial<Omit<Exported, 'papers'>> = {},
): string {
  const sorted = distinctBy(papers, ({ id }) => id).sort((a, b) => (a.id < b.id ? -1 : 1));
  return writers[format]({ title, papers: sorted, keys: keysOf(sorted, given), citations, collections });
}

/** The given keys, else the stored ones, as far as they are usable and unique. Other papers get a key for this export. */
function keysOf(papers: readonly StoredPaper[], given: ReadonlyMap<string, string>): Map<string, string> {
  const taken = new TakenKeys();
  const keys = new Map<string, string>();
  const offer = (id: string, key = '') => {
    if (!keys.has(id) && isUsableKey(key) && taken.take(key)) keys.set(id, key);
  };
  for (const { id } of papers) offer(id, given.get(id));
  for (const { id, citationKey } of papers) offer(id, citationKey);
  for (const paper of papers) if (!keys.has(paper.id)) keys.set(paper.id, taken.takeNext(provisionalKey(paper)));
  return keys;
}

/** A paper that is known by its id alone has no stored key yet. Its id gives it the same key in every export. */
function provisionalKey(paper: StoredPaper): string {
  if (paper.status === 'full' || paper.authors.length > 0) return baseKey(paper);
  return paper.id.replace(/[^\w.:/-]+/g, '-');
}

function itemsOf({ papers, keys }: Exported): CslItem[] {
  return papers.map((paper) => toCsl(paper, keys.get(paper.id)!));
}

function bibtex(exported: Exported, dialect: BibtexDialect): string {
  const { papers, keys, collections } = exported;
  const groups = toJabrefGroups(papers.map(({ id }) => [keys.get(id)!, collections.get(id) ?? []]));
  return toBibtex(papers, keys, dialect) + groups;
}
