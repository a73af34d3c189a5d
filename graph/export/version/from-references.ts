/** What the references to a work agree on. */
import type { PrintedReference } from '../../engine/library-view.ts';
import { fold } from '../../model/folding.ts';
import { groupBy, tally } from '../../model/group-by.ts';
import { memoize } from '../../model/memoize.ts';
import { hasUnnamed, surname } from '../../model/name-parts.ts';
import type { Author } from '../../model/paper.ts';
import { capitalizedWords, isOrdinaryWord, isTitleCase } from '../../names/proper-names.ts';
import { isSameVenue } from '../../names/venue-names.ts';
import { publishedTypes } from './choose-record.ts';
import { type Imprint, readImprint } from './imprint.ts';

export interface ReadReference extends PrintedReference {
  readonly imprint: Imprint;
}

export function readReference(reference: PrintedReference): ReadReference {
  const { raw, title, venue, print } = reference;
  // Databases give the parts of a reference. Their page is often the first one only.
  if (print?.volume !== undefined && venue !== null)
    return { ...reference, imprint: { type: 'article-journal', venue, ...print } };
  const whole = title !== null && raw.includes(title) ? title : (title?.slice(-15) ?? '');
  const at = whole === '' ? -1 : raw.indexOf(whole);
  const fromVenue = venue !== null && raw.includes(venue) ? raw.slice(raw.indexOf(venue)) : (venue ?? '');
  const imprint = readImprint(at < 0 ? fromVenue || (/https?:.*/.exec(raw)?.[0] ?? '') : raw.slice(at + whole.length));
  return { ...reference, imprint };
}

/** The value that more than half of those have who have one. */
export function agreed<T>(values: readonly (T | undefined)[]): T | undefined {
  const given = values.filter((value) => value !== undefined);
  if (given.length < 2) return given[0];
  return [...tally(given)].find(([, count]) => 2 * count > given.length)?.[0];
}

export function mostCommon(values: readonly string[]): string | undefined {
  return best([...tally(values.toSorted())], ([, count]) => [count])?.[0];
}

/** The imprint that most references share, a published one if there is any. */
export function usualImprint(references: readonly ReadReference[]): Imprint | undefined {
  const imprints = references
    .map(({ imprint }) => imprint)
    .filter(({ venue, issue }) => venue !== '' || issue !== undefined);
  if (imprints.length < 2) return imprints[0];
  const venues = [...groupBy(imprints, ({ venue }) => venue)];
  const count = (test: (other: string) => boolean) =>
    venues.reduce((sum, [venue, all]) => sum + (test(venue) ? all.length : 0), 0);
  return best(
    venues.map(([, all]) => all.find(({ type }) => type !== 'document') ?? all[0]!),
    ({ type, venue }) => [
      Number(publishedTypes.has(type)),
      count((other) => isSameVenue(other, venue)),
      Number(type !== 'document'),
      count((other) => other === venue),
      venue.length,
    ],
  );
}

const familyOf = memoize((name) => fold(surname(name)));

/** The list of surnames that most references print in full, with the fullest given names. */
export function usualAuthors(references: readonly PrintedReference[]): readonly Author[] | undefined {
  const lists = references.map(({ authors, raw }) =>
    authors.length > 0 && !hasUnnamed(authors) && /\bet\.? al\b/i.test(raw)
      ? [...authors, { name: 'others' }]
      : authors,
  );
  if (lists.length === 1) return lists[0];
  const groups = groupBy(lists, (authors) => authors.map(({ name }) => familyOf(name)).join());
  const usual = best([...groups.values()], (same) => [
    Math.sign(same[0]!.length),
    Number(!hasUnnamed(same[0]!)),
    same.length,
    same[0]!.length,
  ]);
  return best(usual ?? [], (authors) => [authors.flatMap(({ name }) => name.match(/\p{Ll}/gu) ?? []).length]);
}

/** Words that keep their capital where others print the title in sentence case, or wherever the abstract has them. */
export function namesInTitle(title: string, others: readonly string[], abstract: string | null): string[] {
  if ((abstract === null && others.every((other) => other === title)) || !isTitleCase(title)) return [];
  const sentences = others.filter((other) => !isTitleCase(other));
  const isLone = (word: string) => sentences.some((other) => capitalizedWords(other).join() === word);
  // Many authors forget their braces, so a third of them is enough. A single one may have put too many.
  const printed = [...tally(sentences.flatMap(capitalizedWords))].flatMap(([word, count]) =>
    3 * count >= sentences.length && (count > 1 || isLone(word)) ? [word] : [],
  );
  // An abstract capitalizes the words that it abbreviates.
  const prose = abstract?.replace(/(?:\p{Lu}[\p{L}-]+ ){1,8}\(/gu, '') ?? '';
  const described = capitalizedWords(prose).filter((word) => !prose.includes(word.toLowerCase()));
  return [...printed, ...described].filter((word) => title.includes(word));
}

/** Restores acronyms that a style has put into lower case ("Cfs", "i/o"), where other spellings of the title have them. */
export function withAcronyms(title: string, others: readonly string[]): string {
  const mixed = others.filter((other) => other !== title && (/\p{Ll}/u.test(other) || !other.includes(' ')));
  const acronyms = ['I/O', ...mixed.flatMap((other) => other.match(/\b[A-Za-z]+[A-Z]\w*/g) ?? [])];
  if (acronyms.length === 1 && !title.includes('i/o')) return title;
  return title.replace(/\b(?:i\/o|[A-Za-z][a-z\d]+)\b/g, (word) => {
    const acronym = acronyms.find((one) => one.length === word.length && one.toLowerCase() === word.toLowerCase());
    return acronym === undefined || isOrdinaryWord(word) ? word : acronym;
  });
}

/** A style has lowered every word without a vowel: "dbms", "tcp". For titles that only references give. */
export function withVowellessAcronyms(title: string): string {
  return title.replace(/(?<![\p{L}\d./'’])[b-df-hj-np-tv-xz]{3,5}(?![\p{L}\d/]|[.:]\S)/gu, (word) =>
    isOrdinaryWord(word) ? word : word.toUpperCase(),
  );
}

/** The first of the items with the highest merits, which are compared in order. */
function best<T>(items: readonly T[], meritsOf: (item: T) => readonly number[]): T | undefined {
  if (items.length < 2) return items[0];
  const rated = items.map((item) => ({ item, merits: meritsOf(item) }));
  return rated.sort((a, b) => b.merits.map((merit, at) => merit - a.merits[at]!).find(Boolean) ?? 0)[0]!.item;
}
