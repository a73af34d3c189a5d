/** The reference list of a record in a database export. Its layout is told from its text, whatever the file's format. */
import { memoize } from '../../../graph/model/memoize.ts';
import { toAuthor } from '../../../graph/model/name-parts.ts';
import { readCitation } from '../citation/read-citation.ts';
import { readPeople } from '../entry/people.ts';
import type { CitedReference } from '../entry/read-item.ts';
import { withBareDoi } from './bare-doi.ts';
import { joinScopusPieces, readScopusReference } from './scopus-reference.ts';
import { identifierIn, isWosReference, readWosReference } from './wos-reference.ts';

export type CitedReferenceReader = (field: string) => Iterable<CitedReference>;

/** Longer texts are no references, and would slow the patterns down. */
const maxLength = 5000;
/** Web of Science's entries for what it could not read. As works, "[Anonymous], THESIS" and the like would be much cited. */
const namesNothing = /^\[?[Nn]o [Tt]itle [Cc]aptured|^\[Anonymous\](?:, [^,a-z]{1,20})?$/;

/**
 * A reader for one file. The papers of an export cite the same works over and over, so each text is read once. Web of Science's
 * references are read whenever they are needed instead: that is quick, and those of 20,000 records would fill a gigabyte.
 */
export function citedReferenceReader(): CitedReferenceReader {
  const known = new Map<string, CitedReference>();
  return (field) => {
    const { texts, read } = layoutOf(inUsualCharacters(field));
    if (read === readWosReference && texts.length > 0) return whenNeeded(inOneByte(texts.join('\n')));
    return texts.map((text) => {
      const reference = known.get(text) ?? withBareDoi(read(text.slice(0, maxLength)));
      known.set(text, reference);
      return reference;
    });
  };
}

/** The patterns for references expect ordinary spaces, and a letter with its accent as one character. */
function inUsualCharacters(field: string): string {
  return /\u00a0|[\u0300-\u036f]/.test(field) ? field.normalize('NFC').replaceAll('\u00a0', ' ') : field;
}

const readRecent = memoize((text) => withBareDoi(readWosReference(text.slice(0, maxLength))), 30_000);

function whenNeeded(lines: string): Iterable<CitedReference> {
  return {
    *[Symbol.iterator]() {
      for (const text of lines.split('\n')) yield readRecent(text);
    },
  };
}

/** One letter beyond Latin-1 in a file makes every part of it take two bytes a letter, which slows all that follows. */
function inOneByte(text: string): string {
  return /[^\0-\xff]/.test(text) ? text : Buffer.from(text, 'latin1').toString('latin1');
}

/** The semicolon between references, which bibliometrix writes without a space. Not one in a DOI ("…3.0.CO;2-X"), an entity or "2011;476:346". */
const separator = /;(?:\s|$)|(?<!&#?\w{1,8}|\.[Cc][Oo]);(?=[\p{L}*[(]|\d{4}, )/u;

/** Whether line breaks separate the references. Then the last line ends with one too; Scopus only wraps a long line with semicolons. */
function hasOneOnEachLine(field: string): boolean {
  if (field.endsWith('\n') || !field.includes('\n')) return field.endsWith('\n');
  const count = (pattern: RegExp) => field.match(pattern)?.length ?? 0;
  return 4 * count(/\(\d{4}\)[^\n;]{0,500};\s/g) <= count(/\(\d{4}\)/g);
}

function layoutOf(field: string): { texts: string[]; read: (text: string) => CitedReference } {
  if (/^\[[^\]]*\]\|/.test(field)) return { texts: field.split(/; ?(?=\[)/), read: readDimensionsReference };
  const hasLines = hasOneOnEachLine(field);
  const pieces = field
    .split(hasLines ? '\n' : separator)
    .map((piece) => piece.replace(/\s{2,}|\n/g, ' ').trim())
    // Scopus writes this word for a part that it lacks.
    .map((piece) => piece.replace(/(?<=^|, )undefined(?:, |$)/g, ''))
    .filter((piece) => /\p{L}|\d\/\d/u.test(piece) && !namesNothing.test(piece));
  if (field.includes(', ') && pieces.filter(isWosReference).length * 2 >= pieces.length)
    return { texts: pieces.map((piece) => piece.replace(/\.$/, '')), read: readWosReference };
  if (hasLines || !/\(\d{4}\)(?!\.)/.test(field)) return { texts: pieces, read: readPrintedReference };
  return { texts: joinScopusPieces(pieces), read: (text) => readScopusReference(text) ?? readPrintedReference(text) };
}

/** "[authors]|[their ids]|source|year|volume|issue|pages|DOI|id|times cited" */
function readDimensionsReference(text: string): CitedReference {
  const [names = '', , venue, year, volume, , pages, doi = ''] = text.split('|');
  const authors = readPeople(`${names.slice(1, -1)};`).map(toAuthor);
  return {
    raw: [authors[0]?.name, year, venue, volume, pages].filter(Boolean).join(', '),
    title: null,
    authors,
    year: /^\d{4}$/.test(year ?? '') ? Number(year) : null,
    venue: venue || null,
    identifiers: identifierIn(doi),
    print: { ...(volume && { volume }), ...(pages && { pages }) },
  };
}

function readPrintedReference(raw: string): CitedReference {
  const { readings, identifiers } = readCitation(raw, { firstOnly: true });
  const { title, authors, year, venue, print: { volume, pages } = {} } = readings[0]!;
  const place = venue !== null && volume && pages && { print: { volume, pages } };
  return { raw, title: title || null, authors: authors.map((name) => ({ name })), year, venue, identifiers, ...place };
}
