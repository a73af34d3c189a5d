/** Removes the syntax of note-taking programs (Obsidian, Logseq, Pandoc) and invisible characters from a text. */
import { withoutInvisible } from '../entry/invisible.ts';

/** "[[target#heading|shown text]]"; with "!" before it, an embedded file. */
const wikiLink = /(!?)\[\[([^[\]|#]{0,300})(?:#[^[\]|]{0,300})?(?:\|([^[\]]{1,500}))?\]\](?!\()/g;
const marks = new RegExp(
  [
    // A comment, a callout, a task state.
    /%%.{0,500}?%%|^\s*\[![\w-]+\][+-]?|^\s*\[[ xX/?!>*-]\](?= )/,
    // An inline field, a citation key, a footnote.
    /[[(][p{L} _-]{1,30}::[^[\]()]{0,100}[\])]|\[@[\w:.-]+\]|\[\^[\w-]+\]/,
    // The dates of a task, a block id, tags. "C#" and "#P-complete problems" are no tags.
    /[📅⏳🛫✅➕]\uFE0F? ?\d{4}-\d\d-\d\d|(?<=\s)\^[a-z\d-]{3,}\s*$/u,
    /(?<=^|\s)#\p{Ll}[\p{L}\d/_-]*(?=\s*$|\s+[#^[(📅⏳🛫✅➕%])|(?<=^\s*)#\p{Ll}[\p{L}\d/_-]*(?=\s)/u,
    // Highlighting.
    /(?<=^|[\s(“"])==(?=\S|$)|(?<=\S|^)==(?=$|[\s.,;:)”"])/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

export function withoutNoteSyntax(written: string): string {
  const text = withoutInvisible(written);
  if (!/[[%#^=]|::|\d-\d\d-/.test(text)) return text;
  return text.replace(wikiLink, shownText).replace(marks, '');
}

/** A note that is named after a citation key shows no title. */
function shownText(_: string, embedded: string, target: string, alias: string | undefined): string {
  const name = target.replace(/^(?:[^\s/]+\/)+(?=.* )|\.(?:md|pdf)$/g, '');
  return embedded === '' ? (alias ?? (name.startsWith('@') ? '' : name)) : '';
}
