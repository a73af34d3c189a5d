/**
 * Citations without a title, as chemists and physicists write them: "Fischer, M. J.; Lynch, N. A. J. ACM 1985, 32, 374."
 *
 *   p   an author, the year, volume and first page agree
 *   q   volume or page unknown; all authors, venue and year agree, and the citation says nothing more. One name is a part of
 *       the evidence only: others may bear it
 *   y   authors and year agree, and all other words stand in the work's title ("Time, clocks (Lamport 1978)")
 */
import type { PrintDetails } from '../../../graph/model/paper.ts';
import { isEmptyWord, normalizeTitle, titleSkeleton } from '../../titles.ts';
import type { Comparable } from '../compare/compare.ts';
import { areSameVenue, hasOtherWords, toVenue } from '../compare/venues.ts';
import { isNamed, isSurname, namesOthers, type PrintedCitation } from './printed-citation.ts';

export interface UntitledMatch {
  readonly rule: 'p' | 'q' | 'y';
  readonly isPart: boolean;
}

export function matchUntitled(
  citation: PrintedCitation,
  work: Comparable,
  print: PrintDetails | undefined,
): UntitledMatch | null {
  const { surnames } = work.authors;
  const named = surnames.filter((surname) => isNamed(citation, surname)).length;
  if (named === 0 || !citation.years.some((year) => Math.abs(year - (work.year ?? 0)) <= 1)) return null;
  const isWhole = named === surnames.length || (isNamed(citation, surnames[0]!) && namesOthers(citation));
  const place = placeIn(citation.text, print);
  if (place === 'other') return null;
  const behind = behindNames(citation.text, surnames);
  const isOnlyVenue = behind !== null && isVenueAlone(behind, work);
  if (place === 'same') return isWhole || isOnlyVenue ? { rule: 'p', isPart: false } : null;
  if (!isWhole || !citation.years.includes(work.year!)) return null;
  if (isOnlyVenue) return { rule: 'q', isPart: named < 2 };
  return saysPartOfTitle(citation, work) ? { rule: 'y', isPart: true } : null;
}

/** Whether the citation prints the work's volume and, at most an issue between them, its first page. */
function placeIn(text: string, { volume, pages }: PrintDetails = {}): 'same' | 'other' | 'unknown' {
  const page = /[A-Za-z]?\d+/.exec(pages ?? '')?.[0];
  if (page === undefined) return 'unknown';
  const numbers = (text.match(/[A-Za-z]?\d+/g) ?? []).filter(
    (number) => !/^(?:1[89]|20)\d\d$/.test(number) || number === page,
  );
  if (numbers.length === 0 || volume === undefined)
    return numbers.includes(page) || numbers.length < 2 ? 'unknown' : 'other';
  const isPlace = numbers.some((number, at) => number === volume && numbers.slice(at + 1, at + 3).includes(page));
  return isPlace ? 'same' : 'other';
}

const betweenNames = /^(?:and|others|van|von|der|den|del?|della|dos|al|Jr|III)$/i;

/** What stands behind the last author; null when somebody else is named among them. */
function behindNames(text: string, surnames: readonly string[]): string | null {
  const words = [...text.matchAll(/\p{L}[\p{L}\p{M}'’-]*/gu)].map(({ 0: word, index }) => ({ word, index }));
  const last = words.findLastIndex(({ word }) => isSurname(word, surnames));
  const isGivenName = (at: number) => at < last && isSurname(words[at + 1]!.word, surnames);
  const isOther = ({ word }: { word: string }, at: number) =>
    word.length > 2 && !isSurname(word, surnames) && !betweenNames.test(word) && !isGivenName(at);
  if (last < 0 || words.slice(0, last).some(isOther)) return null;
  const { word, index } = words[last]!;
  return text.slice(index + word.length).replace(/^[\s,.;]*(?:et al\.?)?[\s,.;]*/, '');
}

/** @param text behind the names: initials, the venue, then numbers */
function isVenueAlone(text: string, { venue }: Comparable): boolean {
  if (venue === null) return false;
  const printed = text.replace(/^(?:\p{Lu}\.[\s-]?)+[,;:]?\s*/u, '').replace(/[,(]?\s*(?:vol\b|\d).*$/u, '');
  // The first letter of "J. Chem. Phys." reads like an initial.
  return [printed, `J. ${printed}`].some((name) => {
    const own = toVenue(name);
    // "ACM Transactions on Database Systems (TODS)"
    const withoutBrackets = toVenue(name.replace(/\([^()]*\)/g, ' '));
    return areSameVenue(own, venue) && withoutBrackets !== null && !hasOtherWords(withoutBrackets, venue);
  });
}

/** At least one telling word beside names and numbers, and all of them the title's. */
function saysPartOfTitle({ text }: PrintedCitation, work: Comparable): boolean {
  const ofTitle = new Set(work.skeleton.split(' '));
  const words = titleSkeleton(normalizeTitle(text)).split(' ');
  const telling = words.filter(
    (word) => word.length > 2 && !/\d/.test(word) && !isEmptyWord(word) && !isSurname(word, work.authors.surnames),
  );
  return telling.length > 0 && telling.every((word) => ofTitle.has(word));
}
