/** Compares an entry with the records of its paper, field by field. A field is right if any version of the paper has it so. */
import type { Finding } from '../../../graph/model/finding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { hasUnnamed } from '../../../graph/model/name-parts.ts';
import type { Author, ReferenceString } from '../../../graph/model/paper.ts';
import { someOf } from '../../../graph/model/phrasing.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { authorNames, recordKeys } from '../../evidence.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import { normalizeMainTitle, normalizeTitle, withoutFormatting } from '../../titles.ts';
import { toSurname } from '../../works/compare/surnames.ts';
import { toVenue } from '../../works/compare/venues.ts';
import { mayBeTranslation } from '../../works/merge/borrowed-identifiers.ts';
import { areAcmTwins } from '../../works/pairs/record-rules.ts';
import { yearOfArxiv } from '../online/arxiv-year.ts';
import { isVague, mayBeSameTitle, mayBeSameVenue, namesNotIn, preprintServer } from './field-agreement.ts';
import { isYearSlip, type Slip, titleSlips } from './title-slips.ts';
import type { Witness } from './witnesses.ts';

export interface Difference extends Pick<Finding, 'kind' | 'reason' | 'proposal'> {
  /** The right value of a BibTeX field; null removes the field. */
  readonly fields?: Readonly<Record<string, string | readonly Author[] | null>>;
  /** The words to replace, in any format. */
  readonly slips?: readonly Slip[];
}

export interface Comparison {
  readonly differences: readonly Difference[];
  /** The entry has the identifier of a record, or the venue and year. */
  readonly isSameVersion: boolean;
  /** What no record could confirm or contradict. */
  readonly unverified: string | null;
}

interface Case {
  readonly mention: PaperMention;
  /** The one that the entry's identifier names comes first, then published ones. */
  readonly records: readonly Witness[];
  readonly linked: Witness | undefined;
  /** How other papers cite it: they know versions that sources lack. */
  readonly cited: readonly ReferenceString[];
}

/** A year more or less lies between a conference and its proceedings, or between online and print. */
const isNearYear = (a: number, b: number): boolean => Math.abs(a - b) < 2;
const isPreprint = ({ type, venue, identifiers: { arxiv, doi } }: Witness): boolean =>
  venue === null ? type === 'article' || (arxiv !== undefined && doi === undefined) : preprintServer.test(venue);

/** Sources and users both call conference papers articles, so the name and the volume decide. */
function isJournal({ venue, print }: Pick<PaperMention, 'venue' | 'print'>): boolean {
  if (/\b(?:conf|symp|workshop|congress|meeting)/i.test(venue ?? '')) return false;
  return print?.volume !== undefined || toVenue(venue)?.isPeriodical === true;
}

/** @param witnesses at least one */
export function compareEntry(mention: PaperMention, witnesses: readonly Witness[], cited: Case['cited']): Comparison {
  const { doi, arxiv } = mention.identifiers;
  const isLinked = (record: Witness) =>
    doi === undefined
      ? arxiv !== undefined && record.identifiers.arxiv === arxiv && isPreprint(record)
      : record.identifiers.doi === doi;
  const rank = (record: Witness) =>
    4 * Number(isLinked(record)) - 2 * Number(isPreprint(record)) + Number(record.source === 'crossref');
  const records = witnesses.toSorted((a, b) => rank(b) - rank(a));
  const entry = { mention, records, cited, linked: records.find(isLinked) };
  const venue = compareVenue(entry);
  const isSameVersion = entry.linked !== undefined || venue === 'same';
  const isOtherVersion = venue === 'other-version';
  const identifier = compareIdentifiers(entry, isOtherVersion);
  const found = [compareTitle(entry), compareAuthors(entry), compareYear(entry, venue), venue, identifier];
  const unverified = isOtherVersion ? 'only another version is known' : 'its identifier is not known';
  return {
    differences: found.filter((one) => typeof one === 'object'),
    isSameVersion,
    unverified: isOtherVersion || identifier === 'unknown' ? unverified : null,
  };
}

function differs(kind: Finding['kind'], own: string, right: string, { source }: Witness): Difference {
  return { kind, reason: `the entry says ${own}; ${source} has ${right}`, proposal: null };
}

function compareTitle({ mention, records }: Case): Difference | undefined {
  const { title, record, certainty, authors, text = title } = mention;
  const compared = records.map((one) => titleSlips(title, withoutFormatting(one.title)));
  if (title === '' || compared.some((slips) => slips?.length === 0)) return undefined;
  const at = compared.findIndex((slips) => slips !== null);
  const mayBeSame = (one: Witness) => mayBeSameTitle(title, one.title) || mayBeTranslation(title, one.title);
  const slips = compared[at];
  if (slips) {
    const quoted = (side: keyof Slip) => slips.map((slip) => `"${slip[side]}"`).join(' and ');
    return { ...differs('misspelt-title', quoted('word'), quoted('right'), records[at]!), slips };
  }
  // A list gives nicknames and descriptions too, and the title of a printed citation may have been cut wrongly.
  const isStated = record !== undefined || (certainty !== 'guess' && authors.length > 0 && text !== title);
  if (!isStated || records.some((one) => mayBeSame(one) || (!record && isInText(one.title, text)))) return undefined;
  const right = withoutFormatting(records[0]!.title);
  const difference = differs('misspelt-title', `"${shorten(title, 200)}"`, `"${shorten(right, 200)}"`, records[0]!);
  return { ...difference, fields: { title: right } };
}

const isInText = (title: string, text: string): boolean =>
  normalizeTitle(text).replaceAll(' ', '').includes(normalizeMainTitle(title).replaceAll(' ', ''));

/** From so many names on, styles cut the list without saying so. */
const longAuthorList = 10;

function compareAuthors({ mention, records }: Case): Difference | undefined {
  const { record, hasMoreAuthors, text = '' } = mention;
  // In a line of a list, a single word that was read as a name is as often a venue or a remark.
  const authors = mention.authors.filter((name) => record !== undefined || hasMoreAuthors || name.includes(' '));
  const isPrinted = (name: string) => toSurname(name).length > 3 && isInText(toSurname(name), text);
  const faults = records
    .filter((one) => one.authors.length > 0)
    .map((one) => {
      const names = authorNames(one.authors);
      const foreign = namesNotIn(authors, names);
      const lacking = namesNotIn(names, authors).filter((name) => !isPrinted(name));
      const isWhole = record !== undefined && hasMoreAuthors !== true && authors.length < longAuthorList;
      const isShort = isWhole && lacking.length > 0 && authors.length < names.length;
      // Old records often have the first author only, and long lists are cut.
      const isComplete = names.length > 1 && names.length < longAuthorList && !hasUnnamed(one.authors);
      const isLonger = isWhole && authors.length > names.length;
      const isMisread = record === undefined && isPrinted(names[0]!) && foreign.length === authors.length;
      const isWrong = foreign.length === 0 ? isShort : !isMisread && (lacking.length > 0 || (isComplete && isLonger));
      return { one, names, foreign, lacking, isWrong };
    });
  const isStated = record !== undefined || (mention.certainty !== 'guess' && text !== '');
  if (!isStated || authors.length === 0 || faults.length === 0 || faults.some(({ isWrong }) => !isWrong))
    return undefined;
  const { one, names, foreign, lacking } = faults[0]!;
  const some = (all: readonly string[]) => someOf(all, 6);
  const isPartly = foreign.length < authors.length && hasMoreAuthors !== true;
  const difference =
    foreign.length === 0
      ? differs('wrong-authors', some(authors), `also ${some(lacking)}`, one)
      : differs(
          'wrong-authors',
          some(foreign),
          isPartly && lacking.length > 0 ? some(lacking) : `${isPartly ? 'only ' : ''}${some(names)}`,
          one,
        );
  return { ...difference, fields: { author: one.authors } };
}

type VenueVerdict = Difference | 'same' | 'other-version' | undefined;

function compareVenue({ mention, records, linked, cited }: Case): VenueVerdict {
  const { venue, record, year, text = '' } = mention;
  const isPaper = record ? /^(?:article-journal|paper-conference)$/.test(record.type) : mention.certainty !== 'guess';
  if (!record && /\b(?:thesis|dissertation|tech\w*\.? rep)/i.test(text)) return 'other-version';
  if (venue === null || preprintServer.test(venue)) return undefined;
  const published = records.filter((one) => !isPreprint(one));
  if (records.some((one) => one.venue !== null && mayBeSameVenue(venue, one.venue))) return 'same';
  if (!isPaper) return record && !published.some(({ type }) => type === record.type) ? 'other-version' : undefined;
  // Sources often lack the published version. But an entry for that version should not have the preprint's DOI.
  if (published.length === 0 && linked && (mention.identifiers.doi || /doi\W+10\.48550/i.test(mention.raw ?? '')))
    return differs('wrong-venue', `"${shorten(venue)}" with the preprint's DOI`, 'only the preprint', linked);
  if (published.length === 0) return 'other-version';
  const [named] = published.filter((one) => !isVague(one.venue) && one.type !== 'book' && one.type !== 'report');
  const isPrinted =
    record === undefined && published.some((one) => one.venue !== null && mayBeSameVenue(text, one.venue));
  if (named === undefined || isVague(venue) || isPrinted || published.some((one) => isVague(one.venue)))
    return undefined;
  const isOtherKind = isJournal(mention) !== isJournal(named);
  if (linked !== named) {
    const isCitedSo = cited.filter((one) => one.venue !== null && mayBeSameVenue(venue, one.venue)).length > 1;
    if (isCitedSo || ((isOtherKind || !record) && year !== named.year)) return 'other-version';
  }
  const field = isJournal(named) ? 'journal' : 'booktitle';
  const difference = differs('wrong-venue', `"${shorten(venue)}"`, `"${shorten(named.venue!)}"`, named);
  return { ...difference, fields: { [field]: named.venue } };
}

/** A report, a preprint and a journal's version of one paper lie at most so many years apart. */
const betweenVersions = 5;
/** From this share of the citing papers on, a year counts as one of the paper's. */
const minShare = 0.1;

function compareYear({ mention, records, linked, cited }: Case, venue: VenueVerdict): Difference | undefined {
  const { year, record, identifiers, text = '' } = mention;
  const dated = records.filter((one) => one.year !== null);
  const [best] = dated;
  if (year === null || best === undefined || record?.type === 'book' || best.type === 'book') return undefined;
  const printed = cited.flatMap((one) => one.year ?? []);
  const years = [
    ...dated.flatMap((one) => [one.year, Number(one.publishedOn?.slice(0, 4)), yearOfArxiv(one.identifiers.arxiv)]),
    ...printed.filter((one) => printed.filter((other) => other === one).length >= minShare * printed.length),
  ].filter((one): one is number => Boolean(one));
  const isPrinted = !record && new RegExp(`\\b${best.year}\\b(?![/.]\\w)`).test(text);
  if (isPrinted || year === yearOfArxiv(identifiers.arxiv) || years.some((one) => isNearYear(one, year)))
    return undefined;
  const isThatVersion = venue === 'same' || typeof venue === 'object' || (linked !== undefined && !isPreprint(linked));
  const isWithin = (span: number) => years.some((one) => Math.abs(one - year) <= span);
  // Sources know the later versions better than the earlier ones.
  const mayBeVersion = venue === 'other-version' || year < Math.min(...years) || records.every(isPreprint);
  const isBeforePreprint = linked !== undefined && year < Math.min(...years);
  const isKnownWell = records.length + cited.length >= 3 || isYearSlip(year, best.year!) || !isWithin(betweenVersions);
  if (!isThatVersion && !isBeforePreprint && ((mayBeVersion && isWithin(betweenVersions)) || !isKnownWell))
    return undefined;
  const right = String(best.year);
  return {
    ...differs('wrong-year', String(year), right, best),
    slips: [{ word: String(year), right }],
    fields: { year: right },
  };
}

function compareIdentifiers(
  { mention, records, cited }: Case,
  isOtherVersion: boolean,
): Difference | 'unknown' | undefined {
  const known = new Set([...records.flatMap(recordKeys), ...cited.flatMap((one) => identifierKeys(one.identifiers))]);
  for (const scheme of ['doi', 'arxiv'] as const) {
    const own = mention.identifiers[scheme];
    if (own === undefined || known.has(`${scheme}:${own}`)) continue;
    // A line break cuts a printed DOI, or glues the next word to it.
    const isCut = (doi?: string) =>
      !mention.record && doi !== undefined && (doi.startsWith(own) || own.startsWith(doi));
    if (records.some(({ identifiers: { doi } }) => areAcmTwins(own, doi) || isCut(doi))) continue;
    const other = records.find(
      (one) => one.identifiers[scheme] !== undefined && (scheme === 'arxiv' || !isPreprint(one)),
    );
    if (other === undefined || (isOtherVersion && scheme === 'doi')) {
      if (scheme === 'doi') return 'unknown';
      continue;
    }
    const right = other.identifiers[scheme]!;
    return {
      ...differs('wrong-identifier', `${scheme}:${own}`, `${scheme}:${right}`, other),
      ...(mention.record === undefined && { slips: [{ word: own, right }] }),
      fields: scheme === 'doi' ? withDoi(mention, right) : { eprint: right },
    };
  }
  return undefined;
}

/** The fields that give an entry another DOI, or none. Its URL may repeat the DOI. */
export function withDoi({ record, identifiers }: PaperMention, doi: string | null): Record<string, string | null> {
  const isRepeated = identifiers.doi !== undefined && record?.url?.toLowerCase().includes(identifiers.doi) === true;
  return { doi, ...(isRepeated && { url: doi && `https://doi.org/${doi}` }) };
}
