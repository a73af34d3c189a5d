/** A bibliography file as a source: looked up by identifier, link, short name and title, all in memory. */
import { readFile } from 'node:fs/promises';
import { throwUnreadable } from '../../../graph/files/unreadable.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { fold } from '../../../graph/model/folding.ts';
import { addTo } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { authorNames, type SourceRecord } from '../../evidence.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import { CitationIndex } from '../../works/lines/citation-index.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { MetadataSource } from '../metadata-source.ts';
import { type BibliographyPaper, readBibliographyLine } from './bibliography-line.ts';

export interface BibliographySource extends MetadataSource {
  /** Everything in the file, for importing it whole. */
  readonly papers: readonly BibliographyPaper[];
}

/**
 * Opens a file of JSON Lines, one paper a line.
 * @param options.name the source's name; it stands before the papers' keys and in the provenance of citations
 * @param options.names false leaves short names and links out, so that titles alone decide
 * @throws StemmaError `not-found`, or `bad-input` naming file and line
 */
export async function openBibliography(
  path: string,
  options: { name: string; names?: boolean },
): Promise<BibliographySource> {
  const papers: BibliographyPaper[] = [];
  const keys = new Map<string, number>();
  const content = await readFile(path, 'utf8').catch((cause) => throwUnreadable(path, cause));
  for (const [at, text] of content
    .replace(/^\uFEFF/, '')
    .split(/\r?\n/)
    .entries()) {
    if (text.trim() === '') continue;
    const place = `${path}, line ${at + 1}`;
    const line = parseLine(text, place, 'Expected JSON Lines: one paper as a JSON object on each line.');
    const paper = readBibliographyLine(line, options.name);
    if (typeof paper === 'string') throw new StemmaError('bad-input', `${place}: ${paper}.`);
    const former = keys.get(paper.record.key);
    if (former !== undefined)
      throw new StemmaError('bad-input', `${place}: the key of line ${former} again. Keys must be unique.`);
    keys.set(paper.record.key, at + 1);
    papers.push(paper);
  }
  return bibliographyOf(papers, options);
}

export function bibliographyOf(
  papers: readonly BibliographyPaper[],
  { name, names = true }: { name: string; names?: boolean },
): BibliographySource {
  const named = names ? papers : papers.map(withoutNames);
  const known = keyIndex(named);
  const index = new CitationIndex();
  for (const { record } of named) index.add({ ...record, authors: authorNames(record.authors) });
  const byKey = new Map(named.map((paper) => [paper.record.key, paper]));
  return {
    name,
    papers: named,
    capabilities: {
      identifiers: ['doi', 'arxiv', 'openalex', 's2', 'dblp'],
      knowsNames: names,
      titleSearch: true,
      references: true,
      needsNetwork: false,
    },
    lookUp: async (keys) => new Map(keys.flatMap((key) => (known.has(key) ? [[key, known.get(key)!] as const] : []))),
    searchTitle: async ({ title }, limit) => index.byTitle(title, limit).map((number) => named[number]!.record),
    searchCitation: async (text, limit) => index.byCitation(text, limit).map((number) => named[number]!.record),
    record: async (key) => byKey.get(key)?.record,
    references: async (key) => byKey.get(key)?.references ?? [],
  };
}

function withoutNames(paper: BibliographyPaper): BibliographyPaper {
  return { ...paper, links: [], record: { ...paper.record, shortNames: [] } };
}

function keyIndex(papers: readonly BibliographyPaper[]): Map<LookUpKey, SourceRecord[]> {
  const index = new Map<LookUpKey, SourceRecord[]>();
  for (const { record, links } of papers) {
    const keys = [
      ...identifierKeys(record.identifiers),
      ...links.map((link) => `url:${linkIdentifiers(link).canonicalUrl}`),
      ...record.shortNames.map((shortName) => `name:${fold(shortName)}`),
    ];
    for (const key of new Set(keys)) addTo(index, key, record);
  }
  return index;
}

/** Parses a line of a JSON Lines file. @param hint says what the file should hold */
export function parseLine(text: string, place: string, hint: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new StemmaError('bad-input', `${place}: not JSON (${(cause as Error).message}).`, { hint, cause });
  }
}
