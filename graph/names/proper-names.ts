/** Tells names from ordinary words in titles, so that only names keep their capitals when a style prints sentence case. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { memoize } from '../model/memoize.ts';

const smallWords = new Set(
  `a an the and but or nor for so yet as at by in of off on per to up via vs with within without from into onto over under about
   across after against among around before between beyond during through toward towards upon using versus than that is are its
   be not de la le van von der`.split(/\s+/),
);

/** Names that the word list has as ordinary words too. */
const names = new Set(
  `achilles amazon android apache arctic antarctic azure berlin bloom boston brazil byzantine canada chile china chinese danish delos docker drosophila dutch earth
   english euclidean facebook french gaussian german google greek hamming holland internet japan java linux mars monte newton omega
   pacific pascal python roman salmonella shanghai swiss texas turkey twitter venus wales yahoo`.split(/\s+/),
);

/** Ordinary words that the word list lacks. */
const technicalWords = new Set(
  'backend backends exascale frontend mempool middleware multicore performant petascale runtime stateful terascale'.split(
    ' ',
  ),
);

/** Whether the title capitalizes ordinary words, so that a capital says nothing. */
export function isTitleCase(title: string): boolean {
  const words = (title.match(/(?<![:.?!—]) \p{L}\p{Ll}+(?![\p{L}\d])/gu) ?? []).map((word) => word.slice(1));
  const telling = words.filter((word) => !smallWords.has(word));
  const lower = telling.filter((word) => /^\p{Ll}/u.test(word)).length;
  return lower === 0 || 3 * lower <= telling.length - lower;
}

/** The capitalized words of a text in sentence case, except those that begin a sentence. */
export function capitalizedWords(text: string): string[] {
  return text.match(/(?<=[\p{Ll},] )\p{Lu}\p{Ll}+(?!\p{L})/gu) ?? [];
}

/** Whether it is an English word, or made of them ("Geoscale", "Linearizability"), and not mostly a name. */
export const isOrdinaryWord = memoize((word): boolean => {
  const lower = word.toLowerCase();
  if (names.has(lower)) return false;
  if (smallWords.has(lower) || technicalWords.has(lower) || isListed(lower)) return true;
  if (
    /^[a-z]{3,}(?:[ai]bility|[ai]ble|i[sz](?:ation|ed|ing)|less|ness|omics?|ically|ases?|ated|tions?|ative)$/.test(
      lower,
    )
  )
    return true;
  const stem = lower.replace(
    /^(?:anti|auto|bio|co|data|geo|hyper|inter|intra|meta|micro|multi|nano|neuro|non|post|pre|re|semi|sub|un)/,
    '',
  );
  if (stem === '' || (stem.length > 3 && isListed(stem))) return true;
  // Shorter compounds, and those with these endings, are often names: "Hopfield", "Greenland".
  if (lower.length < 9 || lower.length > 30 || /(?:lands?|field|ford|berg|burg|stein|bridge|wood|stone)$/.test(lower))
    return false;
  return [...lower].some(
    (_, at) => at > 3 && at < lower.length - 3 && isListed(lower.slice(0, at)) && isListed(lower.slice(at)),
  );
});

let wordList: string | undefined;

/** Binary search in the text of the sorted list: a set of its 275,000 words would take 20 MB. */
export function isListed(word: string): boolean {
  wordList ??= `\n${readFileSync(createRequire(import.meta.url)('word-list').default, 'latin1')}\n`;
  for (let low = 0, high = wordList.length - 1; low < high; ) {
    const start = wordList.lastIndexOf('\n', (low + high) >> 1);
    const end = wordList.indexOf('\n', start + 1);
    const found = wordList.slice(start + 1, end);
    if (found === word) return true;
    if (found < word) low = end;
    else high = start;
  }
  return false;
}
