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
  /** The key of the content word that precedes it. */
  readonly before: string | undefined;
}

/** A word, or a mark of punctuation. */
interface Word extends Pick<Phrase, 'spelling' | 'key'> {
  readonly isContent: boolean;
  /** No noun phrase ends before it. */
  readonly continues: boolean;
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
  /(?:\bhttps?\s*:\s*\/\s*\/|\bwww\.)\s*\S*|(?<!\S)\S+\.(?:com|edu|html?|io|net|org)(?![\p{L}\p{N}])\S*|['’]s(?!\p{L})/giu;

/** Lists runs of one to four words. None crosses punctuation, a URL, or a stop word other than "of". */
export const phrasesOf = memoize((text): readonly Phrase[] => {
  const isInCapitals = !/\p{Ll}/u.test(text) && text.length > 6;
  const plain = (isInCapitals ? text.toLowerCase() : text)
    .replace(/[‐‑–]|(?<=\p{L})--(?=\p{L})/gu, '-')
    .replace(notWords, (piece) => (/^['’]/.test(piece) ? '' : ','));
  const words = Array.from(plain.match(/[\p{L}\p{M}\p{N}-]+|[^\s'’]/gu) ?? [], wordOf);
  const phrases: Phrase[] = [];
  for (let from = 0; from < words.length; from++) if (words[from]!.isContent) addPhrases(phrases, words, from);
  return phrases;
}, 4000);

function addPhrases(phrases: Phrase[], words: readonly Word[], from: number): void {
  const before = from > 0 && words[from - 1]!.isContent ? words[from - 1]!.key : undefined;
  let spelling = '';
  let key = '';
  for (let to = from; to < Math.min(from + maxWords, words.length); to++) {
    const word = words[to]!;
    const space = to === from ? '' : ' ';
    if (!word.isContent && word.spelling !== 'of') break;
    spelling += space + word.spelling;
    if (!word.isContent) continue;
    key += space + word.key;
    phrases.push({ spelling, key, isLast: to + 1 === words.length || !words[to + 1]!.continues, before });
  }
}

const wordOf = memoize((written): Word => {
  const spelling = written.replace(/[\p{L}\p{N}]+/gu, (part) =>
    /.[\p{Lu}\d]/u.test(part) ? part : part.toLowerCase(),
  );
  const lower = spelling.toLowerCase();
  const isContent = isContentWord(spelling);
  // An article follows a verb, and a word such as "review" an adjective. "Substance use" is one term.
  const continues = isContent || /^(?:an?|the|use)$/.test(lower) || (isStopWord(lower) && !grammarWords.has(lower));
  return { spelling, key: topicWords(spelling).map(stem).join(' '), isContent, continues };
});

export function isName(phrase: string): boolean {
  return !noNoun.test(phrase) && !topicWords(phrase).every((word) => vagueWords.has(singular(word)));
}

const isStopWord = (word: string): boolean => stopWords.has(word) || stopWords.has(singular(word));

function isContentWord(word: string): boolean {
  if (vagueWords.has(singular(word))) return true;
  if (/^(?:\p{Lu}{2}|\dD)$/u.test(word)) return !/^I[IV]$/.test(word) && !stopWords.has(word.toLowerCase());
  return word.length > 2 && !isStopWord(word.toLowerCase()) && !joiningWords.has(word) && !/^\d|-$/.test(word);
}
