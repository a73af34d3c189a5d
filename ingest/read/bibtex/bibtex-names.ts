/** What the commas and braces of a BibTeX entry say about names. */

import { isTitleCase } from '../../../graph/names/proper-names.ts';
import type { CslLike } from '../csl/citation-js.ts';
import { splitPeople } from '../entry/people.ts';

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

/** Names as citation-js takes them: "and" between all of them, and no comma or "and" without a name. */
export function tidyNames(value: string): string {
  const names = value
    .replace(/\s+/g, ' ')
    .replace(/(?:^|\s)and(?=\s+and\s)/gi, '')
    .replace(/^\s*(?:and\s+)+|(?:\s+and)+\s*$/gi, '')
    .replace(/,\s*(?=\band\s(?![^{}]{0,100}\})|$)/gi, ' ')
    .trim();
  // biblatex's "family=Berg, given=Anna" has commas of its own.
  if (names.includes('=') || names.length > maxLength || !/[;&、，；,]/.test(names)) return names;
  // Groups in braces and commands are hidden as letters, so that nothing in them separates.
  const hidden: string[] = [];
  const hide = (latex: string) => `ǂ${String.fromCharCode(0x1400 + hidden.push(latex))}`;
  const show = (text: string): string =>
    text.replace(/ǂ(.)/g, (_, at: string) => show(hidden[at.charCodeAt(0) - 0x1401]!));
  let text = names.replace(/ \\& /g, ' & ').replace(/ǂ|\\[^a-zA-Z]/g, hide);
  for (let depth = 0; depth < maxDepth; depth++) text = text.replace(/\{[^{}]*\}/g, hide);
  const people = text.split(/ +and +/).flatMap((part) => splitPeople(part, 'one'));
  return hidden.length > maxGroups ? names : show(people.join(' and ')).replaceAll(' & ', ' \\& ');
}

/** Longer lists are written by programs, which separate names properly. */
const maxLength = 3000;
const maxDepth = 4;
/** Canadian syllabics, which stand for the groups, have so many letters. */
const maxGroups = 600;
