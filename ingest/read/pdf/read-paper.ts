/** Reads a paper from the text of its PDF. Pure: the same text always gives the same paper. */

import { readCitation } from '../citation/read-citation.ts';
import { repeatedAuthors } from '../citation/reference-reader.ts';
import { bodyText } from './body-text.ts';
import { ownLines, readAbstract, readAuthors, readIdentifiers, readYear } from './front-matter.ts';
import { influenceOfEntries } from './influence.ts';
import { LineJoiner } from './join-lines.ts';
import { type Line, type Page, plain, usualSize } from './lines.ts';
import type { Entry } from './list-cuts.ts';
import { inColumns, withoutFigures, withoutMargins } from './page-layout.ts';
import type { PdfFault, PdfOutcome, PdfReference } from './pdf-paper.ts';
import type { PdfText } from './pdfium.ts';
import { findReferenceList } from './reference-list.ts';
import { titleBlocks } from './title.ts';

export function readPaper({ pages, statedTitle, createdYear }: PdfText): PdfOutcome {
  const fault = faultOfText(pages);
  if (fault !== null) return { fault };
  const { lines, entries } = inReadingOrder(withoutMargins(pages));
  const joiner = new LineJoiner(lines);
  const [title, ...others] = titleBlocks(pages, statedTitle, joiner);
  if (title === undefined) return { fault: 'untitled' };
  const listed = new Set(entries.flatMap((entry) => entry.lines));
  const titleEnd = title.lines.at(-1)!;
  const front = ownLines(pages[titleEnd.page - 1]!, titleEnd).filter((line) => !listed.has(line));
  const frontText = plain(joiner.join(front.map(({ text }) => text)));
  const authors = readAuthors(front, titleEnd);
  const identifiers = readIdentifiers(front, joiner);
  // The superscripts of authors point to affiliations.
  const byline = new Set(front.filter(({ text }) => authors.some((name) => text.includes(name))));
  const body = bodyText(
    withoutFigures(lines, pages.length).filter((line) => !listed.has(line) && !byline.has(line)),
    joiner,
  );
  const references = readEntries(entries, joiner);
  const cited = references.map((reference, at) => ({ ...reference, label: entries[at]!.label }));
  const influences = influenceOfEntries(body, cited, title.text);
  const paper = {
    title: title.text,
    otherTitles: others.map(({ text }) => text),
    authors,
    year: readYear(
      front,
      identifiers,
      references.map(({ year }) => year ?? 0),
      createdYear,
    ),
    identifiers,
    abstract: readAbstract(
      lines.filter(({ page }) => page <= titleEnd.page + 2),
      titleEnd,
      usualSize(lines),
      joiner,
    ),
    isThesis: pages.length > 30 && /\b(?:thesis|dissertation|for the degree of)\b/i.test(frontText),
    pages: pages.length,
    words: body.text.match(/\S{2,}/g)?.length ?? 0,
    references: references.map((each, at) => (influences === null ? each : { ...each, influence: influences[at]! })),
  };
  return { paper };
}

/** The order of the content stream, unless sorting by columns gives a clearly better reference list. */
function inReadingOrder(pages: readonly Page[]): { lines: readonly Line[]; entries: readonly Entry[] } {
  const read = (lines: readonly Line[]) => ({ lines, ...findReferenceList(lines) });
  const streamed = read(pages.flatMap(({ lines }) => lines));
  const sorted = read(pages.flatMap(inColumns));
  return sorted.score > 1.1 * streamed.score ? sorted : streamed;
}

function readEntries(entries: readonly Entry[], joiner: LineJoiner): PdfReference[] {
  let previous: readonly string[] = [];
  return entries.map(({ texts, lines }) => {
    // A rule in place of the authors repeats those of the entry before.
    const raw = plain(joiner.join(texts))
      .replace(/^(?:—(?!—)|(?=, ))/, '——')
      .replace(repeatedAuthors, () => previous.join(' and '));
    const { readings, identifiers, urls } = readCitation(raw, { firstOnly: true });
    const { title, authors, year, venue, print } = readings[0]!;
    previous = authors;
    // A bare URL is the only name that its web page has.
    return {
      raw,
      title: title || (authors.length === 0 && Object.keys(identifiers).length === 0 && urls[0]) || null,
      authors,
      year,
      venue,
      ...(print?.volume && { volume: print.volume }),
      ...(print?.pages && { pages: print.pages }),
      identifiers,
      page: lines[0]!.page,
    };
  });
}

function faultOfText(pages: readonly Page[]): PdfFault | null {
  const lines = pages.slice(0, 20).flatMap((page) => page.lines);
  // The stamp of an archive on each page of a scan counts once.
  const text = [...new Set(lines.map((line) => line.text))].join(' ');
  const perPage = text.length / Math.min(pages.length, 20);
  const isLandscape = pages.every(({ width, height }) => width > 1.2 * height);
  if (isLandscape && text !== '' && perPage < 1200) return 'slides';
  if (perPage < 100) return 'scan';
  return isLanguage(text.slice(0, 20_000)) ? null : 'garbled';
}

/** In any language, much of a text is words: letters of one script, and in Latin script a good share of vowels. */
function isLanguage(text: string): boolean {
  const length = (pattern: RegExp) => text.length - text.replace(pattern, '').length;
  if (length(/[\u0370-\u1dff\u3040-\ud7af]+/g) > 0.25 * text.length) return true;
  return length(/[a-zà-ž]{3,}|\b[A-Z]{3,}\b/g) > 0.3 * text.length && length(/[aeiouy]+/gi) > 0.27 * length(/[a-z]+/gi);
}
