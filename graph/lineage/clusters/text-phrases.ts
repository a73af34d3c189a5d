/** Cuts titles and keywords into the runs of words that may name a subject. */
import { memoize } from '../../model/memoize.ts';
import { grammarWords, singular, stem, stopWords, topicWords } from '../../model/words.ts';

export interface Phrase {
  /** In lower case, except for acronyms. */
  readonly spelling: string;
  /** Its stems: the same for plural and singular, with and without hyphens and accents. */
  readonly key: string;
  /** It ends a noun phrase. */
  readonly isLast: boolean;
  /** The content word that precedes it. */
  readonly before: string | undefined;
}

const maxWords = 4;
/** These words may be part of a phrase, but name nothing alone. */
const vagueWords = new Set(
  `analysis application approximation assessment association change class data design development distance effect equation estimate
  estimation evidence example existence factor field framework function functional future general high impact implication influence large level limit
  method model modeling modelling multiple number pattern performance problem process property result role scale science solution
  space structure support system theorem theory time tool trend type variation volume year`
    .split(/\s+/)
    .map(singular),
);
/** A phrase with one of these endings describes a paper ("compactness result"), or is an adjective. Indexers give "humans" to most of medicine. */
const noNoun =
  /(?:^humans|\b(?:result|methodology|framework|application|implication|technology|paradigm|scheme)s?|[^e]ed|sawn|grown|drawn|driven|borne|(?<!fami|assemb|anoma|supp|po)ly|ous|less|\p{L}{3}[^i][ai]ble)$/u;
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
    const isContent = words.map((word) => isContentWord(word));
    const endsPhrase = words.map((_, at) => !isContent[at + 1] && !continues(words[at + 1]?.toLowerCase() ?? ''));
    const phrases: Phrase[] = [];
    for (let from = 0; from < words.length; from++) {
      const before = isContent[from - 1] ? words[from - 1]!.toLowerCase() : undefined;
      let [spelling, key] = ['', ''];
      for (let to = from; isContent[from] && to < Math.min(from + maxWords, words.length); to++) {
        const [word, space] = [words[to]!, to === from ? '' : ' '];
        if (!isContent[to] && word !== 'of') break;
        spelling += space + word;
        if (word === 'of') continue;
        key += space + stemsOf(word);
        phrases.push({ spelling, key, isLast: endsPhrase[to]!, before });
      }
    }
    return phrases;
  });
}

const stemsOf = memoize((word) => topicWords(word).map(stem).join(' '));

export function isName(phrase: string): boolean {
  return !noNoun.test(phrase) && !topicWords(phrase).every((word) => vagueWords.has(singular(word)));
}

function lowerExceptAcronyms(text: string): string {
  if (!/\p{Ll}/u.test(text) && text.length > 6) return text.toLowerCase();
  return text.replace(/[\p{L}\p{N}]+/gu, (word) => (/.[\p{Lu}\d]/u.test(word) ? word : word.toLowerCase()));
}

/** An article follows a verb, and a word such as "review" an adjective. */
function continues(next: string): boolean {
  return /^(?:an?|the)$/.test(next) || (isStopWord(next) && !grammarWords.has(next));
}

const isStopWord = (word: string): boolean => stopWords.has(word) || stopWords.has(singular(word));

const isContentWord = memoize((word): boolean => {
  if (vagueWords.has(singular(word))) return true;
  if (/^(?:\p{Lu}{2}|\dD)$/u.test(word)) return !/^I[IV]$/.test(word) && !stopWords.has(word.toLowerCase());
  return word.length > 2 && !isStopWord(word.toLowerCase()) && !joiningWords.has(word) && !/^\d|-$/.test(word);
});
