/** What the commas and braces of a BibTeX entry say about names. */
import { isTitleCase } from '../../../graph/names/proper-names.ts';
import type { CslLike } from '../csl/citation-js.ts';

/** Lists without commas and groups of words state no parts ("Amr El Abbadi", "Okoro BA"), so their names stay in one piece. */
export function unstatedNames(parsed: CslLike, fields: ReadonlyMap<string, string>): CslLike {
  const parts = ['given', 'dropping-particle', 'non-dropping-particle', 'family'];
  const whole = (name: CslLike) =>
    name.given === undefined ? name : parts.flatMap((part) => name[part] ?? []).join(' ');
  const lists = ['author', 'editor'].flatMap((field) => {
    const names = parsed[field];
    const plain = (fields.get(field) ?? '').replace(/\{\\[^{}]*\}|\{\w\}/g, '');
    return Array.isArray(names) && !/,|\{[^{}]*\s/.test(plain) ? [[field, names.map(whole)]] : [];
  });
  return Object.fromEntries(lists);
}

/** Braced words of a title in title case. Braces around every capitalized word, as Zotero writes them, say nothing. */
export function bracedNames(title: string): string[] {
  const braced = /(?<!\\[a-zA-Z]+)\{\p{Lu}[^{}\\]*\}\p{Ll}*/gu;
  const bare = (text: string) => text.replace(/[{}]/g, '');
  const words = bare((title.match(braced) ?? []).join(' ')).match(/(?<!\p{L})\p{Lu}\p{Ll}+(?!\p{L})/gu);
  const isSelective = words !== null && / \p{Lu}/u.test(title.replace(braced, '')) && isTitleCase(bare(title));
  return isSelective ? [...new Set(words)] : [];
}
