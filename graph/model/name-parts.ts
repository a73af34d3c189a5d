/**
 * Printed author names as CSL names. Sources print "Robbert van Renesse", "Renesse, Robbert van", "M. L. King Jr." or
 * "The PostgreSQL Global Development Group"; reference managers need the parts apart.
 */
import { memoize } from './memoize.ts';
import type { Author } from './paper.ts';

/** A person in parts, or a body of people under one literal name. */
export interface CslName {
  readonly family?: string;
  readonly given?: string;
  readonly 'non-dropping-particle'?: string;
  readonly suffix?: string;
  readonly literal?: string;
}

/** Behind the last name: more people, who are not named. pandoc writes and reads the same. */
export const others: CslName = { literal: 'others' };

const initialsLast = /^([^,.]{1,60}\p{Ll}) ((?:\p{Lu}\.?[ -]?){1,3})$/u;
/** Suffixes, and family names in capitals: "Wei LI". */
const noInitials = /^(?:II|III|IV|[LQ]I|[DFGHLSWXY]U|YE|NG|[A-Z][AEIOU][AEIOUNM]|ZHU|CHO|SHI)$/;
const suffixPattern = /^(?:jr|sr|ii|iii|iv)\.?$/i;
const particles = new Set(
  "van von de der den del della di da do dos das du la le les ten ter te zu zur zum af av 't op".split(' '),
);
// Written with a capital these belong to the family name ("Peter Van Roy", "Amr El Abbadi").
const familyPrefixes = new Set(
  'Van Von De Der Den Del Della Di Da Du La Le El Al Ben Abd Bin Ibn Mac Mc St. San'.split(' '),
);
const bodyPattern =
  /\b(?:group|team|inc|incorporated|limited|corp|corporation|ltd|llc|consortium|foundation|committee|university|institute|laborator(?:y|ies)|labs?|project|association|society|council|organi[sz]ation|agency|department|center|centre|contributors|community|developers|working|company|college|alliance|board|bureau|ministry|forum|network)\b/i;

/** An author from the parts that a source states. They are stored only where the printed name alone would be read otherwise. */
export function toAuthor({ given, family, suffix, literal, 'non-dropping-particle': particle }: CslName): Author {
  const stated = withParticle(particle, family);
  const name = joined(given ?? '', stated, suffix ?? '') || (literal ?? '');
  const guess = guessName(name);
  if (stated === '') return guess?.literal === name ? { name } : { name, isOrganization: true };
  const isPlain = withParticle(guess?.['non-dropping-particle'], guess?.family) === stated && guess?.given === given;
  return isPlain ? { name } : { name, family: stated };
}

/** The parts of each name: as the source stated them, else guessed. Leaves out what is no name, such as "et al.". */
export function toCslNames(authors: readonly Author[]): CslName[] {
  return authors.map(toCslName).filter((name) => name !== null);
}

/** The family name with its particle, or an organization's whole name; as the source stated it, else guessed. */
export function surname(author: Author | string): string {
  const { name, ...stated } = typeof author === 'string' ? { name: author } : author;
  // Catalogues append roles, dates and degrees.
  const bare = name.replace(/\([^()]*\)|\b\d{4}(?:-\d*|\b)|\bPhD\.?$/g, ' ').trim();
  const parts = toCslName({ ...stated, name: bare });
  return parts?.literal ?? withParticle(parts?.['non-dropping-particle'], parts?.family);
}

/**
 * The surname by the rule of the first releases. Neo4j's author keys and the labels that users noted depend on it: do not change
 * its results. To show a name, use `surname`.
 */
export function releasedSurname(name: string): string {
  const plain = name.replace(/\([^)]*\)|\b\d{4}\b|,? et\.? al\.?$/g, ' ').trim();
  if (
    plain.length <= 26 &&
    /^[^,.]+ (?:Team|Group|Nations|Academies|Commission|Council|Consortium|Collaboration)$|^World Bank$/.test(plain)
  )
    return plain;
  const isSuffix = (word: string): boolean => /^(?:jr|sr|ii|iii|iv|phd)\.?$/i.test(word.trim());
  const [beforeComma = '', afterComma] = plain.split(/,\s*/);
  if (afterComma !== undefined && !isSuffix(afterComma)) return beforeComma.trim();
  const words = beforeComma.split(/\s+/).filter((word) => word !== '' && !isSuffix(word));
  const particle = words
    .slice(1, -1)
    .findIndex((word) => /^(?:v[ao]n|de[rnl]?|d[iau]|dal|della|l[ae]|dos|el)$/i.test(word));
  return words.slice(particle < 0 ? -1 : particle + 1).join(' ');
}

function toCslName({ name, family, isOrganization }: Author): CslName | null {
  if (isOrganization === true) return { literal: name };
  const at = family === undefined ? -1 : name.lastIndexOf(family);
  if (family === undefined || at < 0) return guessName(name);
  const parts = splitParticle(family.split(' '));
  return person(
    parts.family,
    name.slice(0, at).trim(),
    parts.particle,
    name.slice(at + family.length).trim() || undefined,
  );
}

/** An editor as one text, given name first. Braces mark a family name or an organization that would be read otherwise. */
export function editorName({ name, family, isOrganization }: Author): string {
  if (isOrganization === true) return `{${name}}`;
  return family === undefined ? name : name.replace(family, '{$&}');
}

export function toEditor(written: string): Author {
  const [name, family] = [written.replace(/[{}]/g, ''), /\{(.*)\}/.exec(written)?.[1]];
  if (family === undefined) return { name };
  return family === name ? { name, isOrganization: true } : { name, family };
}

/** "van Renesse", "d'Alembert". */
export function withParticle(particle = '', family = ''): string {
  return /['’-]$/.test(particle) ? particle + family : joined(particle, family);
}

/** "J. Gray et al." as "J. Gray"; empty for "et al." alone. */
export function withoutOthers(name: string): string {
  return name.replace(/(?:^|[\s,]{1,3})(?:(?:and )?et\.? ?al|and others|^others)\.?,?$/i, '');
}

/** Whether more people follow than the list names. */
export function hasUnnamed(authors: readonly Author[]): boolean {
  const { name = '', andOthers = false } = authors.at(-1) ?? {};
  return andOthers || isUnnamed(name) || withoutOthers(name) !== name;
}

/** Like `parseName`, and reads the forms of databases too: "Berg A.B.", "Okoro BA", "J. Gray et al.", "Wei Wang 0001". */
export function guessName(printed: string): CslName | null {
  const parts = guessed(printed);
  return parts && { ...parts };
}

/** An ingest asks for a name when it reads it, shows it and makes a key of it. */
const guessed = memoize(guessAnew, 50_000);

function guessAnew(printed: string): CslName | null {
  const name = withoutOthers(printed.trim()).replace(/ 0\d{3}$/, '');
  if (!name.includes(',') && / (?:and|of|for) |\bcollaborat(?:ion|ors)\b/i.test(name)) return { literal: name };
  const [, family, initials] = initialsLast.exec(name) ?? [];
  if (family === undefined || isBody(family) || noInitials.test(initials!))
    return withFamilyPrefix(parseName(name), name);
  return parseName(`${family}, ${initials!.replace(/(\p{Lu})\.? ?/gu, '$1. ').replaceAll(' -', '-')}`);
}

/** More words that begin a family name: "Gianni Dal Maso", "Ana Dos Santos". `parseName` must not learn them. */
const prefixLast =
  /^(.+?) ((?:(?:Van|De|Op) )?(?:[Dd]al(?:l[ae])?|[Dd]e(?:i|gli|ll[eo])|Dos|Ten|Ter|Lo|L[ao]s|[Vv]ande[nr]|Abu|Saint))$/;

function withFamilyPrefix(parts: CslName | null, name: string): CslName | null {
  const [, given, prefix] = (name.includes(',') ? null : prefixLast.exec(parts?.given ?? '')) ?? [];
  if (given === undefined || parts?.['non-dropping-particle'] !== undefined) return parts;
  return { ...parts, given, family: `${prefix} ${parts!.family}` };
}

/**
 * The CSL name for one printed name; null for what is no name ("et al.", "others", nothing). The citation keys of migrated
 * libraries follow from these rules: add new ones to `guessName`.
 */
export function parseName(printed: string): CslName | null {
  const name = printed
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^[,;]+|[,;]+$/g, '')
    .trim();
  if (name === '' || isUnnamed(name)) return null;
  if (isBody(name)) return { literal: name };
  const commaParts = name
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
  if (commaParts.length > 3) return { literal: name };
  if (commaParts.length > 1) return fromCommaParts(commaParts, name);
  return fromWords(name.split(' '));
}

/** What stands in a list of names for people who are not named. */
export function isUnnamed(name: string): boolean {
  return /^(?:et\.? al\.?|and others|others|\.{3}|…)$/i.test(name);
}

/** All names of a paper, in order, without what is no name. */
export function parseNames(authors: readonly { readonly name: string }[]): CslName[] {
  return authors.map(({ name }) => parseName(name)).filter((name) => name !== null);
}

/** Whether a word such as "Institute" or "Team" stands in it. */
export function namesBody(name: string): boolean {
  return bodyPattern.test(name);
}

function isBody(name: string): boolean {
  return namesBody(name) || /^the\s/i.test(name) || /[\d&/@]/.test(name) || name.split(' ').length > 6;
}

/** "Family, Given", "Family, Jr., Given", "Family, Given, Jr.", "Given Family, Jr.". */
function fromCommaParts(parts: readonly string[], whole: string): CslName {
  const suffixes = parts.filter((part) => suffixPattern.test(part));
  const rest = parts.filter((part) => !suffixPattern.test(part));
  const suffix = suffixes[0];
  if (suffixes.length > 1 || rest.length > 2 || rest.length === 0) return { literal: whole };
  if (rest.length === 1) return { ...fromWords(rest[0]!.split(' ')), ...(suffix === undefined ? {} : { suffix }) };
  const { particle, family } = splitParticle(rest[0]!.split(' '));
  const { given, trailing } = splitTrailingParticle(rest[1]!.split(' '));
  return person(family, given, joined(trailing, particle), suffix);
}

/** "Robbert van Renesse Jr.": given names first. */
function fromWords(words: readonly string[]): CslName {
  const last = words.at(-1)!;
  const suffix = words.length > 2 && suffixPattern.test(last) ? last : undefined;
  const names = suffix === undefined ? words : words.slice(0, -1);
  if (names.length === 1) return { literal: names[0]! };
  let familyStart = names.length - 1;
  const firstParticle = names.findIndex((word, at) => at > 0 && at < names.length - 1 && particles.has(word));
  if (firstParticle > 0) familyStart = firstParticle;
  while (familyStart > 1 && familyPrefixes.has(names[familyStart - 1]!)) familyStart--;
  const { particle, family } = splitParticle(names.slice(familyStart));
  return person(family, names.slice(0, familyStart).join(' '), particle, suffix);
}

function splitParticle(words: readonly string[]): { particle: string; family: string } {
  let start = 0;
  while (start < words.length - 1 && particles.has(words[start]!)) start++;
  return { particle: words.slice(0, start).join(' '), family: words.slice(start).join(' ') };
}

/** "Renesse, Robbert van": the particle stands after the given names. */
function splitTrailingParticle(words: readonly string[]): { given: string; trailing: string } {
  let end = words.length;
  while (end > 1 && particles.has(words[end - 1]!)) end--;
  return { given: words.slice(0, end).join(' '), trailing: words.slice(end).join(' ') };
}

function joined(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

function person(family: string, given: string, particle: string, suffix: string | undefined): CslName {
  return {
    family,
    ...(given === '' ? {} : { given }),
    ...(particle === '' ? {} : { 'non-dropping-particle': particle }),
    ...(suffix === undefined ? {} : { suffix }),
  };
}
