/** Old references of Web of Science cut the first author's surname after 8 or 15 letters. */
import { fold } from '../model/folding.ts';
import { surname } from '../model/name-parts.ts';
import type { Author } from '../model/paper.ts';

/** Whether the first list has one author, whose surname is the start of the second list's first. */
export function isCutFrom(short: readonly Author[], long: readonly Author[]): boolean {
  if (short.length !== 1 || short === long) return false;
  const [cut = '', whole = ''] = [short[0], long[0]].map((author) => author && surname(author));
  if ((cut.length !== 8 && cut.length !== 15) || whole.length <= cut.length) return false;
  return fold(whole).replaceAll(' ', '').startsWith(fold(cut));
}
