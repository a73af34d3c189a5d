/** Finds the names that stand among the words of a sentence. */
import { isNeutral } from './cues.ts';
import type { Lookup, Meaning } from './names.ts';
import { isKnownWord, nameOf, type Word } from './sentence.ts';

const longestName = 6;

export interface Spotted {
  readonly names: readonly { readonly text: string; readonly meaning: Meaning }[];
  /** The words before, between and after them. */
  readonly runs: readonly (readonly Word[])[];
}

/** Takes the longest names, from left to right. */
export async function spotNames(words: readonly Word[], lookup: Lookup): Promise<Spotted> {
  const names: Spotted['names'][number][] = [];
  const runs: Word[][] = [[]];
  for (let start = 0; start < words.length; ) {
    const name = await nameAtStart(words.slice(start, start + longestName), lookup);
    if (name === undefined) runs.at(-1)!.push(words[start]!);
    else {
      names.push(name);
      runs.push([]);
    }
    start += name?.length ?? 1;
  }
  return { names, runs };
}

async function nameAtStart(words: readonly Word[], lookup: Lookup) {
  for (let length = words.length; length > 0; length--) {
    const part = words.slice(0, length);
    // "Can I …" does not speak of the paper CAN.
    if (part.every(({ folded }) => isKnownWord(folded) || isNeutral(folded))) break;
    const text = nameOf(part);
    const [meaning] = await lookup(text);
    if (meaning !== undefined) return { text, meaning, length };
  }
  return undefined;
}
