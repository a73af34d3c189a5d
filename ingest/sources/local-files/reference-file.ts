/** Entries of a bibliography in a reference manager's format, as papers: what they are, without reference lists. */
import { readFile } from 'node:fs/promises';
import { throwUnreadable } from '../../../graph/files/unreadable.ts';
import { decodeText } from '../../read/entry/decode-text.ts';
import type { ReadItem } from '../../read/entry/read-item.ts';
import type { ListFormat } from '../../read/formats.ts';
import { readListText } from '../../read/read-list-text.ts';
import type { BibliographyPaper } from '../bibliography/bibliography-line.ts';
import { sourceRecord } from '../shared/mapped-record.ts';

/**
 * The format that a file's name and first sign tell: `.json` holds CSL-JSON when it is a list, JSON Lines otherwise.
 * @returns null for JSON Lines
 */
export function referenceFormat(path: string, text: string): ListFormat | null {
  const ending = /\.([a-z]+)$/i.exec(path)?.[1]?.toLowerCase() ?? '';
  if (['bib', 'bibtex', 'biblatex'].includes(ending)) return 'bibtex';
  if (ending === 'ris') return 'ris';
  if (ending === 'csl' || ending === 'csljson') return 'csl-json';
  return ending === 'json' && /^\uFEFF?\s*\[/.test(text) ? 'csl-json' : null;
}

/** @throws StemmaError `not-found`, `bad-input`, `too-large` */
export async function readText(path: string): Promise<string> {
  const bytes = await readFile(path).catch((cause) => throwUnreadable(path, cause));
  return decodeText(bytes, path).text;
}

/**
 * @param source the source's name, which stands before the papers' keys
 * @returns papers with a title, and how many entries have none
 */
export function papersOf(
  text: string,
  { path, format, source }: { readonly path: string; readonly format: ListFormat; readonly source: string },
): { readonly papers: readonly BibliographyPaper[]; readonly untitled: number } {
  const papers = new Map<string, BibliographyPaper>();
  let untitled = 0;
  for (const item of readListText(text, { name: path, format }).items) {
    const paper = paperOf(item, source);
    if (paper === null) untitled++;
    // The same work twice in a file is one record, as its first entry has it.
    else if (!papers.has(paper.record.key)) papers.set(paper.record.key, paper);
  }
  return { papers: [...papers.values()], untitled };
}

function paperOf({ key, mentions, links }: ReadItem, source: string): BibliographyPaper | null {
  const described = mentions[0]?.record;
  if (described === undefined || described.title === '') return null;
  const { doi, arxiv } = described.identifiers;
  const record = sourceRecord(source, doi ?? arxiv ?? key, described);
  return { record, references: [], links: links.map(({ url }) => url) };
}
