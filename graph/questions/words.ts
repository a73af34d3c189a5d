/** Splits a typed text into words. A text in quotes is one word, and always a name. */
import { fold } from '../model/folding.ts';

export interface Word {
  /** As typed, without quotes. */
  readonly text: string;
  /** Folded; a quotation mark for a text in quotes. */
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
    .replace(/(?<=\p{L})-(?=(?:like|style|related|based) (?:papers|work|research|results)\b)|—/giu, ' ')
    .replace(/\b(pre|post)-(?=\d{4}\b)/gi, (_, side: string) => (side.length === 3 ? 'before ' : 'after '))
    .matchAll(/"([^"]+)"|([^\s"]+(?: \((?:topic|section|author|paper|system)\))?)/g);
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
