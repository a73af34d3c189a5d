/** Cuts titles and keywords into the runs of words that may name a subject. */
import { singular, stem, stopWords, topicWords } from '../../model/words.ts';

export interface Phrase {
  /** In lower case, except for acronyms. */
  readonly spelling: string;
  /** No content word follows, nor an article as after a verb. */
  readonly isLast: boolean;
  /** The content word that precedes it. */
  readonly before?: string;
}

const maxWords = 4;
/** These words may be part of a phrase, but name nothing alone. */
const vagueWords = new Set(
  `analysis application approximation assessment association change class data design development distance effect equation estimate
  estimation evidence example existence factor field framework function functional future general high impact implication influence large level
  method model modeling modelling multiple number pattern performance problem process property result role scale science solution
  space structure support system theorem theory time tool trend type variation volume year`.split(/\s+/),
);
const vagueStems = new Set([...vagueWords].map(stem));
/** A phrase does not cross these words: prepositions, the verbs with which titles report findings, and other languages' grammar. */
const joiningWords = new Set(
  `across affect affects along among applied around associated assessing based behind beyond comparing despite developing different during
  enable enables estimating examining exploring following identifying improve improves incorporating inferring investigating like measuring novel
  predicts recent related reveal reveals show shows suggest suggests supporting versus
  aux avec com con dans das dei del della der des für las les los mit para por pour sur uma una und une`.split(/\s+/),
);

/** URLs, also spaced as references print them, and the s of a genitive. */
const notWords =
  /(?:\bhttps?\s*:\s*\/\s*\/|\bwww\.)\s*\S*|\S+\.(?:com|edu|html?|io|net|org)(?![\p{L}\p{N}])\S*|['’]s(?!\p{L})/giu;

/** Lists runs of one to four words. None crosses punctuation, a URL, or a stop word other than "of". */
export function phrasesOf(text: string): Phrase[] {
  const plain = lowerExceptAcronyms(text.replace(/[‐‑–]|(?<=\p{L})--(?=\p{L})/gu, '-')).replace(notWords, (piece) =>
    /^['’]/.test(piece) ? '' : ',',
  );
  return plain.split(/[^\p{L}\p{M}\p{N}\s'’-]+|\s-\s/u).flatMap((clause) => {
    const words = clause.split(/[\s'’]+/).filter((word) => /\p{L}/u.test(word) || /^\d+$/.test(word));
    const isContent = words.map(isContentWord);
    const endsPhrase = words.map((_, at) => !isContent[at + 1] && !/^(?:an?|the)$/i.test(words[at + 1] ?? ''));
    const phrases: Phrase[] = [];
    for (let from = 0; from < words.length; from++) {
      const before = isContent[from - 1] ? { before: words[from - 1]!.toLowerCase() } : {};
      for (let to = from; isContent[from] && to < Math.min(from + maxWords, words.length); to++) {
        if (isContent[to])
          phrases.push({ spelling: words.slice(from, to + 1).join(' '), isLast: endsPhrase[to]!, ...before });
        else if (words[to] !== 'of') break;
      }
    }
    return phrases;
  });
}

/** The stems of a phrase's words: the same for plural and singular, with and without hyphens and accents. */
export function stemsOf(phrase: string): string[] {
  return topicWords(phrase).map(stem);
}

export function isVague(stemmed: string): boolean {
  return vagueStems.has(stemmed);
}

function lowerExceptAcronyms(text: string): string {
  if (!/\p{Ll}/u.test(text) && text.length > 6) return text.toLowerCase();
  return text.replace(/[\p{L}\p{N}]+/gu, (word) => (/.[\p{Lu}\d]/u.test(word) ? word : word.toLowerCase()));
}

function isContentWord(word: string): boolean {
  if (vagueWords.has(singular(word))) return true;
  if (/^(?:\p{Lu}{2}|\dD)$/u.test(word)) return !/^I[IV]$/.test(word) && !stopWords.has(word.toLowerCase());
  return word.length > 2 && !stopWords.has(word.toLowerCase()) && !joiningWords.has(word) && !/^\d|-$/.test(word);
}
