/** Papers as one text in a chosen format: the same papers give the same bytes, in whatever order they were asked for. */
import type { StoredPaper } from '../index.ts';
import { parseNames } from '../names/name-parts.ts';
import { type BibtexDialect, toBibtex } from './bibtex.ts';
import { citationKeys } from './citation-keys.ts';
import { type CslItem, toCsl } from './csl.ts';
import { toCitationsCsv, toCsv } from './csv.ts';
import { toDot } from './dot.ts';
import type { ExportFormat } from './export-formats.ts';
import type { Exported } from './exported.ts';
import { toGexf, toGraphml } from './graph-xml.ts';
import { toJabrefGroups } from './jabref-groups.ts';
import { plainLine } from './latex.ts';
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
 * @param more.keys citation keys that papers have already; others are made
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
  const byId = new Map(papers.map((paper) => [paper.id, paper]));
  const sorted = [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  const kept = usableKeys(given);
  const made = citationKeys(
    sorted
      .filter(({ id }) => !kept.has(id))
      .map((paper) => ({
        id: paper.id,
        title: paper.title,
        year: paper.year,
        firstAuthor: parseNames(paper.authors.map(({ name }) => ({ name: plainLine(name) })))[0],
      })),
    new Set(kept.values()),
  );
  return writers[format]({ title, papers: sorted, keys: new Map([...made, ...kept]), citations, collections });
}

/** Without those that two papers have, or that LaTeX cannot cite. */
function usableKeys(keys: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  for (const key of keys.values()) counts.set(key.toLowerCase(), (counts.get(key.toLowerCase()) ?? 0) + 1);
  return new Map(
    [...keys].filter(([, key]) => counts.get(key.toLowerCase()) === 1 && /^[^\s,{}()"'#%\\~=]+$/.test(key)),
  );
}

function itemsOf({ papers, keys }: Exported): CslItem[] {
  return papers.map((paper) => toCsl(paper, keys.get(paper.id)!));
}

function bibtex(exported: Exported, dialect: BibtexDialect): string {
  const { papers, keys, collections } = exported;
  const groups = toJabrefGroups(papers.map(({ id }) => [keys.get(id)!, collections.get(id) ?? []]));
  return toBibtex(papers, itemsOf(exported), dialect) + groups;
}
