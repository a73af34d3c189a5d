/** Chooses the version of a work that an entry describes: the one that the user listed, else the published one. */
import type { VersionEvidence } from '../../engine/library-view.ts';
import type { PaperRecord, PaperType, StoredPaper } from '../../model/paper.ts';
import { isSameVenue } from '../../names/venue-names.ts';

/** What a record says of one version. */
export type Version = Pick<
  PaperRecord,
  'title' | 'authors' | 'year' | 'publishedOn' | 'venue' | 'type' | 'identifiers' | 'url' | 'print'
>;

export const publishedTypes: ReadonlySet<PaperType> = new Set([
  'article-journal',
  'paper-conference',
  'book',
  'chapter',
]);

/** The records of a work, the one to cite first. */
export function rankedRecords(paper: StoredPaper, { records, listed }: VersionEvidence): PaperRecord[] {
  const isListed = ({ identifiers: { doi, arxiv }, type }: Version) =>
    listed.some((ids) =>
      ids.doi === undefined ? type === 'article' && arxiv !== undefined && ids.arxiv === arxiv : ids.doi === doi,
    );
  const merits = (record: PaperRecord) => [
    isOwn(record) && record.citationKey !== undefined && record.citationKey === paper.citationKey,
    isOwn(record),
    isOwn(record) && record.identifiers.doi !== undefined,
    isListed(record),
    publishedTypes.has(record.type) && !/rxiv|^corr$/i.test(record.venue ?? ''),
    // The publisher's own record has the parts of names, and tells proceedings from journals.
    record.source === 'crossref' && record.identifiers.doi === paper.identifiers.doi,
    record.venue === paper.venue,
    record.identifiers.doi !== undefined,
  ];
  const rank = (record: PaperRecord) => merits(record).reduce((sum, merit) => 2 * sum + Number(merit), 0);
  return records.flatMap(versionsIn).sort((a, b) => rank(b) - rank(a));
}

/** An entry of the user's bibliography that says which version it means. */
export function isOwn({ source, venue, print, identifiers }: PaperRecord): boolean {
  return source === 'list' && (venue ?? print?.publisher ?? identifiers.doi ?? identifiers.arxiv) !== undefined;
}

function versionsIn({ doiVersion, ...record }: PaperRecord): PaperRecord[] {
  if (doiVersion === undefined) return [record];
  const { doi: _, ...identifiers } = record.identifiers;
  return [
    { ...record, identifiers },
    { ...record, print: {}, ...doiVersion },
  ];
}

/** Fills what a version lacks from other records of the same version. */
export function completed(version: Version, records: readonly Version[]): Version {
  return records.reduce((known, other) => {
    if (!isSameVersion(known, other)) return known;
    return {
      title: known.title,
      authors: known.authors.length > 0 ? known.authors : other.authors,
      year: known.year ?? other.year,
      publishedOn: known.publishedOn ?? other.publishedOn,
      venue: known.venue ?? other.venue,
      type: known.type === 'document' ? other.type : known.type,
      identifiers: { ...other.identifiers, ...known.identifiers },
      url: known.url ?? other.url,
      print: { ...other.print, ...known.print, more: { ...other.print?.more, ...known.print?.more } },
    };
  }, version);
}

function isSameVersion(a: Version, b: Version): boolean {
  if (a.identifiers.doi !== undefined && b.identifiers.doi !== undefined)
    return a.identifiers.doi === b.identifiers.doi;
  const gap = Math.abs((a.year ?? 0) - (b.year ?? 0));
  if (gap <= 1 && isSamePlace(a.print, b.print)) return true;
  // An article has no volume while it is in press, which may be in the year before.
  const isInPress = a.type === 'article-journal' && b.type === a.type && !(a.print?.volume && b.print?.volume);
  if (gap > Number(isInPress)) return false;
  return a.venue === null || b.venue === null ? a.type === b.type : isSameVenue(a.venue, b.venue);
}

type Place = { readonly volume?: string | undefined; readonly pages?: string | undefined };

/** Whether two records of one work agree in volume or first page. Databases agree on these more often than on the venue's name. */
export function isSamePlace(a: Place = {}, b: Place = {}): boolean {
  const [volume, otherVolume, page, otherPage] = [a.volume, b.volume, a.pages, b.pages].map(
    (text) => /[1-9]\d*/.exec(text ?? '')?.[0],
  );
  if (volume !== undefined && otherVolume !== undefined)
    return volume === otherVolume && (page === otherPage || volume.length > 1);
  return page !== undefined && page === otherPage && page !== '1';
}
