/** What the references to a work agree on. */
import type { PrintedReference } from '../../engine/library-view.ts';
import { fold } from '../../model/folding.ts';
import { groupBy } from '../../model/group-by.ts';
import type { Author } from '../../model/paper.ts';
import { surname } from '../../model/paper-label.ts';
import { hasUnnamed } from '../../names/name-parts.ts';
import { capitalizedWords, isTitleCase } from '../../names/proper-names.ts';
import { isSameVenue } from '../../names/venue-names.ts';
import { publishedTypes } from './choose-record.ts';
import { type Imprint, readImprint } from './imprint.ts';

export interface ReadReference extends PrintedReference {
  readonly imprint: Imprint;
}

export function readReference(reference: PrintedReference): ReadReference {
  const { raw, title, venue } = reference;
  const whole = title !== null && raw.includes(title) ? title : (title?.slice(-15) ?? '');
  const at = whole === '' ? -1 : raw.indexOf(whole);
  const fromVenue = venue !== null && raw.includes(venue) ? raw.slice(raw.indexOf(venue)) : (venue ?? '');
  return { ...reference, imprint: readImprint(at < 0 ? fromVenue : raw.slice(at + whole.length)) };
}

/** The value that more than half of those have who have one. */
export function agreed<T>(values: readonly (T | undefined)[]): T | undefined {
  const given = values.filter((value) => value !== undefined);
  return [...groupBy(given, (value) => value)].find(([, same]) => 2 * same.length > given.length)?.[0];
}

/** The imprint that most references share, a published one if there is any. */
export function usualImprint(references: readonly ReadReference[]): Imprint | undefined {
  const imprints = references
    .map(({ imprint }) => imprint)
    .filter(({ venue, issue }) => venue !== '' || issue !== undefined);
  const count = (test: (other: Imprint) => boolean) => imprints.filter(test).length;
  return best(imprints, ({ type, venue }) => [
    Number(publishedTypes.has(type)),
    count((other) => isSameVenue(other.venue, venue)),
    Number(type !== 'document'),
    count((other) => other.venue === venue),
    venue.length,
  ]);
}

/** The list of surnames that most references print in full, with the fullest given names. */
export function usualAuthors(references: readonly PrintedReference[]): readonly Author[] | undefined {
  const lists = references.map(({ authors, raw }) =>
    authors.length > 0 && !hasUnnamed(authors) && /\bet\.? al\b/i.test(raw)
      ? [...authors, { name: 'others' }]
      : authors,
  );
  if (lists.length === 1) return lists[0];
  const groups = groupBy(lists, (authors) => authors.map(({ name }) => fold(surname(name))).join());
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
  if (!isTitleCase(title)) return [];
  const sentences = others.filter((other) => !isTitleCase(other));
  // Many authors forget their braces, so a third of them is enough.
  const printed = [...groupBy(sentences.flatMap(capitalizedWords), (word) => word)].flatMap(([word, all]) =>
    3 * all.length >= sentences.length ? [word] : [],
  );
  // An abstract capitalizes the words that it abbreviates.
  const prose = abstract?.replace(/(?:\p{Lu}[\p{L}-]+ ){1,8}\(/gu, '') ?? '';
  const described = capitalizedWords(prose).filter((word) => !prose.includes(word.toLowerCase()));
  return [...printed, ...described].filter((word) => title.includes(word));
}

/** The first of the items with the highest merits, which are compared in order. */
function best<T>(items: readonly T[], meritsOf: (item: T) => readonly number[]): T | undefined {
  if (items.length < 2) return items[0];
  const rated = items.map((item) => ({ item, merits: meritsOf(item) }));
  return rated.sort((a, b) => b.merits.map((merit, at) => merit - a.merits[at]!).find(Boolean) ?? 0)[0]!.item;
}
