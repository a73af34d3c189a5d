/**
 * A paper as an entry of a bibliography. The graph shows a work, with its earliest year and its best identifier; an entry
 * describes one version, so venue, year, pages and DOI come from one record, completed by the references to that version.
 */
import type { VersionEvidence } from '../../engine/library-view.ts';
import type { Identifiers } from '../../model/identifiers.ts';
import { withoutEmpty } from '../../model/objects.ts';
import type { PrintDetails, StoredPaper } from '../../model/paper.ts';
import { isCutFrom } from '../../names/cut-surname.ts';
import { titleInNormalCase, venueInNormalCase } from '../../names/normal-case.ts';
import { isSameVenue } from '../../names/venue-names.ts';
import { venueTitle } from '../../names/venue-titles.ts';
import { completed, isOwn, isSamePlace, publishedTypes, rankedRecords, type Version } from './choose-record.ts';
import {
  agreed,
  mostCommon,
  namesInTitle,
  type ReadReference,
  readReference,
  usualAuthors,
  usualImprint,
  withAcronyms,
  withVowellessAcronyms,
} from './from-references.ts';
import { type Imprint, readInstitution, withoutYear } from './imprint.ts';

const noEvidence: VersionEvidence = { records: [], references: [], listed: [] };

/** @param entry of the user's bibliography, to describe in place of any other version; what it says is never changed */
export function citedVersion(paper: StoredPaper, evidence: VersionEvidence = noEvidence, entry?: Version): StoredPaper {
  if (entry === undefined && isFromDatabase(paper, evidence)) return asIndexed(paper, evidence);
  const records = rankedRecords(paper, evidence);
  const references = evidence.references.map(readReference);
  const isUsers = entry !== undefined || (records.length > 0 && isOwn(records[0]!));
  const first = entry ?? records[0];
  const stated = first === undefined ? fromReferences(paper, references) : completed(first, records);
  const tidy = isUsers ? stated : tidied(stated);
  const citing = references.filter((reference) => isOfVersion(reference, tidy));
  const imprints = citing.map(({ imprint }) => imprint);
  const version = isUsers ? tidy : withFullVenue(tidy, imprints);
  const { authors, year, publishedOn, venue, type, url } = version;
  const titles = [...records, ...references].flatMap((other) => other.title ?? []);
  const title = isUsers ? version.title : withAcronyms(version.title, [...titles, ...paper.shortNames]);
  const properNames = [
    ...(version.print?.properNames ?? []),
    ...namesInTitle(title, titles, paper.abstract ?? paper.notes?.adds ?? null),
  ];
  const more = entry === undefined ? { ...personalFields(paper), ...version.print?.more } : (entry.print?.more ?? {});
  return {
    ...paper,
    title: titleInNormalCase(title, paper.abstract),
    authors: authors.length > 0 ? authors : paper.authors,
    year,
    publishedOn,
    venue: venue && venueInNormalCase(venue, type === 'article-journal'),
    type,
    url,
    identifiers: identifiersOf(version, paper, records, references),
    print: Object.assign(agreedPrint(version, imprints), indexedPrint(version, citing), version.print, {
      properNames,
      more,
    }),
  };
}

/** A cited work whose references have no title, or are a database's references to a book. */
function isFromDatabase({ status, titleStatus, type }: StoredPaper, { references }: VersionEvidence): boolean {
  const inParts = references.filter(({ print }) => print !== undefined);
  if (status === 'full' || inParts.length < references.length) return false;
  return titleStatus !== undefined || (type === 'book' && inParts.length > 0);
}

/** The merge has read these references already, and has chosen the edition that most of them cite. */
function asIndexed(paper: StoredPaper, { references }: VersionEvidence): StoredPaper {
  const whole = references.filter(({ year, authors }) => year === paper.year && !isCutFrom(authors, paper.authors));
  const authors = usualAuthors(whole) ?? paper.authors;
  return { ...paper, authors, title: paper.titleStatus === 'missing' ? '' : paper.title };
}

/** Tags and notes count whichever version they were written for. */
function personalFields({ print }: StoredPaper): PrintDetails['more'] {
  return Object.fromEntries(
    Object.entries(print?.more ?? {}).filter(([name]) => name === 'keywords' || name === 'annotation'),
  );
}

/** A paper without a record. The lines of lists that name it are no references: their words after the title are comments. */
function fromReferences(paper: StoredPaper, references: readonly ReadReference[]): Version {
  if (references.length === 0) return paper;
  const { doi, ...identifiers } = paper.identifiers;
  // A database has linked its reference to the DOI, so that is the version to cite.
  const linked = references.filter(
    (one) => one.print !== undefined && doi !== undefined && one.identifiers.doi === doi,
  );
  const year = linked.some((one) => one.year === paper.year) ? paper.year : (linked[0]?.year ?? paper.year);
  const imprint = usualImprint(references.filter((one) => one.year === year));
  const isUntitled = ({ title, print, authors, year, venue, raw }: ReadReference) =>
    title === null &&
    ((type === 'article-journal' && print !== undefined) ||
      (authors.length > 0 && year !== null && (venue !== null || raw.endsWith(`${year})`))));
  const type = imprint?.type ?? (paper.type === 'webpage' ? 'webpage' : 'document');
  return {
    year,
    publishedOn: null,
    // The graph shows the whole reference where it has no title.
    title: references.every(isUntitled) ? '' : withVowellessAcronyms(paper.title),
    authors: usualAuthors(references) ?? [],
    type,
    venue: imprint?.venue || null,
    identifiers: linked.length > 0 ? paper.identifiers : identifiers,
    url: publishedTypes.has(type) ? null : (agreed(references.map((one) => one.imprint.url)) ?? null),
    print: type === 'report' || type === 'thesis' ? withoutEmpty({ issue: imprint?.issue, genre: imprint?.genre }) : {},
  };
}

/** Moves years, numbers and the kind of a report out of the venue. */
function tidied(version: Version): Version {
  const { venue, type, print, identifiers } = version;
  if (venue === null) return version;
  if (/^(?:arxiv|corr)\b/i.test(venue))
    return { ...version, type: 'article', venue: identifiers.arxiv === undefined ? 'arXiv' : null };
  if ((type === 'report' || type === 'thesis') && /\d|report|paper|thesis|dissertation/i.test(venue)) {
    const { venue: institution, issue, genre } = readInstitution(venue, type);
    return { ...version, venue: institution || null, print: { ...withoutEmpty({ issue, genre }), ...print } };
  }
  // A remark in brackets names another version.
  const name = venue.replace(/ \((?:[^()]*(?:\d|report|version|\bTR\b)[^()]*)\)$/, '');
  if (type === 'paper-conference')
    return {
      ...version,
      title: version.title.replace(/ \((?:extended|full) version\)$/i, ''),
      venue: withoutYear(name).replace(/(?<=\d)(?:St|Nd|Rd|Th)\b/, (ending) => ending.toLowerCase()) || null,
    };
  if (type !== 'article-journal') return version;
  const numbers = print?.volume === undefined ? /^(.+) ((?:[A-Z]+-)?\d{1,3})(?:\((\d+)\))?$/.exec(name) : null;
  const [, journal = name, volume, issue] = numbers ?? [];
  return {
    ...version,
    venue: journal.replace(` ${version.year}`, ''),
    print: { ...withoutEmpty({ volume, issue }), ...print },
  };
}

function isOfVersion({ title, year, print, imprint, identifiers, raw }: ReadReference, version: Version): boolean {
  const volume = version.print?.volume;
  const { doi } = version.identifiers;
  if (doi !== undefined && identifiers.doi !== undefined) return identifiers.doi === doi;
  // Do not compare the journal of a database's reference: it may be abbreviated past recognition. Use year, volume and page.
  if (print !== undefined && ((title === null && year === version.year) || isSamePlace(print, version.print)))
    return true;
  const isSameTime =
    volume === undefined || imprint.volume === undefined ? year === version.year : volume === imprint.volume;
  if (version.type === 'report' && imprint.issue !== undefined && imprint.issue === version.print?.issue) return true;
  if (!isSameTime || version.venue === null) return false;
  return raw.includes(`(${version.venue}`) || isSameVenue(version.venue, imprint.venue);
}

/** An abbreviated venue gets its known title, else the title that the references spell out. */
function withFullVenue(version: Version, imprints: readonly Imprint[]): Version {
  const { venue, year, type } = version;
  if (venue === null)
    return { ...version, venue: agreed(imprints.map((imprint) => imprint.venue || undefined)) ?? null };
  if (!['paper-conference', 'article-journal', 'document'].includes(type)) return version;
  const ordinal = /\b\d+(?:st|nd|rd|th)\b/.exec(venue)?.[0] ?? agreed(imprints.map((imprint) => imprint.ordinal));
  const title = venueTitle(venue, year, ordinal);
  // Journals bear the names of conferences too: "IEEE Security & Privacy".
  const isJournal = type === 'article-journal' && !/\b(?:proc|conf|symp)|^\S+$/i.test(venue);
  if (title !== null && !(isJournal && title.type !== type)) return { ...version, ...title };
  const spelled = imprints.map((imprint) => imprint.venue).filter((name) => name.length > 2 * venue.length + 10);
  return type === 'paper-conference' && !venue.includes(' ')
    ? { ...version, venue: agreed(spelled) ?? venue }
    : version;
}

function agreedPrint({ type }: Version, imprints: readonly Imprint[]): PrintDetails {
  const of = (field: 'volume' | 'issue' | 'pages') => agreed(imprints.map((imprint) => imprint[field]));
  if (type === 'article-journal') return withoutEmpty({ volume: of('volume'), issue: of('issue'), pages: of('pages') });
  if (type === 'report') return withoutEmpty({ issue: of('issue') });
  return type === 'paper-conference' || type === 'chapter' ? withoutEmpty({ pages: of('pages') }) : {};
}

/** The volume and pages that databases print most often. One gives the first page, another the range. */
function indexedPrint({ type }: Version, references: readonly ReadReference[]): PrintDetails {
  const prints = type === 'book' ? [] : references.flatMap(({ print }) => print ?? []);
  const volume = mostCommon(prints.flatMap((print) => print.volume ?? []));
  const pages = prints.flatMap((print) => ((print.volume ?? volume) === volume && print.pages) || []);
  const ranges = pages.filter((range) => range.includes('-'));
  return withoutEmpty({ volume, pages: mostCommon(ranges) ?? mostCommon(pages) });
}

/** A DOI that no record has counts unless the references that print it describe another version. */
function identifiersOf(
  version: Version,
  paper: StoredPaper,
  records: readonly Version[],
  references: readonly ReadReference[],
): Identifiers {
  const { arxiv, doi: ofWork } = paper.identifiers;
  if (arxiv === undefined && ofWork === undefined) return version.identifiers;
  const printing = references.filter(({ identifiers }) => identifiers.doi !== undefined);
  const isVague = ({ imprint, year }: ReadReference) =>
    (imprint.venue === '' || version.venue === null) && (year ?? version.year) === version.year;
  const printed = printing
    .filter((one) => isVague(one) || isOfVersion(one, version))
    .map(({ identifiers }) => identifiers.doi);
  const doi = printing.length === 0 ? ofWork : agreed(printed);
  const isOthers = records.some(({ identifiers }) => identifiers.doi === doi);
  return { ...withoutEmpty({ arxiv, doi: isOthers ? undefined : doi }), ...version.identifiers };
}
