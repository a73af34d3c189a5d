/** Names as databases and spreadsheets write them: "Berg AB", "BERG, AB", "Berg, Anna (5652)", several in one cell. */
import { type CslName, guessName, isUnnamed, others, withoutOthers } from '../../../graph/names/name-parts.ts';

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
  const text = cell
    .normalize('NFC')
    .replace(/\s+/g, ' ')
    .replace(/ ?\((?:\d+|[^\s()@]+@[^\s()]+)\)/g, '');
  const names = (/[;|；]/.test(text) ? text.split(/[;|；]/) : text.split(/,? (?:and|&) |[、，]/).flatMap(splitAtCommas))
    .map((name) => name.trim().replace(/^(?:and|&) /, ''))
    .filter((name) => name !== '');
  const people = names.flatMap((name) => readPerson(name) ?? []);
  const last = names.at(-1) ?? '';
  return people.length > 0 && (isUnnamed(last) || withoutOthers(last) !== last) ? [...people, others] : people;
}

/** A comma separates people, or a surname from its given names. */
function splitAtCommas(text: string): string[] {
  const parts = text.split(',').flatMap((part) => part.trim() || []);
  // Springer's tables have nothing between the names: "Anna BergEva Holm".
  if (parts.length === 1) return text.split(/(?<= \S{1,30}\p{Ll}{2})(?<!Mac|Van)(?=\p{Lu}\S* )/u);
  const isOneInverted = parts.length === 2 && !parts.some(isUnnamed) && !initialsLast.test(parts[0]!);
  if (isOneInverted && parts.some((part) => surnameAlone.test(part))) return [text];
  const names: string[] = [];
  for (const part of parts) {
    const isRest = names.length > 0 && (onlyInitials.test(part) || suffix.test(part));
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
  const guess = guessName(written);
  if (family === undefined || (guess?.literal !== undefined && comma === ' ') || suffix.test(letters!)) return guess;
  const given = letters!.replace(/(\p{Lu})\.? ?/gu, '$1. ').replaceAll(' -', '-');
  return { family: withoutCapitals(family), given: given.trim(), ...(junior && { suffix: junior }) };
}

/** "GARCIA-MOLINA" as "Garcia-Molina": older records are all capitals. */
export function withoutCapitals(name: string): string {
  return /\p{Ll}/u.test(name) ? name : name.replace(/(?<=\p{L})\p{L}+/gu, (rest) => rest.toLowerCase());
}
