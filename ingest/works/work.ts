/**
 * A work made of its forms: id, aliases, and the one row that is shown, each field from the form that knows it best. A
 * pure function of the set of forms.
 */
import {
  aliasSchemes,
  type Identifiers,
  identifierKeys,
  idSchemes,
  type Scheme,
} from '../../graph/model/identifiers.ts';
import type { Author, PaperType, ReferencesStatus, StoredPaper } from '../../graph/model/paper.ts';
import { typeOfPrintedVenue } from '../../graph/names/printed-venue.ts';
import { pdfSource, type SourceRecord } from '../evidence.ts';
import { isDecorated, withoutFormatting } from '../titles.ts';
import type { Form } from './forms.ts';
import { combineNotes, combinePrint } from './notes.ts';
import { chooseId } from './paper-id.ts';

export interface Work {
  readonly paper: StoredPaper;
  readonly forms: readonly Form[];
  /** The form that stands for the work: its preferred record, or what most strings print. */
  readonly preferred: Form;
  /** Everything else that leads to it, sorted. */
  readonly aliases: readonly string[];
}

/** @param isOwned whether an identifier key, printed but in no record of the work, belongs to this work */
export function toWork(forms: readonly Form[], isOwned: (key: string) => boolean): Work {
  const records = forms.filter((form) => form.record !== undefined).sort(byPreference);
  const preferred = records[0] ?? mostPrinted(forms);
  const paper =
    records.length > 0 ? fullPaper(records, forms, preferred, isOwned) : stubPaper(forms, preferred, isOwned);
  const aliases = new Set(
    forms.flatMap((form) => [...identifierKeys(form.identifiers), ...(form.record?.aliases ?? []), form.titleId]),
  );
  aliases.delete(paper.id);
  return { paper, forms, preferred, aliases: [...aliases].sort() };
}

/** The source of records that entries of bibliographies are. */
export const listSource = 'list';

const published: ReadonlySet<PaperType> = new Set(['article-journal', 'paper-conference', 'book', 'chapter', 'thesis']);

const sourceRanks = new Map([
  [pdfSource, 0],
  [listSource, 2],
]);

/** Sources, then a reader's own list, then PDFs; published before preprints and reports, longer reference lists first, then by key. */
function byPreference(a: Form, b: Form): number {
  const weight = ({ record }: Form) => (sourceRanks.get(record!.source) ?? 4) + Number(published.has(record!.type));
  const references = ({ record }: Form) => record!.reportedReferenceCount ?? 0;
  return weight(b) - weight(a) || references(b) - references(a) || (a.key < b.key ? -1 : 1);
}

function fullPaper(
  records: readonly Form[],
  forms: readonly Form[],
  preferred: Form,
  isOwned: (key: string) => boolean,
): StoredPaper {
  const own = withPdfsCompleted(records, forms);
  const first = own[0]!;
  const printed = forms.filter(
    (form) => form.record === undefined && form.comparable.compact === preferred.comparable.compact,
  );
  const identified = [
    ...own.map((record) => ({ identifiers: record.identifiers, isPublished: published.has(record.type) })),
    ...agreedOnly(printed, own, isOwned),
  ];
  const pick = <T>(value: (record: SourceRecord) => T | null): T | null =>
    own.map(value).find((found) => found !== null) ?? null;
  const cited = most(own.map(({ reportedCitationCount }) => reportedCitationCount ?? null));
  return {
    id: chooseId(identified, preferred.titleId),
    title: withoutFormatting(first.title),
    shortNames: [...new Set(own.flatMap(({ shortNames }) => shortNames))],
    year: earliest(own.map(({ year }) => year)),
    publishedOn: earliestDate(own),
    authors: own.find(({ authors }) => authors.length > 0)?.authors ?? [],
    venue: pick(({ venue }) => venue),
    type: own.find(({ type }) => type !== 'document')?.type ?? 'document',
    abstract: pick(({ abstract }) => abstract),
    identifiers: unite(identified),
    url: pick(({ url }) => url),
    status: 'full',
    referencesStatus: bestKnown(own.map(({ referencesStatus }) => referencesStatus)),
    reportedReferenceCount: most(own.map(({ reportedReferenceCount }) => reportedReferenceCount)),
    ...(cited === null ? {} : { reportedCitationCount: cited }),
    ...(own.some(({ retracted }) => retracted === true) ? { retracted: true } : {}),
    ...combinePrint(own),
    ...combineNotes(own),
  };
}

/**
 * A PDF seldom prints its venue, and its year may be that of the file. Other records, or else the references to the paper,
 * know better.
 */
function withPdfsCompleted(records: readonly Form[], forms: readonly Form[]): SourceRecord[] {
  const own = records.map(({ record }) => record!);
  if (own.every(({ source }) => source !== pdfSource)) return own;
  const isDated = own.some(({ source, year }) => source !== pdfSource && year !== null);
  const strings = forms.filter(({ record }) => record === undefined);
  const cited = strings.length === 0 ? undefined : stubPaper(strings, mostPrinted(strings), () => false);
  return own.map((record) => {
    if (record.source !== pdfSource) return record;
    const year = isDated ? null : (cited?.year ?? record.year);
    if (cited === undefined) return { ...record, year };
    return {
      ...record,
      year,
      venue: cited.venue,
      type: record.type === 'document' && cited.venue !== null ? cited.type : record.type,
      title: record.title === cited.title.toUpperCase() ? cited.title : record.title,
      authors: cited.authors.length > record.authors.length ? cited.authors : record.authors,
    };
  });
}

function stubPaper(forms: readonly Form[], preferred: Form, isOwned: (key: string) => boolean): StoredPaper {
  const identified = forms.map(({ identifiers }) => ({
    identifiers: ownedOnly(identifiers, isOwned),
    isPublished: false,
  }));
  const shown = (title: string) => (isIndexEntry(preferred) ? title.replace(/, DOI .*/, '') : title);
  const printedTitles = preferred.prints.map(({ title, count }) => [shown(title), count] as const);
  const print = preferred.locator?.print ?? {};
  const printedVenues = forms.flatMap(({ prints }) => prints.map((print) => [print.venue, print.count] as const));
  const venue = mostFrequent(printedVenues);
  const authors = longestList(preferred, forms);
  const hasLink = preferred.prints.some((print) => print.hasLink);
  const type = venue !== null ? typeOfPrintedVenue(venue) : authors.length === 0 && hasLink ? 'webpage' : 'document';
  return {
    id: chooseId(identified, preferred.titleId),
    title: withoutFormatting(mostFrequent(plainest(printedTitles)) ?? ''),
    shortNames: [],
    year: usualYear(forms),
    publishedOn: null,
    authors,
    venue,
    type: type === 'document' && print.volume !== undefined ? 'article-journal' : type,
    abstract: null,
    identifiers: unite(identified),
    url: null,
    status: 'stub',
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
    ...(Object.keys(print).length > 0 && { print }),
  };
}

/** A database's reference without title: "Ahuja G, 2000, ADMIN SCI QUART, V45, P425". */
function isIndexEntry({ locator, wholeString }: Form): boolean {
  return locator !== undefined && wholeString !== null;
}

/** The form that most strings print; ties to the one with more known, then by key. */
function mostPrinted(forms: readonly Form[]): Form {
  const known = ({ comparable }: Form) =>
    Number(comparable.year !== null) + Number(comparable.authors.surnames.length > 0);
  return [...forms].sort(
    (a, b) =>
      Number(isIndexEntry(a)) - Number(isIndexEntry(b)) ||
      b.strings - a.strings ||
      known(b) - known(a) ||
      (a.key < b.key ? -1 : 1),
  )[0]!;
}

/** Printed identifiers of kinds that no record gives, where all strings that print one print the same. */
function agreedOnly(printed: readonly Form[], records: readonly SourceRecord[], isOwned: (key: string) => boolean) {
  if (printed.length === 0) return [];
  const agreed: { [scheme in Scheme]?: string } = {};
  for (const scheme of [...idSchemes, ...aliasSchemes]) {
    if (records.some(({ identifiers }) => identifiers[scheme] !== undefined)) continue;
    const values = new Set(printed.flatMap(({ identifiers }) => ownedOnly(identifiers, isOwned)[scheme] ?? []));
    const [only] = values;
    if (values.size === 1) agreed[scheme] = only!;
  }
  return [{ identifiers: agreed, isPublished: false }];
}

function ownedOnly(identifiers: Identifiers, isOwned: (key: string) => boolean): Identifiers {
  return Object.fromEntries(Object.entries(identifiers).filter(([scheme, value]) => isOwned(`${scheme}:${value}`)));
}

/** One identifier of each kind, chosen as the id is. */
function unite(
  identified: readonly { readonly identifiers: Identifiers; readonly isPublished: boolean }[],
): Identifiers {
  const united: { [scheme in Scheme]?: string } = {};
  for (const scheme of [...idSchemes, ...aliasSchemes]) {
    if (identified.every(({ identifiers }) => identifiers[scheme] === undefined)) continue;
    const of = (which: typeof identified) => which.flatMap(({ identifiers }) => identifiers[scheme] ?? []).sort();
    const value = of(identified.filter(({ isPublished }) => isPublished))[0] ?? of(identified)[0];
    if (value !== undefined) united[scheme] = value;
  }
  return united;
}

/** The year that most citing strings print, ties to the smaller; null when none prints one. */
function usualYear(forms: readonly Form[]): number | null {
  return mostFrequent(forms.map(({ comparable, strings }) => [comparable.year, strings] as const));
}

function longestList(preferred: Form, forms: readonly Form[]): readonly Author[] {
  const lists = [preferred, ...forms].flatMap(({ prints }) => prints.map(({ authors }) => authors));
  return lists.reduce((longest, list) => (list.length > longest.length ? list : longest));
}

/** Of values with how often each is printed; ties to the smaller. */
function mostFrequent<T extends string | number>(values: readonly (readonly [T | null, number])[]): T | null {
  if (values.length === 1) return values[0]![0];
  const counts = new Map<T, number>();
  for (const [value, count] of values) if (value !== null) counts.set(value, (counts.get(value) ?? 0) + count);
  const [top] = [...counts].sort(([one, a], [other, b]) => b - a || (one < other ? -1 : 1));
  return top?.[0] ?? null;
}

/** Titles that say nothing of the version ("(extended abstract)"), if any. */
function plainest(titles: readonly (readonly [string, number])[]) {
  if (titles.length === 1) return titles;
  const plain = titles.filter(([title]) => !isDecorated(title));
  return plain.length > 0 ? plain : titles;
}

function earliest(years: readonly (number | null)[]): number | null {
  const known = years.filter((year) => year !== null);
  return known.length === 0 ? null : Math.min(...known);
}

function earliestDate(records: readonly SourceRecord[]): string | null {
  const dates = records.flatMap(({ publishedOn }) => publishedOn ?? []).sort();
  return dates[0] ?? null;
}

function most(counts: readonly (number | null)[]): number | null {
  const known = counts.filter((count) => count !== null);
  return known.length === 0 ? null : Math.max(...known);
}

const byKnowledge: readonly ReferencesStatus[] = ['known', 'partial', 'none-reported', 'unknown'];

function bestKnown(statuses: readonly ReferencesStatus[]): ReferencesStatus {
  return byKnowledge.find((status) => statuses.includes(status)) ?? 'unknown';
}
