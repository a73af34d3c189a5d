/** Reads a bibliography in RIS: one record, one item. citation-js knows types and tags and gets one record at a time. */

import { isIssn } from '../../../graph/model/further-fields.ts';
import { type Identifiers, identifiersOfDoi, parseDoi } from '../../../graph/model/identifiers.ts';
import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { EntryKind } from '../../../graph/model/reading-list.ts';
import { citedReferenceReader } from '../cited/cited-references.ts';
import { type CslLike, risToCsl } from '../csl/citation-js.ts';
import { cslEntry, firstArxivId, yearIn } from '../csl/csl-entry.ts';
import { furtherRis } from '../csl/further-fields.ts';
import { type BibliographicEntry, bibliographyList } from '../entry/bibliographic-item.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import { splitPeople } from '../entry/people.ts';
import type { ReadListResult } from '../entry/read-item.ts';
import { type RisRecord, splitRis } from './ris-records.ts';

type Tags = RisRecord['tags'];

const kindsOfTypes: Readonly<Record<string, EntryKind>> = {
  CONF: 'paper',
  CPAPER: 'paper',
  CHAP: 'paper',
  JOUR: 'paper',
  JFULL: 'venue',
  EJOUR: 'paper',
  ABST: 'paper',
  INPR: 'paper',
  MGZN: 'paper',
  BOOK: 'book',
  EBOOK: 'book',
  EDBOOK: 'book',
  ECHAP: 'paper',
  THES: 'thesis',
  RPRT: 'report',
  GOVDOC: 'report',
  STAND: 'report',
  UNPB: 'paper',
  VIDEO: 'video',
  MPCT: 'video',
  COMP: 'tool',
  SLIDE: 'talk',
};
const titleTags = ['TI', 'T1', 'CT', 'BT', 'ST'];
const venueTags = ['T2', 'JF', 'JO', 'BT', 'J2', 'JA'];
const yearTags = ['PY', 'Y1', 'DA', 'Y2'];
// What the paper is told by; the rest (abstracts, keywords, addresses) is not parsed.
const parsedTags = new Set(`TY TI T1 CT BT ST T2 T3 JF JO JA J2 PB`.split(' '));

/** @throws StemmaError `bad-input` for what is no text, `too-large` beyond the limit of bibliographies */
export function readRisList(text: string, { name }: { readonly name: string }): ReadListResult {
  const file = splitRis(checkBibliographyText(text, name));
  const warnings: string[] = [];
  const readCited = citedReferenceReader();
  const entries = file.records.map((record) => {
    // Scopus lists the cited references in a note.
    const notes = record.tags.get('N1') ?? [];
    const cited = notes.find((note) => /^References: .*\(\d{4}\)/.test(note));
    const tags = new Map(record.tags).set(
      'N1',
      notes.filter((note) => note !== cited),
    );
    const { entry, problems } = readRecord({ ...record, tags });
    for (const problem of problems) warnings.push(`${name}, line ${record.line}: ${entry.kindReason}: ${problem}`);
    return cited === undefined ? entry : { ...entry, references: readCited(cited.replace('References: ', '')) };
  });
  const stray = file.strays[0];
  if (stray !== undefined) {
    warnings.push(
      `${name}, line ${stray.line}: ${file.strays.length} line(s) outside of records ("TY  - " to "ER  - ") are not read.`,
    );
  }
  if (entries.length === 0) warnings.push(`${name}: no records ("TY  - JOUR") found.`);
  return bibliographyList(name, entries, warnings);
}

function readRecord(record: RisRecord): { readonly entry: BibliographicEntry; readonly problems: readonly string[] } {
  const { tags } = record;
  const problems: string[] = [];
  const type = (tags.get('TY')?.[0] ?? '').toUpperCase().replace(/^JOURN$/, 'JOUR');
  const csl = completed(fromCitationJs(type, tags, problems), type, tags);
  const id = tags.get('ID')?.[0];
  const entry = cslEntry(csl, {
    line: record.line,
    raw: record.raw,
    label: `TY ${type}${id === undefined ? '' : ` ${id}`}`,
    citationKey: id,
    kind: kindsOfTypes[type],
    identifiers: identifiersOf(tags),
    citedBy: /\b(?:Cited By ?|Times Cited[^:]{0,60}): ?(\d+)/.exec(tags.get('N1')?.join(' ') ?? '')?.[1],
    prose: notesIn(tags),
    further: furtherRis(tags),
    urls: ['UR', 'L1', 'L2', 'LK'].flatMap((tag) => (tags.get(tag) ?? []).flatMap((value) => urlsIn(value))),
  });
  if (entry.title === '') problems.push('has no title; its text is kept as written');
  return { entry, problems };
}

function fromCitationJs(type: string, tags: Tags, problems: string[]): CslLike {
  const record: Record<string, string | string[]> = { TY: type };
  for (const [tag, values] of tags) {
    if (parsedTags.has(tag) && tag !== 'TY') record[tag] = values[0]!;
  }
  try {
    return risToCsl(record);
  } catch {
    problems.push('could not be read by citation-js; title, authors and year are taken as they stand');
    return {};
  }
}

/** What citation-js leaves out for tags that its dialect does not expect, taken from the tags themselves. */
function completed(csl: CslLike, type: string, tags: Tags): CslLike {
  const first = (names: readonly string[]) => names.flatMap((name) => tags.get(name) ?? [])[0];
  const names = (...all: string[]) =>
    all
      .map((tag) => tags.get(tag))
      .find(Boolean)
      ?.flatMap(splitNames) ?? [];
  // For a book, EndNote and Zotero write its editors in A3; A2 has the editors of its series.
  const ofBook = type === 'EDBOOK' ? ['AU', 'A1', 'A3'] : /^E?BOOK$/.test(type) ? ['A3'] : [];
  const year = yearTags.map((tag) => yearIn(tags.get(tag)?.find((value) => yearIn(value) !== null) ?? null));
  return {
    ...csl,
    editor: names(...ofBook, 'A2', 'ED'),
    title: first(titleTags) ?? csl.title,
    'container-title': csl['container-title'] ?? first(venueTags),
    author: type === 'EDBOOK' ? [] : names('AU', 'A1'),
    ...printedTags(type, first),
    issued: dateIn(tags) ?? year.find((each) => each !== null) ?? csl.issued ?? null,
  };
}

function splitNames(value: string): string[] {
  return splitPeople(value, 'one');
}

/** "1998/05/01/" and "1998/05//" with month or day, as "1998-05-01". */
function dateIn(tags: Tags): string | null {
  const [, year, month, day] = /^(\d{4})\/(\d\d)(?:\/(\d\d))?(?!\d)/.exec(tags.get('DA')?.[0] ?? '') ?? [];
  const isOfYear = year !== undefined && (tags.get('PY')?.[0] ?? year).startsWith(year);
  return isOfYear ? [year, month, day].filter((part) => part !== undefined).join('-') : null;
}

/** Tags that are kept and not compared. */
function printedTags(type: string, first: (names: readonly string[]) => string | undefined): CslLike {
  const [start, end] = [first(['SP']), first(['EP'])];
  return withoutEmpty({
    volume: first(['VL']),
    issue: first(['IS', 'CP']),
    page: start !== undefined && end !== undefined && start !== end ? `${start}-${end}` : start,
    publisher: first(['PB']),
    abstract: first(['AB', 'N2']),
    'publisher-place': first(['CY', 'PP']),
    'collection-title': first(['T3']),
    edition: first(['ET']),
    ...serial(first(['SN']), type),
    'article-number': /^\S*\d\S*$/.exec(first(['C7'])?.replace(/^(?:doi|PMC).*/i, '') ?? '')?.[0],
    genre: parseDoi(first(['M3']) ?? '') === null ? first(['M3']) : undefined,
  });
}

/** What the owner wrote; databases put identifiers and counts into the same tags. */
function notesIn(tags: Tags): string | null {
  const notes = [...(tags.get('RN') ?? []), ...(tags.get('N1') ?? [])];
  const own = notes.filter((note) => !/^\s*(?:doi\b|cited by\b|export date\b|times cited\b)/i.test(note));
  return own.length === 0 ? null : own.join(' ');
}

/** Tells whether the tag SN holds an ISSN, a report's number or an ISBN. */
function serial(number: string | undefined, type: string): CslLike {
  if (number === undefined) return {};
  const isOfReport = type === 'RPRT' && !/^(?:97[89]-?)?(?:\d-?){9}[\dX]\b/.test(number);
  return { [isIssn(number) ? 'ISSN' : isOfReport ? 'number' : 'ISBN']: number };
}

function identifiersOf(tags: Tags): Identifiers {
  const values = (names: readonly string[]) => names.flatMap((name) => tags.get(name) ?? []);
  const dois = [...values(['DO', 'M3', 'L3']), ...values(['N1', 'C7', 'M1']).filter((note) => /^\s*doi\b/i.test(note))];
  const { doi, arxiv } = identifiersOfDoi(dois.map(parseDoi).find(Boolean));
  return withoutEmpty({ doi, arxiv: arxiv ?? firstArxivId(values(['AN', 'M1', 'C1', 'N1', 'JO', 'T2'])) });
}

function urlsIn(value: string): string[] {
  return [...value.matchAll(/\bhttps?:\/\/[^\s<>"]+/gi)].map(([url]) => url.replace(/[.,;]+$/, ''));
}
