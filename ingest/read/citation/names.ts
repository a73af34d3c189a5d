/**
 * The one reader of lists of people in running text: "M. J. Fischer, N. A. Lynch, and M. S. Paterson", "LAMPORT, L., AND
 * SHOSTAK, R.", "Fischer MJ, Lynch NA", "Lamport, Leslie, and Robert Shostak", "Leslie Lamport", "Chen and Manning".
 */
import {
  dottedName,
  type Found,
  firstCompactName,
  hanReader,
  initialsName,
  invertedName,
  invertedWholeName,
  matchAt,
  type Name,
  type NameReader,
  nextCompactName,
  surnameOnly,
  wholeName,
} from './name-forms.ts';

export interface NameList {
  /** Given name or initials first, a suffix last. */
  readonly names: readonly string[];
  /** Where the names and what belongs to them ("et al.", "eds.") stop. */
  readonly end: number;
  /** "et al.", or names left out between the first ones and the last. */
  readonly hasMore: boolean;
  /** How sure it is that these are people: below 0 they are rather words, 2 and more leaves little doubt. */
  readonly evidence: number;
  /** Surnames alone: they need a place where people are expected. */
  readonly isSurnames: boolean;
}

const mostNames = 200;
const nameFollows =
  /^\s*(?:,?\s*(?:and|AND|&)\s|,\s\p{Lu}[\p{L}-]+\s(?:\p{Lu}\.?\s)?\p{Lu}[\p{L}'’-]+(?:,|\s(?:and|&)\s))/u;
const separator =
  /\s*(?:(?:[,;.、，]\s*){0,3}(?:\band\b|\bAND\b|&|\bund\b|\bet\b(?!\.?\s*al))\s*|(?:[,;、，]\s*){1,2}|\bwith\b\s+)/y;
const gap = /\s*,?\s*(?:…|\.\s?\.\s?\.)\s*,?\s*(?:&\s*)?/y;
const others = /\s*[,;]?\s*(?:(?:and|AND|&)\s+)?(?:et\.?\s*al\b\.?|others\b|et alii\b|等)/iy;
const role = /\s*,?\s*\(?\b(?:eds?\b\.?|editors?\b|Hrsg\.)\)?/iy;

/**
 * Reads as many people as stand at `at`, in the form that fits best.
 * @param mayBeSurnames whether the place says that people follow, so that bare surnames will do
 * @returns null when no name begins there
 */
export function readNames(text: string, at = 0, mayBeSurnames = false): NameList | null {
  const mix = mayBeSurnames ? 'freely' : 'in lists';
  const found =
    list(text, at, invertedName, [invertedName, initialsName], mix) ??
    list(text, at, initialsName, [initialsName, invertedName], mix) ??
    dottedList(text, at, mayBeSurnames) ??
    list(text, at, firstCompactName, [nextCompactName]);
  if (found !== null && found.evidence > 0) return withStragglers(text, found);
  const full = [
    list(text, at, invertedWholeName, [wholeName, initialsName], 'not', mayBeSurnames),
    invertedList(text, at),
    list(text, at, wholeName, [wholeName, initialsName], 'not', mayBeSurnames),
    list(text, at, hanReader, [hanReader]),
    surnamesAt(text, at, mayBeSurnames),
  ].filter((each) => each !== null);
  const likely = full.filter(({ evidence }) => evidence > 0);
  return [...(likely.length > 0 ? likely : full)].sort((a, b) => weight(b) - weight(a) || b.end - a.end)[0] ?? null;
}

/** A lone "Donald E." is the start of a full name, so a separator must follow the first name. */
function dottedList(text: string, at: number, isBehindTitle: boolean): NameList | null {
  const first = dottedName(text, at);
  if (first === null || !/^(?:[,;]| and | & | et al)/.test(text.slice(first.end, first.end + 6))) return null;
  const people = list(text, at, dottedName, [dottedName, invertedName, nextCompactName])!;
  // Behind a title, "Washington D.C." is a place.
  return isBehindTitle && people.names.length === 1 && !people.hasMore ? null : people;
}

/** Words and initials up to a year in brackets or "et al.". */
const stragglers =
  /[\s,;]*((?:(?:\p{Lu}[\p{L}'’-]*|\p{Ll}{1,3}|&)[\s.,;]{1,4}){1,80}?\p{Lu}{1,4})\.?,?\s(?=\((?:19|20)\d\d[a-z]?\)[.,:]?\s\p{L}|et al\b)/uy;

/** One misprinted name does not turn the rest of the list into the title. The names that follow it count as "et al.". */
function withStragglers(text: string, people: NameList): NameList {
  const rest = matchAt(stragglers, text, people.end);
  if (rest === null || /\p{Ll}{2}\.\s|^In\b/u.test(rest.found[1]!)) return people;
  return { ...people, end: matchAt(others, text, rest.end)?.end ?? rest.end, hasMore: true };
}

/** "Salimans, Tim, Kingma, Diederik, and Welling, Max": behind one such name, the next need not be a known one. */
function invertedList(text: string, at: number): NameList | null {
  const strict = list(text, at, invertedWholeName, [invertedWholeName, invertedName]);
  const lenient: NameReader = (_, from) => {
    const name = invertedWholeName(text, from);
    return name === null || name.evidence < -2 ? name : { ...name, evidence: Math.max(name.evidence, 1) };
  };
  const all = list(text, at, lenient, [lenient, invertedName]);
  const isClosed = all !== null && /(?:;|\band)\s[^,]+,[^,]+$/.test(text.slice(at, all.end));
  return isClosed && /[.:(]/.test(text.slice(all.end - 1, all.end + 2))
    ? { ...all, evidence: all.evidence + 1 }
    : strict;
}

/** Of two forms that fit, the one that finds more people. */
function weight({ evidence, names }: NameList): number {
  return evidence + 0.4 * Math.min(names.length, 10);
}

/** The people of a text that holds nothing else; null when it does. */
export function namesOnly(text: string, mayBeSurnames = false): NameList | null {
  const trimmed = text
    .trim()
    .replace(/[,;:}]+$/, '')
    // "Insung. S. Choi"
    .replace(/(\p{Ll})\.(?=\s+\p{Lu}\.)/gu, '$1');
  const found = readNames(trimmed, 0, true);
  if (found?.isSurnames === true && !mayBeSurnames && !found.hasMore) return null;
  return found !== null && found.evidence > 0 && /^[\s.,;:]*$/.test(trimmed.slice(found.end)) ? found : null;
}

/** @param mix whether full names may stand among initials */
function list(
  text: string,
  at: number,
  readFirst: NameReader,
  following: readonly NameReader[],
  mix: 'not' | 'in lists' | 'freely' = 'not',
  isExpected = false,
): NameList | null {
  const first = readFirst(text, at);
  if (first === null) return null;
  const people = [first];
  let end = first.end;
  let hasMore = false;
  let isComplete = false;
  while (people.length < mostNames) {
    const left = matchAt(gap, text, end);
    const between = left ?? matchAt(separator, text, end);
    if (between === null) break;
    const isAnd = /\band\b|&|und|et/i.test(between.found[0]);
    // "A, B, and C, J. Appl. Phys.": behind the last name no further one follows.
    if (isComplete && !isAnd) break;
    isComplete = isAnd;
    const next =
      firstFound(following, text, between.end) ??
      (mix === 'not'
        ? listed(
            following,
            text,
            between,
            isExpected,
            people.some(({ evidence }) => evidence >= 2),
          )
        : null);
    const other = next ?? (mix === 'not' ? null : mixed(text, between, mix === 'freely'));
    if (other === null) break;
    hasMore ||= left !== null;
    people.push(other);
    end = other.end;
  }
  return finished(text, people, end, hasMore);
}

function finished(text: string, people: readonly Name[], listEnd: number, isGapped: boolean): NameList {
  const more = matchAt(others, text, listEnd);
  const end = matchAt(role, text, more?.end ?? listEnd)?.end ?? more?.end ?? listEnd;
  const sum = people.reduce((total, { evidence }) => total + evidence, 0);
  const hasMore = isGapped || more !== null;
  const first = people[0]!.evidence;
  // A list that stops before another name was read in the wrong form.
  const isCut = nameFollows.test(text.slice(end, end + 60));
  return {
    names: people.map(({ name }) => name),
    end,
    hasMore,
    evidence:
      first < -0.6 && people.length < 3
        ? first
        : sum / people.length + (hasMore ? 2 : 0) + (people.length > 1 ? 0.5 : 0) - (isCut ? 1 : 0),
    isSurnames: false,
  };
}

/** "Lamport, Shostak, and Pease", "Corso et al."; alone only where people are expected. */
function surnamesAt(text: string, at: number, isExpected: boolean): NameList | null {
  const people: Name[] = [];
  let end = at;
  let last = '';
  for (let next = surnameOnly(text, at); next !== null && people.length < mostNames; ) {
    people.push(next);
    end = next.end;
    const between = matchAt(separator, text, end);
    next = between === null ? null : surnameOnly(text, between.end);
    if (next !== null) last = between!.found[0];
  }
  if (people.length === 0) return null;
  const list = finished(text, people, end, false);
  const isList = /\band\b|&/i.test(last) || list.hasMore;
  // "Lamport, Leslie, et al." is one person.
  const isPerson = people.length === 2 && list.hasMore && /^,/.test(text.slice(end));
  if (!isExpected && !isList) return null;
  return { ...list, evidence: list.evidence - (isExpected ? 0 : 0.4) - (isPerson ? 2.5 : 0), isSurnames: true };
}

function firstFound(readers: readonly NameReader[], text: string, at: number): Name | null {
  for (const read of readers) {
    const name = read(text, at);
    if (name !== null && name.evidence >= 0) return name;
  }
  return null;
}

/** Words that would be no name by themselves are one behind "and", or when a name follows: "…, and Chuck Bear". */
function listed(
  readers: readonly NameReader[],
  text: string,
  between: Found,
  isExpected: boolean,
  isSure: boolean,
): Name | null {
  for (const read of readers) {
    const name = read(text, between.end);
    if (name === null) continue;
    const goesOn = matchAt(separator, text, name.end);
    const isClosed = isExpected && /^\s*(?:[(\u2063]|\.?$)/.test(text.slice(name.end));
    const isLast = (isClosed || /\band\b|&/i.test(between.found[0])) && (isSure || name.evidence > -4);
    if (isLast || (goesOn !== null && firstFound(readers, text, goesOn.end) !== null)) return { ...name, evidence: 0 };
  }
  return null;
}

/**
 * A full name among initials ("C. Mohan, Don Haderle, and B. Lindsay"), only where the list goes on or ends with "and":
 * behind "L. Lamport, " the words may be the title.
 */
function mixed(text: string, between: Found, isFree: boolean): Name | null {
  const name = wholeName(text, between.end);
  if (name === null || (isFree && name.evidence < 0)) return null;
  if (isFree) return name;
  const goesOn = matchAt(separator, text, name.end);
  const isSurelyListed =
    /and|&/i.test(between.found[0]) ||
    (goesOn !== null && (/and|&/i.test(goesOn.found[0]) || initialsName(text, goesOn.end) !== null));
  return isSurelyListed ? name : null;
}
