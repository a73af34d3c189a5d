/** Finds the names that stand among the words of a sentence. */
import type { Lookup, Meaning } from './names.ts';
import { isEveryday } from './request/everyday-words.ts';
import { isKnownWord, nameOf, type Word } from './sentence.ts';

const longestName = 6;

export interface Spotted {
  readonly meanings: readonly Meaning[];
  /** The folded sentence, with X for each name. */
  readonly masked: string;
}

/** Takes the longest names, from left to right. */
export async function spotNames(words: readonly Word[], lookup: Lookup): Promise<Spotted> {
  const meanings: Meaning[] = [];
  const masked: string[] = [];
  for (let start = 0; start < words.length; ) {
    const name = await nameAtStart(words.slice(start, start + longestName), lookup);
    masked.push(name === undefined ? words[start]!.folded : 'X');
    if (name !== undefined) meanings.push(name.meaning);
    start += name?.length ?? 1;
  }
  return { meanings, masked: masked.join(' ') };
}

async function nameAtStart(words: readonly Word[], lookup: Lookup) {
  for (let length = words.length; length > 0; length--) {
    const part = words.slice(0, length);
    // "Can I …" does not speak of the paper CAN.
    if (part.every(({ folded }) => isKnownWord(folded) || isEveryday(folded))) break;
    const [meaning] = await lookup(nameOf(part));
    if (meaning !== undefined) return { meaning, length };
  }
  return undefined;
}
