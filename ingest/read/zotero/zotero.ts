/** Items of Zotero's own JSON (its API's, and "Better BibTeX JSON") as CSL items. */

import { months } from '../../../graph/model/months.ts';
import { asArray, isObject, type JsonObject } from '../../../graph/model/objects.ts';
import { withoutMarkup } from '../../titles.ts';
import type { CslLike } from '../csl/citation-js.ts';
import { type CslContext, cslEntry } from '../csl/csl-entry.ts';
import type { BibliographicEntry } from '../entry/bibliographic-item.ts';

const typesOfZotero: Readonly<Record<string, string>> = {
  journalArticle: 'article-journal',
  magazineArticle: 'article-magazine',
  newspaperArticle: 'article-newspaper',
  conferencePaper: 'paper-conference',
  preprint: 'article',
  bookSection: 'chapter',
  book: 'book',
  thesis: 'thesis',
  report: 'report',
  manuscript: 'manuscript',
  presentation: 'speech',
  webpage: 'webpage',
  blogPost: 'post-weblog',
  forumPost: 'post',
  computerProgram: 'software',
  dataset: 'dataset',
  standard: 'standard',
  patent: 'patent',
  statute: 'legislation',
  bill: 'bill',
  case: 'legal_case',
  hearing: 'hearing',
  film: 'motion_picture',
  videoRecording: 'motion_picture',
  tvBroadcast: 'broadcast',
  radioBroadcast: 'broadcast',
  podcast: 'song',
  audioRecording: 'song',
  artwork: 'graphic',
  map: 'map',
  interview: 'interview',
  letter: 'personal_communication',
  email: 'personal_communication',
  encyclopediaArticle: 'entry-encyclopedia',
  dictionaryEntry: 'entry-dictionary',
};
const containers = [
  'publicationTitle',
  'proceedingsTitle',
  'bookTitle',
  'encyclopediaTitle',
  'blogTitle',
  'websiteTitle',
  'conferenceName',
];
const publishers = ['university', 'institution', 'publisher', 'repository'];
const titles = ['title', 'caseName', 'nameOfAct', 'subject'];
const editing = new Set(['editor', 'seriesEditor', 'translator', 'reviewedAuthor', 'bookAuthor']);
/** Parts of a Zotero library that are no items. */
const parts = new Set(['attachment', 'note', 'annotation']);

/** Whether the object is an item as Zotero writes it. */
export function isZoteroItem(value: JsonObject): boolean {
  return typeof itemOf(value).itemType === 'string';
}

/** Whether it is a note or a file of another item. */
export function isZoteroPart(value: JsonObject): boolean {
  return parts.has(String(itemOf(value).itemType));
}

export function zoteroEntry(
  value: JsonObject,
  context: Pick<CslContext, 'line' | 'raw' | 'collections'>,
): BibliographicEntry {
  const csl = zoteroToCsl(value);
  const key = typeof csl.id === 'string' || typeof csl.id === 'number' ? ` ${csl.id}` : '';
  const notes = notesOf(itemOf(value));
  const entry = cslEntry(csl, {
    ...context,
    label: `${csl.type}${key}`,
    citationKey: key.trim(),
    prose: notes === '' ? null : notes,
    ...(notes === '' ? {} : { further: { annotation: notes } }),
  });
  // `zoteroLink` is set only for items from the user's running Zotero: an exported file may be somebody else's library.
  const [zotero] = /^zotero:\/\/select\/(?:library|groups\/\d+)\/items\/\w+$/.exec(String(value.zoteroLink)) ?? [];
  const details = zotero && entry.details && { ...entry.details, notes: { zotero } };
  return details ? { ...entry, details } : entry;
}

/** Notes are HTML. */
function notesOf({ notes }: JsonObject): string {
  return textsIn(notes, 'note')
    .map((html) => withoutMarkup(html.replace(/<\/(?:p|li|h\d|div)>|<br\s*\/?>/gi, ' ')))
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Zotero writes each note or tag as a text, or as an object that has the text in this field. */
function textsIn(list: unknown, field: string): string[] {
  const values = asArray(list).map((each) => (isObject(each) ? each[field] : each));
  return values.filter((value): value is string => typeof value === 'string' && value.trim() !== '');
}

function zoteroToCsl(value: JsonObject): CslLike {
  const item = itemOf(value);
  const first = (names: readonly string[]) =>
    names.map((name) => item[name]).find((each) => each !== undefined && each !== '');
  const creators = asArray(item.creators).filter(isObject);
  const names = (isWanted: (role: string) => boolean) =>
    creators
      .filter(({ creatorType }) => isWanted(String(creatorType ?? 'author')))
      .map(({ firstName, lastName, name }) => ({ given: firstName, family: lastName, literal: name }));
  return {
    type: typesOfZotero[String(item.itemType)] ?? 'document',
    title: first(titles),
    author: names((role) => !editing.has(role)),
    editor: names((role) => role === 'editor'),
    issued: isoMonth(first(['date', 'dateDecided', 'dateEnacted', 'issueDate'])),
    'container-title': first(containers),
    publisher: first(publishers),
    volume: item.volume,
    issue: item.issue ?? item.reportNumber,
    page: item.pages,
    abstract: item.abstractNote,
    DOI: item.DOI || extraField(item.extra, 'DOI'),
    PMID: extraField(item.extra, 'PMID'),
    PMCID: extraField(item.extra, 'PMCID'),
    URL: item.url,
    note: [typeof item.archiveID === 'string' ? item.archiveID : '', ...extraLines(item.extra).filter(isNote)].join(
      ' ',
    ),
    keyword: textsIn(item.tags, 'tag'),
    edition: item.edition,
    'publisher-place': item.place,
    'collection-title': item.series ?? item.seriesTitle,
    ISBN: item.ISBN,
    ISSN: item.ISSN,
    language: item.language,
    genre: item.thesisType ?? item.reportType,
    'title-short': item.shortTitle,
    'container-title-short': item.journalAbbreviation,
    'number-of-pages': item.numPages,
    'citation-key': extraField(item.extra, 'Citation Key') ?? item.citationKey ?? item.citekey,
    id: item.citationKey ?? item.citekey ?? item.key,
  };
}

/** People write "10/2007" and "May 1998"; what has a day is left as it is, since countries order it differently. */
function isoMonth(date: unknown): unknown {
  const [, digits, name, year] = /^\s*(?:(\d\d?)\/|([a-z]{3})[a-z]*\.?,?\s+)(\d{4})\s*$/i.exec(String(date)) ?? [];
  const month = digits === undefined ? months.indexOf(name?.toLowerCase() ?? '') + 1 : Number(digits);
  return month >= 1 && month <= 12 ? `${year}-${String(month).padStart(2, '0')}` : date;
}

/** The API wraps an item's fields in `data`. */
function itemOf(value: JsonObject): JsonObject {
  return isObject(value.data) ? value.data : value;
}

/** "DOI: 10.1/x" on a line of its own in the field "Extra". */
function extraField(extra: unknown, name: string): string | undefined {
  const field = new RegExp(`^${name}:\\s*(\\S+)`, 'i');
  return extraLines(extra).flatMap((line) => field.exec(line)?.[1] ?? [])[0];
}

/** Text of several lines, or a list of them. */
function extraLines(extra: unknown): string[] {
  return typeof extra === 'string' ? extra.split('\n') : asArray(extra).filter((line) => typeof line === 'string');
}

/** Whether it is no field of its own. */
function isNote(line: string): boolean {
  return !/^(?:citation key|doi|pmid|pmcid|tex\.[\w-]+|_eprint)\s*:/i.test(line);
}
