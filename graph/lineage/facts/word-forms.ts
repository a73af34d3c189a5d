/** Finds a phrase in titles whatever its form: "treemaps" in "Tree-maps", "edge bundling" in "Edge Bundles". */
import { distinctWords, type WordIndex } from './title-words.ts';

const minPartLength = 3;
/** Longer texts are titles or sentences, and longer words no compounds. */
const max = { words: 6, letters: 40 } as const;

/** Returns the papers whose titles have the words of the text next to each other, ascending. */
export function papersWithPhrase(index: WordIndex, text: string): number[] {
  const words = distinctWords(text);
  if (words.length === 0 || words.length > max.words || words.some(({ length }) => length > max.letters)) return [];
  const found = spacings(words).flatMap((spaced) =>
    papersWithRun(
      index,
      spaced.map((word) => formsOf(index, word)),
    ),
  );
  return [...new Set(found)].sort((a, b) => a - b);
}

/** Lists the words as typed, with two neighbours joined, and with one word split. */
function spacings(words: readonly string[]): (readonly string[])[] {
  const all = [words];
  words.forEach((word, at) => {
    if (at > 0) all.push(words.toSpliced(at - 1, 2, words[at - 1] + word));
    for (let cut = minPartLength; cut <= word.length - minPartLength; cut++) {
      all.push(words.toSpliced(at, 1, word.slice(0, cut), word.slice(cut)));
    }
  });
  return all;
}

/** Returns the numbers of a word's verb forms, in British and American spelling. The index has no plurals. */
function formsOf({ words }: WordIndex, word: string): number[] {
  const root = word.replace(/(?<=^\p{L}{4,})(?:ing|ed|e)$/u, '');
  const roots = [
    root,
    root.replace(/([glmnprt])\1$/, '$1'),
    root.replace(/(?<=\p{L}{3}[iy])[sz](?=(?:ation)?$)/u, (letter) => (letter === 's' ? 'z' : 's')),
    root.replace(/(?<=\p{L}{3})ou?r(?=(?:al)?$)/u, (ending) => (ending === 'or' ? 'our' : 'or')),
  ];
  const forms = roots.flatMap((each) => [
    ...['ing', 'ed'].flatMap((ending) => [each + ending, each + each.at(-1) + ending]),
    // Only -ing and -ed hide a final e: "plane" is no form of "plan".
    ...(word.endsWith('e') ? [] : [each]),
    ...(root === word ? [] : [`${each}e`]),
  ]);
  return [...new Set([word, ...forms])].flatMap((form) => words.numberOf(form) ?? []);
}

/** @param run the word numbers allowed at each position */
function papersWithRun({ papersOf, ofTitle }: WordIndex, run: readonly (readonly number[])[]): number[] {
  const papersWith = (word: number) => papersOf.targets.subarray(papersOf.offsets[word]!, papersOf.offsets[word + 1]!);
  const count = (forms: readonly number[]) => forms.reduce((sum, word) => sum + papersWith(word).length, 0);
  const rarest = run.reduce((best, forms) => (count(forms) < count(best) ? forms : best));
  const hasRun = (paper: number): boolean => {
    for (let start = ofTitle.offsets[paper]!; start + run.length <= ofTitle.offsets[paper + 1]!; start++) {
      if (run.every((forms, at) => forms.includes(ofTitle.targets[start + at]!))) return true;
    }
    return false;
  };
  return rarest.flatMap((word) => [...papersWith(word).filter(hasRun)]);
}
