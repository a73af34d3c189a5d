/** The authors at the start of a citation, and the year that follows them. */

import { monthStart } from '../../../graph/model/months.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { withByline } from './byline.ts';
import { withGroup } from './group-author.ts';
import { type NameList, readNames } from './names.ts';
import { yearPattern } from './publication.ts';
import type { Tail } from './tail.ts';

export interface Opening {
  readonly people: NameList;
  readonly year: number | null;
  /** Where the title begins, or the journal if there is none. */
  readonly end: number;
}

export const yearBehindNames = new RegExp(
  `^[\\s,.]*(?:\\(\\s*(${yearPattern})[a-z]?(?:[,/\\d][^()]{0,20}| ?\\[\\d{4}\\])?\\)(?: ?\\[\\d{4}\\])?|(${yearPattern})[a-z]?(?:,\\s+${monthStart}\\p{Ll}{0,6}(?=[.:,]))?(?=[.:,]|\\s[-–—]\\s|\\s\\p{Lu})|\\[?n\\.\\s?d\\.\\]?)[\\s.:,–—-]*`,
  'u',
);

export function leadingNames(text: string): NameList | null {
  return withByline(text, readNames(text));
}

/** Null unless the text opens with people and goes on like a reference. */
export function readOpening(text: string, names = leadingNames(text)): Opening | null {
  if (names === null || names.evidence <= 0) return null;
  const people = withoutJournal(text, names);
  return isFollowedByTitle(text, people) ? openingOf(text, withGroup(text, people)) : null;
}

export function openingOf(text: string, people: NameList): Opening {
  const rest = text.slice(people.end);
  const [skipped, bracketed, bare] = yearBehindNames.exec(rest) ?? /^[\s.,:;–—-]*/.exec(rest)!;
  return { people, year: Number(bracketed ?? bare) || null, end: people.end + skipped.length };
}

/** "Wang, S.-C. J. Am. Chem. Soc.": the last J. begins the journal. */
function withoutJournal(text: string, people: NameList): NameList {
  // "P. Tarte, J. Solid State Chem. 93": the last name is the journal.
  const at = text.lastIndexOf(', J. ', people.end);
  if (
    at > 0 &&
    people.names.at(-1)!.startsWith('J. ') &&
    /^, J\. (?:\p{Lu}\p{L}+\.? ){1,5}\d{1,3}\b/u.test(text.slice(at))
  )
    return { ...people, names: people.names.slice(0, -1), end: at };
  const journal = /\sJ\.\s*$/.exec(text.slice(0, people.end));
  if (journal === null || !/^\s*\p{Lu}\p{Ll}{1,9}\.\s/u.test(text.slice(people.end))) return people;
  const last = people.names.at(-1)!.replace(/\sJ\.(?=\s)/, '');
  return { ...people, names: [...people.names.slice(0, -1), last], end: journal.index };
}

/** A lone full name may be the title ("Amazon Web Services. http://…"): then nothing that reads like a title follows. */
export function isFollowedByTitle(text: string, { end, evidence, hasMore, isSurnames }: NameList): boolean {
  const rest = text.slice(end);
  // "Anna Berg (Harbor Institute, UK)" is a person with an affiliation.
  if (/^\s?\([^()]*\)?\W*$/.test(rest)) return false;
  // "Guardians and Actions: Linguistic Support for …" is all title.
  if (isSurnames && !hasMore && /^\s?:/.test(rest)) return false;
  // Behind the full stop of an initial, a title may begin with anything: "1H NMR …", "‘Immunising’ physicians …".
  if (evidence >= 3 && text[end - 1] === '.' && /^\s+(?:[^\p{Ll}\s]|[α-ω]|\p{Ll}+[-:\d\p{Lu}]).*\p{L}{3}/u.test(rest))
    return true;
  // A system's name may begin with a small letter: "bLSM: …", "f4: …".
  if (!/^\s*(?:[.,:;(–—-]|\d{4})|^\s+(?:\p{Lu}|\p{Ll}{1,3}[\p{Lu}\d][\p{L}\d]*[:\s])/u.test(rest)) return false;
  const words = rest.replace(/\b(?:19|20)\d\d\b/g, '').match(/\p{L}&?\p{L}+/gu) ?? [];
  return words.length >= (evidence < 1 && !hasMore ? 2 : 1);
}

export function authorsOf(
  people: Pick<NameList, 'names' | 'hasMore'> | Tail | null,
): Pick<CitationReading, 'authors' | 'hasMoreAuthors'> {
  if (people === null) return { authors: [] };
  const [authors, hasMore] =
    'names' in people ? [people.names, people.hasMore] : [people.authors, people.hasMoreAuthors];
  return hasMore ? { authors, hasMoreAuthors: true } : { authors };
}
