/** Records that share a DOI or a title and are different works all the same, because their other fields conflict. */
import { fold } from '../../../graph/model/folding.ts';
import { toCslNames } from '../../../graph/model/name-parts.ts';
import { listSource, type SourceRecord } from '../../evidence.ts';
import { isRecurring } from '../compare/recurring-titles.ts';
import { compareAuthors } from '../compare/surnames.ts';
import { titleSimilarity } from '../compare/title-similarity.ts';
import type { Form } from '../forms/forms.ts';
import { abbreviates } from '../forms/locator.ts';
import { haveOpposedIdentifiers } from './record-rules.ts';

/** Two parts of a whole that carry its DOI: chapters of a book, or abstracts of a supplement. */
export function areParts(a: Form, b: Form): boolean {
  if (!a.record || !b.record || a.comparable.words === 0 || b.comparable.words === 0) return false;
  const types = [a.record.type, b.record.type];
  const isOfBook = types.includes('chapter');
  // Sources spell one work very differently; the entries of the user's files are taken at their word.
  if (!isOfBook && (a.record.source !== listSource || b.record.source !== listSource)) return false;
  const similarity = titleSimilarity(a.comparable, b.comparable);
  const { share } = compareAuthors(a.comparable.authors, b.comparable.authors);
  if (differIn('pages', a, b) && (isOfBook || share < 0.5)) return similarity < 0.9;
  if (similarity >= 0.5 || a.comparable.main === b.comparable.main) return false;
  if (isOfBook) return types.includes('book') || types[0] === types[1] || share < 0.5;
  // A translation into another script changes the names too.
  return (
    differIn('pages', a, b) || (share < 0.5 && [a, b].every(({ comparable }) => /^[ -~]*$/.test(comparable.normalized)))
  );
}

/** Web of Science gives a reference the DOI of another work now and then, and many a book that of a review of it. */
export function isMislinked(a: Form, b: Form): boolean {
  if (![a, b].some(({ record, locator }) => record === undefined && locator !== undefined)) return false;
  if (compareAuthors(a.comparable.authors, b.comparable.authors).share !== 0) return false;
  const kinds = [a, b].map(({ record, place }) => record?.type ?? place?.kind);
  const gap = Math.abs((a.comparable.year ?? Number.NaN) - (b.comparable.year ?? Number.NaN));
  return gap > 1 || (kinds.includes('book') && kinds.includes('article-journal'));
}

/** Pieces of one title in different places, such as the editorials of two issues. Versions of a work differ in type. */
export function areSeparatePieces(a: Form, b: Form): boolean {
  const [one, other] = [a.record, b.record];
  if (one === undefined || other === undefined) return one === other && areBookAndArticle(a, b);
  const isOtherIssue = differIn('volume', a, b) || differIn('issue', a, b);
  const isOtherPage = differIn('pages', a, b);
  const isOtherYear = one.year !== null && other.year !== null && one.year !== other.year;
  if (isRecurring(a.comparable.normalized) && a.titleId === b.titleId && (isOtherIssue || isOtherPage)) return true;
  if ((isOtherYear || isOtherIssue || isOtherPage) && areNamesakes(a, b)) return true;
  if (one.type !== other.type) return false;
  const areListed = one.source === listSource && other.source === listSource;
  if (one.type === 'book') return areListed && (isOtherYear || differIn('edition', a, b));
  if (one.type === 'report') return areListed && (isOtherYear || isOtherIssue) && !agreeIn('issue', a, b);
  if (isOtherIssue && isOtherPage && one.venue !== null && one.venue === other.venue && (areListed || !isOtherYear))
    return true;
  // Many pieces bear a short title: "Reply", "Letter to the editor".
  const isShort = a.comparable.skeleton.split(' ').length <= 2 || isRecurring(a.comparable.normalized);
  if (
    !isShort ||
    (one.type !== 'article-journal' && one.type !== 'chapter') ||
    (agreeIn('pages', a, b) && !isOtherIssue)
  )
    return false;
  const isOtherVenue = areOtherVenues(one, other);
  return isOtherIssue || isOtherPage || isOtherVenue || haveOpposedIdentifiers(one.identifiers, other.identifiers);
}

/** A database's reference to a paper in a journal or in proceedings. */
export function isInSerial({ place }: Form): boolean {
  return place !== undefined && (place.kind === 'paper-conference' || Boolean(place.volume && place.page));
}

/** An author may give a later book the title of an article. */
function areBookAndArticle(a: Form, b: Form): boolean {
  const [book, article] = a.place?.kind === 'book' ? [a, b] : [b, a];
  if (book.place?.kind !== 'book' || !isInSerial(article) || article.wholeString !== null) return false;
  return Math.abs((book.comparable.year ?? Number.NaN) - (article.comparable.year ?? Number.NaN)) > 1;
}

/** The authors who share a surname have other given names, and something else speaks against one team too. */
function areNamesakes(a: Form, b: Form): boolean {
  const [left, right] = [a, b].map(({ record }) =>
    toCslNames(record!.authors.slice(0, 20)).map(
      ({ family = '', given = '' }) => [fold(family), fold(given).split(' ')[0]!] as const,
    ),
  );
  const pairs = left!.flatMap(([family, given]) =>
    right!.flatMap(([name, theirs]) => (family !== '' && name === family ? [[given, theirs] as const] : [])),
  );
  if (pairs.length === 0 || pairs.some(([one, other]) => one.startsWith(other) || other.startsWith(one))) return false;
  // "Jim" is "James": the name alone does not separate a conference paper from its journal version.
  return a.record!.type === b.record!.type || pairs.length < Math.min(left!.length, right!.length);
}

function areOtherVenues(a: SourceRecord, b: SourceRecord): boolean {
  const [one, other] = [a, b].map(({ venue }) => fold(venue ?? '').replaceAll(' ', '')) as [string, string];
  return !abbreviates(one, other) && !abbreviates(other, one);
}

type Numbered = 'volume' | 'issue' | 'pages' | 'edition';

/** Both state the number, and it differs. */
function differIn(part: Numbered, a: Form, b: Form): boolean {
  const [one, other] = [numberOf(part, a), numberOf(part, b)];
  return one !== undefined && other !== undefined && one !== other;
}

function agreeIn(part: Numbered, a: Form, b: Form): boolean {
  const [one, other] = [a, b].map((form) => (part === 'pages' ? numberOf(part, form) : form.record?.print?.[part]));
  return one !== undefined && one === other;
}

/** Of pages the first counts. */
function numberOf(part: Numbered, { record }: Form): string | undefined {
  return /[1-9]\d*/.exec(record?.print?.[part] ?? '')?.[0];
}
