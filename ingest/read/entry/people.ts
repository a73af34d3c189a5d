/** Names as databases and spreadsheets write them: "Berg AB", "BERG, AB", "Berg, Anna (5652)", several in one cell. */

import { type CslName, guessName, isUnnamed, others, withoutOthers } from '../../../graph/model/name-parts.ts';
import { withoutMarkup } from '../../titles.ts';
import { isGiven } from '../citation/name-forms.ts';

const initials = String.raw`(?:\p{Lu}\.?[ -]{0,2}){1,5}`;
const onlyInitials = new RegExp(`^${initials}$`, 'u');
/** "de la Cruz MA", "Berg, A.B.", "Holm JR Jr". Four capitals in a row are the most that count as initials. */
const initialsLast =
  /^([^,.]*\p{L}{2})(,? |,)(\p{Lu}{1,4}\.?|(?:\p{Lu}(?:\.[ -]{0,2}|[ -]|$)){1,5})(?:,? (Jr|Sr|III?)\.?)?$/u;
const suffix = /^(?:Jr|Sr|II|III)\.?$/;
const surnameAlone = /^(?:(?:van|von|de[nrl]?|da|dos|di|du|l[ae]|te[nr]|el|al) )*\S+$/i;
const maxNameLength = 300;

/** The people of a cell, with `others` at the end if the list is cut short. */
export function readPeople(cell = ''): CslName[] {
  const text = cell.includes('</') ? withoutMarkup(cell) : cell;
  const names = splitPeople(text.replace(/ ?\((?:\d+|[^\s()@]+@[^\s()]+)\)/g, ''), 'several');
  const people = names.flatMap((name) => readPerson(name) ?? []);
  const last = names.at(-1) ?? '';
  return people.length > 0 && (isUnnamed(last) || withoutOthers(last) !== last) ? [...people, others] : people;
}

/**
 * The names in one field, as they are written.
 * @param expected `one` where the format has a field for each person: a text is then split only if all parts are people
 */
export function splitPeople(field: string, expected: 'one' | 'several'): string[] {
  const text = withSemicolons(field.normalize('NFC').trim()).replace(/\s+/g, ' ');
  const pieces = text.split(/(?<!&#?\w{1,8})[;|；]/).map((piece) => piece.trim().replace(/^(?:and|&) /, ''));
  const names = pieces.length === 1 && expected === 'several' ? splitList(text) : pieces.flatMap(splitIfPeople);
  return names.filter((name) => name !== '');
}

/** A list as Python, R or JSON prints it, or a name on each line. */
function withSemicolons(text: string): string {
  if (/^(?:\[|c\()\s*['"].*['"]\s*[\])]$/s.test(text))
    return [...text.matchAll(/(['"])((?:\\.|(?!\1).)*)\1/gs)]
      .map(([, , name]) => `${name!.replaceAll('\\', '')};`)
      .join('');
  const lines = text.split(/[,;]?[ \t]*\n\s*/);
  const isOneName = (line: string) => splitList(line).length === 1 && isPerson(line) && !/[;|]|^and | and$/.test(line);
  return lines.length > 1 && lines.every(isOneName) ? `${lines.join(';')};` : text;
}

function splitList(text: string): string[] {
  return text
    .split(/,? (?:and|&) |[、，]|(?<=\p{Script=Han}{2}),(?= ?\p{Script=Han}{2})/u)
    .flatMap(splitAtCommas)
    .map((name) => name.trim());
}

function splitIfPeople(text: string): string[] {
  if (!/[,&、，]| and /.test(text) || text.endsWith(',')) return [text];
  const names = text.split(/,? (?:and|&) /).flatMap((part) => (isInverted(part) ? part : splitList(part)));
  return names.length > 1 && names.every((name) => isPerson(name) || isUnnamed(name)) ? names : [text];
}

/** "García Molina, Ana María" and "van Berg, Jr., John Paul" are one person; "Anna Berg, Eva Holm" are two. */
function isInverted(text: string): boolean {
  const [first = '', second = '', ...more] = text.split(/ ?, ?/);
  if (more.length > 0) return more.length === 1 && suffix.test(second);
  if (second === '' || /\p{Script=Han}{2}/u.test(first) || (initialsLast.test(first) && !suffix.test(second)))
    return false;
  const last = second.split(' ').at(-1)!;
  const opensWithGiven = first.includes(' ') && (isGiven(first) || /^\p{Lu}\./u.test(first));
  return !(opensWithGiven && second.includes(' ') && !isGiven(last) && !onlyInitials.test(last));
}

function isPerson(name: string): boolean {
  return /^\p{Script=Han}{2,4}$/u.test(name) || guessName(name)?.given !== undefined;
}

/** A comma separates people, or a surname from its given names. */
function splitAtCommas(text: string): string[] {
  const parts = text.split(',').flatMap((part) => part.trim() || []);
  // Springer's tables have nothing between the names: "Anna BergEva Holm".
  if (parts.length === 1) return text.split(/(?<= \S{1,30}\p{Ll}{2})(?<!Mac|Van)(?=\p{Lu}\S* )/u);
  const isOneInverted = parts.length === 2 && !parts.some(isUnnamed) && !initialsLast.test(parts[0]!);
  if (isOneInverted && parts.some((part) => surnameAlone.test(part))) return [text];
  // "Berg, Anna, Holm, Eva": surnames and given names take turns.
  const arePairs =
    parts.length % 2 === 0 &&
    parts.every((part, at) => (at % 2 === 0 ? surnameAlone.test(part) : isGiven(part) || onlyInitials.test(part)));
  const names: string[] = [];
  for (const [at, part] of parts.entries()) {
    const isRest = names.length > 0 && (onlyInitials.test(part) || suffix.test(part) || (arePairs && at % 2 === 1));
    names.push(isRest ? `${names.pop()}, ${part}` : part);
  }
  return names;
}

/** @returns null for what names nobody, such as "[Anonymous]" */
export function readPerson(written: string): CslName | null {
  if (/^\[.*\]$/.test(written)) return null;
  // EndNote marks an organization with a comma behind it, Web of Science with a star before it.
  if (/^\*|,$/.test(written) || written.length > maxNameLength) return { literal: written.replace(/^\*|,$/, '') };
  const [, family, comma, letters, junior] = initialsLast.exec(withoutOthers(written)) ?? [];
  if (family === undefined || suffix.test(letters!) || (comma === ' ' && guessName(written)?.literal !== undefined))
    return inUsualCase(guessName(written), written);
  // Tables in capitals have short given names too: "LUND, ERIK".
  if (comma !== ' ' && !/\p{Ll}/u.test(written) && isShortName(letters!))
    return { family: withoutCapitals(family), given: withoutCapitals(letters!) };
  const given = letters!.replace(/(\p{Lu})\.? ?/gu, '$1. ').replaceAll(' -', '-');
  return { family: withoutCapitals(family), given: given.trim(), ...(junior && { suffix: junior }) };
}

function inUsualCase(name: CslName | null, written: string): CslName | null {
  if (name?.family === undefined || name.given === undefined || !/^\P{Ll}+,\P{Ll}+$/u.test(written)) return name;
  return { ...name, family: withoutCapitals(name.family), given: withoutCapitals(name.given) };
}

function isShortName(letters: string): boolean {
  const isSyllable = /^(?:[CSZ]H|[B-DF-HJ-NP-TW-Z])(?:[AEIOU]{2,3}N?|[AEIOU]NG?)$/.test(letters);
  return (
    /^\p{Lu}{3,4}$/u.test(letters) &&
    (isGiven(letters) || isSyllable || (letters.length === 4 && /[AEIOUY]/.test(letters)))
  );
}

/** "GARCIA-MOLINA" as "Garcia-Molina": older records are all capitals. */
export function withoutCapitals(name: string): string {
  return /\p{Ll}/u.test(name) ? name : name.replace(/(?<=\p{L})\p{L}+/gu, (rest) => rest.toLowerCase());
}
