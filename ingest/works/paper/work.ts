/**
 * A work made of its forms: id, aliases, and the one row that is shown, each field from the form that knows it best. A
 * pure function of the set of forms.
 */
import { aliasSchemes, idSchemes, type Scheme } from '../../../graph/model/identifiers.ts';
import type { PaperType, ReferencesStatus, StoredPaper } from '../../../graph/model/paper.ts';
import { titleInNormalCase, venueInNormalCase } from '../../../graph/names/normal-case.ts';
import { listSource, pdfSource, type SourceRecord } from '../../evidence.ts';
import { withoutFormatting } from '../../titles.ts';
import type { Form } from '../forms/forms.ts';
import { isIndexEntry } from '../forms/index-entry.ts';
import { chooseId, ownedOnly, unite } from '../forms/paper-id.ts';
import { hasIsbn } from '../forms/source-kind.ts';
import { combineNotes, combinePrint } from './notes.ts';
import { mostPrinted, stubPaper } from './stub-paper.ts';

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
  const aliases = new Set<string>();
  for (const { idKeys, record, titleId } of forms) {
    for (const key of idKeys) aliases.add(key);
    for (const key of record?.aliases ?? []) aliases.add(key);
    aliases.add(titleId);
  }
  aliases.delete(paper.id);
  return { paper, forms, preferred, aliases: [...aliases].sort() };
}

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
  // A database's reference has no title to compare. Its DOI for a book is often that of a review.
  const printed = forms.filter((form) =>
    isIndexEntry(form)
      ? first.type !== 'book' || hasIsbn(form.identifiers.doi ?? '')
      : form.record === undefined && form.comparable.compact === preferred.comparable.compact,
  );
  const identified = [
    ...own.map((record) => ({ identifiers: record.identifiers, isPublished: published.has(record.type) })),
    ...agreedOnly(printed, own, isOwned),
  ];
  const pick = <T>(value: (record: SourceRecord) => T | null): T | null =>
    own.map(value).find((found) => found !== null) ?? null;
  const cited = most(own.map(({ reportedCitationCount }) => reportedCitationCount ?? null));
  const [venue, abstract] = [pick((record) => record.venue), pick((record) => record.abstract)];
  const type = own.find((record) => record.type !== 'document')?.type ?? 'document';
  return {
    id: chooseId(identified, preferred.titleId),
    title: titleInNormalCase(withoutFormatting(first.title), abstract),
    shortNames: [...new Set(own.flatMap(({ shortNames }) => shortNames))],
    year: earliest(own.map(({ year }) => year)),
    publishedOn: earliestDate(own),
    authors: own.find(({ authors }) => authors.length > 0)?.authors ?? [],
    venue: venue && venueInNormalCase(venue, type === 'article-journal'),
    type,
    abstract,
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
