/** A stored paper as a CSL item (citation style language, data schema 1.0.2): what reference managers and pandoc read. */
import type { PaperType, StoredPaper } from '../index.ts';
import { cslFields } from '../model/further-fields.ts';
import { type CslName, hasUnnamed, others, toCslNames, toEditor } from '../model/name-parts.ts';
import type { Author } from '../model/paper.ts';
import { plainLine } from './latex.ts';

export interface CslItem {
  /** The citation key, so that `[@lamport1998part]` works in pandoc. */
  readonly id: string;
  readonly 'citation-key': string;
  readonly type: PaperType;
  readonly title?: string;
  readonly author?: readonly CslName[];
  readonly issued?: { readonly 'date-parts': readonly (readonly number[])[] };
  readonly 'container-title'?: string;
  readonly 'collection-title'?: string;
  readonly editor?: readonly CslName[];
  readonly publisher?: string;
  readonly 'publisher-place'?: string;
  readonly volume?: string;
  readonly issue?: string;
  readonly page?: string;
  readonly edition?: string;
  readonly genre?: string;
  readonly ISBN?: string;
  readonly DOI?: string;
  readonly URL?: string;
  readonly number?: string;
  readonly PMID?: string;
  readonly PMCID?: string;
  readonly abstract?: string;
}

/** Their venue is who brought them out; that of all others is what they appeared in. */
export const publishedWhole: ReadonlySet<PaperType> = new Set(['book', 'thesis', 'report', 'dataset', 'software']);

/** The CSL item of one paper under its citation key. Times of observation and our own bookkeeping stay out. */
export function toCsl(paper: StoredPaper, key: string): CslItem {
  const { doi, arxiv, pmid, pmcid } = paper.identifiers;
  const { volume, issue, pages, place, series, edition, editors = [], isbn, genre } = paper.print ?? {};
  const more = furtherOf(paper);
  const url = paper.url ?? (doi === undefined && arxiv !== undefined ? `https://arxiv.org/abs/${arxiv}` : null);
  const venue = placeOfVenue(paper);
  const texts = {
    title: paper.title,
    'container-title': venue['container-title'],
    publisher: venue.publisher,
    'collection-title': series,
    'publisher-place': place,
    volume,
    issue,
    page: pages,
    edition,
    genre,
    ISBN: isbn,
    DOI: doi,
    URL: url,
    number: arxiv === undefined ? undefined : `arXiv:${arxiv}`,
    PMID: pmid,
    PMCID: pmcid,
    abstract: paper.abstract,
  };
  const known: Record<string, string> = {};
  const add = (field: string, text: string | null | undefined) => {
    const line = text && plainLine(text);
    if (line) known[field] = line;
  };
  for (const name in cslFields) add(cslFields[name]!, more[name]);
  for (const [field, text] of Object.entries(texts)) add(field, text);
  return {
    id: key,
    'citation-key': key,
    type: paper.type,
    ...people(
      'author',
      paper.authors.filter(({ isEditor }) => isEditor !== true),
    ),
    ...people('editor', editors.map(toEditor)),
    ...(paper.year === null ? {} : { issued: { 'date-parts': [dateParts(paper.publishedOn, paper.year)] } }),
    ...known,
  };
}

/** What bibliographies say beyond the common fields; subjects stand in for tags where nobody gave any. */
export function furtherOf({ print, notes }: StoredPaper): Readonly<Record<string, string>> {
  const topics = notes?.topics?.join(', ') ?? '';
  return { ...(topics === '' ? {} : { keywords: topics }), ...print?.more };
}

function placeOfVenue({ type, venue, print }: StoredPaper): { [field: string]: string | null | undefined } {
  const publisher = print?.publisher;
  if (!publishedWhole.has(type)) return { 'container-title': venue, publisher };
  const isNamedTwice = venue === null || publisher === undefined || venue === publisher;
  return isNamedTwice ? { publisher: publisher ?? venue } : { 'container-title': venue, publisher };
}

function people(field: 'author' | 'editor', authors: readonly Author[]): { [field: string]: CslName[] } {
  const names = toCslNames(
    authors.map((one) => ({ ...one, name: plainLine(one.name), ...(one.family && { family: plainLine(one.family) }) })),
  );
  return names.length === 0 ? {} : { [field]: hasUnnamed(authors) ? [...names, others] : names };
}

/** `[1998, 5]` of "1998-05"; the year alone when the date is of another year (a later version's) or odd. */
function dateParts(publishedOn: string | null, year: number): number[] {
  const match = /^(\d{4})-(\d{2})(?:-(\d{2}))?/.exec(publishedOn ?? '');
  if (match === null || Number(match[1]) !== year) return [year];
  const month = Number(match[2]);
  if (month < 1 || month > 12) return [year];
  const day = Number(match[3] ?? 0);
  return day < 1 || day > 31 ? [year, month] : [year, month, day];
}
