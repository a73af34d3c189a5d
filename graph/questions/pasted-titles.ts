/** Finds a long title that was pasted into a question. It may have sentences of its own, and ask something itself. */
import { fold } from '../model/folding.ts';
import type { Names } from './names.ts';

/** The tagger finds shorter titles, which may also be topics. */
const minWords = 5;
/** Titles are searched for by so many words in a row. */
const searched = 3;
const maxSearches = 4;

/** Returns the text with quotes around the longest whole title in it. */
export async function withTitleQuoted(text: string, names: Names): Promise<string> {
  const typed = text.split(/[ \t]+/);
  if (typed.length <= minWords) return text;
  const folded = typed.map(fold);
  // Search for the words most likely to lie inside a pasted title: the middle ones, and those before a "?", "." or ":".
  const ends = typed.flatMap((word, at) =>
    at >= searched && at < typed.length - 1 && /[?.:]$/.test(word) ? at + 1 : [],
  );
  const runs = [(typed.length + searched + 1) >> 1, ...ends]
    .slice(0, maxSearches)
    .map((end) => folded.slice(end - searched, end));
  const found = await Promise.all(runs.map((run) => names.titles?.(run.join(' ')) ?? []));
  const titles = found
    .flat()
    .map(fold)
    .filter((title) => title.split(' ').length >= minWords);
  for (const title of titles.sort((a, b) => b.length - a.length)) {
    for (let start = 0; start < typed.length; start++) {
      if (folded[start] === '' || !title.startsWith(`${folded[start]} `)) continue;
      const end = endOf(title, folded, start);
      if (end === undefined) continue;
      const [before, own, after] = [typed.slice(0, start), typed.slice(start, end), typed.slice(end)].map((part) =>
        part.join(' '),
      );
      if (/^\W*["“„«]/.test(own!) || (before!.match(/["“”]/g) ?? []).length % 2 === 1) return text;
      // Keep the title's final punctuation outside the quotes, unless the sentence goes on after it.
      const [, name, mark] = /^(.*?)([?.!,;]*)$/s.exec(own!.replace(/["“”„«»]/g, ''))!;
      return `${before} "${name}"${after!.match(/^\p{Ll}/u) && mark !== ',' ? '' : mark} ${after}`.trim();
    }
  }
  return text;
}

function endOf(title: string, folded: readonly string[], start: number): number | undefined {
  let rest = `${title} `;
  for (let at = start; at < folded.length; at++) {
    if (folded[at] === '') continue;
    if (!rest.startsWith(`${folded[at]} `)) return undefined;
    rest = rest.slice(folded[at]!.length + 1);
    if (rest === '') return at + 1;
  }
  return undefined;
}
