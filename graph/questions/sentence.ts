/** A typed text as words that patterns can be held against. What stands in quotes is one word that only a name can be. */
import { fold } from '../model/folding.ts';
import { phrasesOf } from './phrases.ts';
import { type Group, vocabulary } from './vocabulary.ts';

export interface Word {
  /** As typed, without quotes. */
  readonly text: string;
  /** Folded; `quoted` for what stood in quotes, which no group of the vocabulary has. */
  readonly folded: string;
}

/** What people type in a hurry. */
const typedShort: Readonly<Record<string, string>> = {
  u: 'you',
  b4: 'before',
  abt: 'about',
  wat: 'what',
  wanna: 'want to',
  gimme: 'give me',
  whats: 'what is',
  whos: 'who is',
};
const short = new RegExp(`(?<![^ ])(?:${Object.keys(typedShort).join('|')})(?![^ ])`, 'gi');

const quoted = '"';
const whole: Readonly<Record<string, string>> = { ve: 'have', d: 'would', re: 'are', ll: 'will' };
const longestPhrase = 8;

const groups = new Map(Object.entries(vocabulary).map(([group, words]) => [group as Group, phrasesOf(words)] as const));

export function wordsOf(text: string): Word[] {
  const parts = text
    .normalize('NFKC')
    .replace(/[“”„«»]/g, '"')
    .replace(/[’‘`´]/g, "'")
    .replace(short, (word) => typedShort[word.toLowerCase()]!)
    .replace(/\b(i)'m\b/gi, '$1 am')
    .replace(
      /\b(i|we|you|they)'(ve|d|re|ll)\b/gi,
      (_, who: string, short: string) => `${who} ${whole[short.toLowerCase()]}`,
    )
    // An apostrophe that ends a plural, and the arrow of "Paxos -> Raft".
    .replace(/(\p{L})'s(?=\s|$|[,.?!])/gu, "$1 's")
    .replace(/(?:[-=]+>|→|⇒)/g, ' to ')
    .replace(/^(\S+)-(?:like|style) (?:papers|work|research|results)\b/i, 'papers like $1')
    .replace(/\b(pre|post)-(?=\d{4}\b)/gi, (_, side: string) => (side.length === 3 ? 'before ' : 'after '))
    .matchAll(/"([^"]+)"|([^\s"]+)/g);
  return [...parts].flatMap(([, inQuotes, plain]): Word[] => {
    if (inQuotes !== undefined) return fold(inQuotes) === '' ? [] : [{ text: inQuotes.trim(), folded: quoted }];
    const folded = fold(plain!);
    return folded === '' ? [] : [{ text: plain!, folded }];
  });
}

export function isQuoted({ folded }: Word): boolean {
  return folded === quoted;
}

/** The words as a name, without the punctuation around them. */
export function nameOf(words: readonly Word[]): string {
  return words
    .map(({ text }) => text)
    .join(' ')
    .replaceAll(" 's", "'s")
    .replace(/^[\s,;:.?!()[\]'-]+|[\s,;:.?!([\]'-]+$/g, '');
}

/** The words' folded text, one space between. */
export function foldedText(words: readonly Word[]): string {
  return words.map(({ folded }) => folded).join(' ');
}

/** The word that begins at this place of the folded text, or their number at its end; null when none begins there. */
export function wordAt(words: readonly Word[], place: number): number | null {
  let at = 0;
  for (const [index, { folded }] of words.entries()) {
    if (at >= place) return at === place ? index : null;
    at += folded.length + 1;
  }
  return at === place ? words.length : null;
}

/** Says which phrases of the vocabulary stand where; each is looked up once. */
export class Sentence {
  readonly words: readonly Word[];
  /** By first word: the texts of one, two and more words from there. */
  readonly #phrases: readonly (readonly string[])[];
  readonly #ends = new Map<Group, readonly (readonly number[])[]>();

  constructor(words: readonly Word[]) {
    this.words = words;
    this.#phrases = words.map((_, start) =>
      words.slice(start, start + longestPhrase).map((_, more) => foldedText(words.slice(start, start + more + 1))),
    );
  }

  /** Where phrases of the group that begin at `start` end, longest first. */
  endsOf(group: Group, start: number): readonly number[] {
    return this.#endsByStart(group)[start] ?? [];
  }

  /** Whether a phrase of the group stands anywhere. */
  has(group: Group): boolean {
    return this.#endsByStart(group).some(({ length }) => length > 0);
  }

  #endsByStart(group: Group): readonly (readonly number[])[] {
    const known = this.#ends.get(group);
    if (known !== undefined) return known;
    const isPhrase = groups.get(group)!;
    const byStart = this.#phrases.map((phrases, start) => {
      const ends: number[] = [];
      for (let count = phrases.length; count > 0; count--) if (isPhrase(phrases[count - 1]!)) ends.push(start + count);
      return ends;
    });
    this.#ends.set(group, byStart);
    return byStart;
  }
}

/** Whether any group of the vocabulary has this word alone. */
export function isKnownWord(folded: string): boolean {
  for (const words of groups.values()) if (words(folded)) return true;
  return false;
}
