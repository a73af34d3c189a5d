/**
 * The text in which the library keeps a list of PDFs: one line of JSON for each file. References are not in it; they belong
 * to the file's own record. A manuscript that is checked has a line for each of its references instead.
 */
import { StemmaError } from '../../../graph/model/errors.ts';
import { readCitation } from '../citation/read-citation.ts';
import { type BibliographicEntry, bibliographicItems } from '../entry/bibliographic-item.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import type { PdfPaper, PdfReference } from './pdf-paper.ts';

interface PdfLine extends Pick<PdfPaper, 'title' | 'otherTitles' | 'authors' | 'year' | 'identifiers' | 'isThesis'> {
  /** The key of the file's record. */
  readonly record: string;
  /** The subfolders that it is in. */
  readonly section: readonly string[];
}

export function pdfLine(paper: PdfPaper, record: string, section: readonly string[]): string {
  const { title, otherTitles, authors, year, identifiers, isThesis } = paper;
  return JSON.stringify({
    title,
    otherTitles,
    authors,
    year,
    identifiers,
    isThesis,
    record,
    section,
  } satisfies PdfLine);
}

export function referenceLine({ raw }: PdfReference): string {
  return JSON.stringify(raw);
}

export function readPdfList(text: string, { name }: { readonly name: string }): ReadListResult {
  try {
    const lines = text
      .split('\n')
      .filter((line) => line !== '')
      .map((line): PdfLine | string => JSON.parse(line));
    const items = bibliographicItems(
      lines.map((line, at) => (typeof line === 'string' ? referenceEntry(line, at + 1) : toEntry(line, at + 1))),
    );
    return { title: name, items, skipped: [], warnings: [] };
  } catch (cause) {
    throw new StemmaError('bad-input', `${name} is not a PDF.`, { cause });
  }
}

function referenceEntry(raw: string, line: number): BibliographicEntry {
  const { readings, identifiers, urls, text } = readCitation(raw);
  const { title, authors, year, venue, ...reading } = readings[0]!;
  // No catalog has web pages and notes.
  const isWork =
    Object.keys(identifiers).length > 0 || (year !== null && (urls.length === 0 || reading.print !== undefined));
  return {
    line,
    title,
    authors,
    year,
    venue,
    identifiers,
    urls,
    raw,
    kind: isWork ? 'paper' : 'other',
    kindReason: 'a reference',
    text: raw,
    prose: null,
    reading: { ...reading, text, alternatives: readings.slice(1) },
  };
}

function toEntry(pdf: PdfLine, line: number): BibliographicEntry {
  const { title, authors, year, identifiers } = pdf;
  const alternatives = pdf.otherTitles.map((other) => ({ title: other, authors: [], year, venue: null }));
  return {
    line,
    title,
    authors,
    year,
    identifiers,
    kind: pdf.isThesis ? 'thesis' : 'paper',
    kindReason: 'a PDF',
    venue: null,
    urls: [],
    collections: [pdf.section],
    prose: null,
    raw: title,
    // Without authors under it, the title is in doubt.
    reading: { pdfRecord: pdf.record, ...(authors.length === 0 && { alternatives }) },
  };
}
