/**
 * Finds the phrases by which the titles of one group differ from those of the others.
 *
 * Source: class-based TF-IDF (Grootendorst, "BERTopic", 2022): score = tf · ln(1 + A / f), with tf the count of a term in the
 * group, f its count in all, A the mean number of terms per group. Unlike there, a term has one to four words, phrases weigh
 * double, tf counts only what exceeds the other groups' rate, and each term goes to one group at most.
 */
import { stopWords } from '../facts/cluster-stop-words.ts';
import { stem } from '../facts/title-words.ts';

export interface PhraseOptions {
  /** Terms for each group. */
  readonly limit: number;
  /** How many titles of all groups must have a term. */
  readonly minTitles: number;
  /** The share of a group's titles that must have a term. */
  readonly minShare?: number;
  /** What a term of several words weighs beside a single word. */
  readonly phraseWeight?: number;
}

interface Term {
  /** The same for plural and singular, with and without hyphens. */
  readonly key: string;
  readonly spellings: Map<string, number>;
  /** Titles that have it, by group. */
  readonly counts: Map<number, number>;
  total: number;
  /** Titles in which it ends a noun phrase. */
  last: number;
  /** Titles by the content word that precedes it. */
  readonly before: Map<string, number>;
}

const maxWords = 4;
/** Only titles in sentence case show which words are proper names. */
const sentenceCaseVotes = 3;
const minLast = 0.25;
/** A term of which this share occurs within one longer term is a piece of that: "distributed file". */
const mostlyWithin = 0.7;
/** A term must be this many times as frequent in its group as outside. */
const minLift = 2;
/** A term that this share of the other titles has too describes the whole field. */
const maxShareOutside = 0.25;
/** So does one that this share has, unless most of its titles are in the group. */
const commonShare = 0.06;
/** These words may be part of a phrase, but name nothing alone. */
const vagueWords = new Set(
  `analysis application association data design development effect evidence factor framework general high impact large level
  method model multiple future problem result role scale system theory tool type volume year`
    .split(/\s+/)
    .map(stem),
);
/** A phrase does not cross these words. */
const joiningWords = new Set('among across associated based beyond during following novel versus'.split(' '));

/** Returns the terms of each group, best first, in lower case except for acronyms and proper names. */
export function titlePhrases(groups: readonly (readonly string[])[], options: PhraseOptions): string[][] {
  const chosen = groups.map((): Term[] => []);
  const given = new Set<Term>();
  for (const { term, group } of scoredTerms(groups, options)) {
    const own = chosen[group]!;
    if (own.length === options.limit || given.has(term) || own.some((better) => overlap(better.key, term.key)))
      continue;
    own.push(term);
    given.add(term);
  }
  return chosen.map((terms) => terms.map(usualSpelling));
}

function scoredTerms(
  groups: readonly (readonly string[])[],
  { minTitles, minShare = 0, phraseWeight = 2 }: PhraseOptions,
): { term: Term; group: number; score: number }[] {
  const all = countTerms(groups);
  const meanTerms = all.reduce((sum, { total }) => sum + total, 0) / groups.length;
  const titles = groups.reduce((sum, { length }) => sum + length, 0);
  const terms = all.filter((term) => term.total >= minTitles && !vagueWords.has(term.key) && wholeness(term) > 0);
  const withinLonger = countsWithinLonger(terms);
  const scored = terms.flatMap((term) =>
    [...term.counts].flatMap(([group, count]) => {
      const { length } = groups[group]!;
      const outside = (term.total - count) / Math.max(1, titles - length);
      if (count < Math.min(2, length) || count < minShare * length) return [];
      if (outside > maxShareOutside || count / length < minLift * outside) return [];
      if (outside > commonShare && 2 * count < term.total) return [];
      if ((withinLonger.get(`${group} ${term.key}`) ?? 0) >= mostlyWithin * count) return [];
      const weight = wholeness(term) * (term.key.includes(' ') ? phraseWeight : 1);
      return { term, group, score: weight * (count / length - outside) * Math.log(1 + meanTerms / term.total) };
    }),
  );
  return scored.sort((a, b) => b.score - a.score || a.group - b.group || (a.term.key < b.term.key ? -1 : 1));
}

/**
 * Returns 0 for fragments: terms that mostly follow one word ("Trade Center responders"), and terms that seldom end a noun
 * phrase ("mental", "regularly interspaced"). Of the latter, acronyms and names of several words are only discounted.
 */
function wholeness(term: Term): number {
  const { last, total, before } = term;
  if (Math.max(0, ...before.values()) >= mostlyWithin * total) return 0;
  if (last >= minLast * total) return 1;
  return /^\S+[\p{Lu}\d]\S*$|^\p{Lu}\S*(?: \p{Lu}\S*)+$/u.test(usualSpelling(term)) ? 0.4 : 0;
}

function countTerms(groups: readonly (readonly string[])[]): Term[] {
  const terms = new Map<string, Term>();
  groups.forEach((titles, group) => {
    for (const title of titles) {
      const votes = isSentenceCase(title) ? sentenceCaseVotes : 1;
      for (const [key, { spelling, isLast, before }] of new Map(
        termsOf(title).map((each) => [keyOf(each.spelling), each]),
      )) {
        const term = terms.get(key) ?? {
          key,
          spellings: new Map(),
          counts: new Map(),
          before: new Map(),
          total: 0,
          last: 0,
        };
        terms.set(key, term);
        term.spellings.set(
          spelling,
          (term.spellings.get(spelling) ?? 0) + (spelling === spelling.toLowerCase() ? 1 : votes),
        );
        term.counts.set(group, (term.counts.get(group) ?? 0) + 1);
        term.total++;
        if (isLast) term.last++;
        if (before !== undefined) term.before.set(before, (term.before.get(before) ?? 0) + 1);
      }
    }
  });
  return [...terms.values()];
}

/** URLs, also spaced as references print them, and the s of a genitive. */
const notWords =
  /(?:\bhttps?\s*:\s*\/\s*\/|\bwww\.)\s*\S*|\S+\.(?:com|edu|html?|io|net|org)(?![\p{L}\p{N}])\S*|['’]s(?!\p{L})/giu;

/**
 * Lists runs of one to four words. None crosses punctuation, a URL, or a stop word other than "of".
 * `isLast`: no content word follows, nor an article as after a verb. `before`: the content word that precedes it, in lower case.
 */
export function termsOf(text: string): { spelling: string; isLast: boolean; before?: string }[] {
  const plain = lowerExceptNames(text.replace(/[‐‑–]/g, '-')).replace(notWords, (piece) =>
    /^['’]/.test(piece) ? '' : ',',
  );
  return plain.split(/[^\p{L}\p{N}\s'’-]+|\s-\s/u).flatMap((clause) => {
    const words = clause.split(/[\s'’]+/).filter((word) => /\p{L}/u.test(word) || /^\d+$/.test(word));
    const isContent = words.map(isContentWord);
    const endsPhrase = words.map((_, at) => !isContent[at + 1] && !/^(?:an?|the)$/i.test(words[at + 1] ?? ''));
    const terms = [];
    for (let from = 0; from < words.length; from++) {
      const before = isContent[from - 1] ? { before: words[from - 1]!.toLowerCase() } : {};
      for (let to = from; isContent[from] && to < Math.min(from + maxWords, words.length); to++) {
        if (isContent[to])
          terms.push({ spelling: words.slice(from, to + 1).join(' '), isLast: endsPhrase[to]!, ...before });
        else if (words[to] !== 'of') break;
      }
    }
    return terms;
  });
}

function lowerExceptNames(text: string): string {
  if (!/\p{Ll}/u.test(text)) return text.toLowerCase();
  const showsNames = isSentenceCase(text);
  return text.replace(/[\p{L}\p{N}-]+/gu, (word, at: number) => {
    const isName = showsNames && /^\p{L} $/u.test(text.slice(Math.max(0, at - 2), at));
    return isName || /[^-][\p{Lu}\d]/u.test(word) ? word : word.toLowerCase();
  });
}

/** Title case leaves only short words in lower case. */
function isSentenceCase(text: string): boolean {
  return (text.match(/ \p{Ll}{6}/gu)?.length ?? 0) >= 3;
}

function isContentWord(word: string): boolean {
  if (vagueWords.has(stem(word))) return true;
  return word.length > 2 && !stopWords.has(word.toLowerCase()) && !joiningWords.has(word) && !/^\d/.test(word);
}

/** Maps group and key to the count of the most frequent longer term that starts or ends with it. */
function countsWithinLonger(terms: readonly Term[]): Map<string, number> {
  const within = new Map<string, number>();
  for (const { key, counts } of terms) {
    const words = key.split(' ');
    if (words.length < 2) continue;
    for (const [group, count] of counts) {
      for (const part of [words.slice(1), words.slice(0, -1)]) {
        const name = `${group} ${part.join(' ')}`;
        within.set(name, Math.max(within.get(name) ?? 0, count));
      }
    }
  }
  return within;
}

/** Whether two terms share a word: together they would say less than two others. */
function overlap(a: string, b: string): boolean {
  return a.split(' ').some((word) => b.split(' ').includes(word));
}

function keyOf(term: string): string {
  return term.toLowerCase().replaceAll('-', '').split(' ').map(stem).join(' ');
}

function usualSpelling({ spellings }: Term): string {
  return [...spellings].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))[0]![0];
}
