/** English names of months, for readers and exports. */

const names = 'January February March April May June July August September October November December'.split(' ');

/** "jan" to "dec", as BibTeX writes them. */
export const months: readonly string[] = names.map((name) => name.slice(0, 3).toLowerCase());

/** All usual spellings, capitalized: "Sep", "Sept" and "September". */
export const monthSpellings: readonly string[] = [
  ...new Set([...names, 'Sept', ...names.map((name) => name.slice(0, 3))]),
];

/** The source of a regular expression for a month's first three letters, capitalized. */
export const monthStart = `(?:${names.map((name) => name.slice(0, 3)).join('|')})`;

/** The source of a regular expression for any of `monthSpellings` as the end of a word, with its period if it has one. */
export const monthWord = String.raw`(?:${monthSpellings.join('|')})\b\.?`;
