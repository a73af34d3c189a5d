/**
 * The authors at the start of a reference, where a year or a colon marks their end: "Haug, Sonja/Weber, Karsten (2003)",
 * "Podeh, Elie: …". That mark is evidence enough, so the names may be unknown and their forms mixed.
 */
import { isGiven, isSurname, isWord, personName } from './name-forms.ts';
import type { NameList } from './names.ts';
import { isVenue, yearPattern } from './publication.ts';

const role = String.raw`,? ?[([](?:(?:[Ee]ds?|[Ee]ditors?|Hr?sg|Hgg?|[Oo]rgs?|dir|coords?)\.?|(?:with|in co-?op)[^()]*)[)\]]|,? (?:eds?\.|editors?\b)`;
const beforeYear = new RegExp(
  String.raw`^([^\d“"„«»:()[\]]{4,400}?)(,? et al\.?| u\. ?a\.)?(?:${role})?(?=[.,]? ?\(${yearPattern}[^()]{0,12}\)|[.,]? ${yearPattern}[a-z]?(?:[.:,] | .*\d \d+(?:[-–]\d+)?$))`,
  'u',
);
const beforeTitle = new RegExp(
  String.raw`^([^\d“"„«»:()[\],]{2,40},[^\d“"„«»:()[\]]{2,300}?)(,? et al\.?| u\. ?a\.)?(?:${role})?(?=(?::|(?<=\p{Ll}{2})\.) .{10,}\b(?:${yearPattern}\b|n\.d\.))`,
  'u',
);
const separator = /,? (?:and|und|et|y|e|with|w\/) |,? ?[;/&] ?/;
const initials = /^(?:(?:\p{Lu}|Chr|[CKPSTZ]h|Yu)\.[ -]{0,2}|\p{Lu}(?:[ -]|$)){1,4}$|^\p{Lu}{2,3}$/u;
const initialsLast = /^(.*\p{Ll}) ((?:\p{Lu}\.?[ -]{0,2}){1,4})$/u;
const nameWords =
  /^(?:(?:\p{Lu}[\p{L}\p{M}'’-]*|\p{Lu}\p{Ll}{0,2}\.-?|(?:v[ao]n|d[aeiou][lnrs]?|l[ae]|te[nr]|zu)\b) ?){1,6}$/u;

/** @param read what the reader of names found; it is kept unless this finds a longer list */
export function withByline(text: string, read: NameList | null): NameList | null {
  const isRead = read !== null && read.evidence > 0;
  const found = beforeYear.exec(text);
  const byline =
    toList(found) ??
    (isRead && text[read.end] !== '/' && text[read.end + 1] !== '/' ? null : toList(beforeTitle.exec(text)));
  return byline === null || (isRead && read.evidence >= 1 && byline.end <= read.end + 1) ? read : byline;
}

function toList(found: RegExpExecArray | null): NameList | null {
  if (found === null || !/,|\p{Ll} \p{Lu}(?:\.|$| )/u.test(found[1]!)) return null;
  const groups = found[1]!
    .split(separator)
    .map((group) => peopleIn(group.split(',').flatMap((part) => part.trim() || [])));
  if (groups.includes(null)) return null;
  const names = groups.flatMap((people) => people!);
  return { names, end: found[0].length, hasMore: found[2] !== undefined, evidence: 2, isSurnames: false };
}

/** @param parts the text between commas, which separate people as well as a surname from its given names */
function peopleIn(parts: readonly string[]): string[] | null {
  const people: string[] = [];
  for (let at = 0; at < parts.length; at++) {
    const [part, next] = [parts[at]!, parts[at + 1]];
    const compact = initialsLast.exec(part);
    const isInverted =
      compact === null &&
      next !== undefined &&
      (isSurname(part) || !next.includes(' ') || initials.test(next) || / \p{Lu}\.$/u.test(next));
    const words = part.split(' ');
    const [given, family] = isInverted
      ? [parts[++at]!, part]
      : compact === null
        ? [words.slice(0, -1).join(' '), words.at(-1)!]
        : [compact[2]!, compact[1]!];
    if (!isPerson(given, family)) return null;
    people.push(personName(given, family));
  }
  return people;
}

function isPerson(given: string, family: string): boolean {
  if (
    !nameWords.test(given) ||
    !nameWords.test(family) ||
    /\p{L}{2}\. /u.test(`${given} ${family}`.replace(/^(?:Chr|.h|Yu)\./, ''))
  )
    return false;
  if (initials.test(given)) return !family.includes(' ') || !family.split(' ').every(isWord);
  const words = `${given} ${family}`.split(' ');
  if (isGiven(given) || /^\p{Lu}\. /u.test(given)) return words.filter(isWord).length < 2;
  return !words.some(isWord) && !isVenue(`${given} ${family.replace(/^(?:Ma?c|De|Di|L[ae]|Van)(?=\p{Lu})/u, '')}`);
}
