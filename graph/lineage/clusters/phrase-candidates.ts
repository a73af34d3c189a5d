/** Proposes names for groups of papers: the phrases that their titles and keywords have more often than those of other groups. */
import { memoize } from '../../model/memoize.ts';
import { isVague, phrasesOf, stemsOf } from './text-phrases.ts';

export interface PaperText {
  readonly title: string;
  readonly keywords?: readonly string[];
  /** What the paper counts in its group; 1 by default. */
  readonly weight?: number;
}

export interface CandidatePhrase {
  /** In lower case, except for acronyms. */
  readonly spelling: string;
  readonly stems: readonly string[];
  /** How well its form serves as a name; about 1 for a noun phrase. */
  readonly shape: number;
  /** The texts that have it, by group. */
  readonly texts: ReadonlyMap<number, readonly PaperText[]>;
}

interface Term {
  readonly stems: readonly string[];
  readonly spellings: Map<string, number>;
  /** The texts that have it, by group. */
  readonly texts: Map<number, PaperText[]>;
  /** Occurrences: all, those that end a noun phrase, those that are a whole keyword, and by the content word before. */
  total: number;
  last: number;
  keyword: number;
  readonly before: Map<string, number>;
}

/** What a single word counts beside a phrase; acronyms and keywords are names by themselves. */
const singleWord = { plain: 0.4, name: 0.55 } as const;
/** Many runs of words with "of" are no terms. */
const withOf = 0.85;
/** A spelling counts little in capitals, and before a noun, where it is hyphenated and singular. */
const weakVote = 0.1;
/** A single word names things best in the plural. */
const pluralVote = 3;
const minLast = 0.25;
/** A term of which this share follows one word is a piece of a longer one: "Trade Center responders". */
const mostlyWithin = 0.7;
/** A phrase that ends in one of these describes a paper, not a subject: "compactness result". */
const emptyNouns = new Set(['result', 'methodology', 'framework', 'application', 'implication']);
const perGroup = 40;

/** Returns the best phrases of all groups, each once. */
export function candidatePhrases(groups: readonly (readonly PaperText[])[]): CandidatePhrase[] {
  const sizes = groups.map(weightOf);
  const all = sizes.reduce((sum, size) => sum + size, 0);
  const scored = groups.map((): { readonly phrase: CandidatePhrase; readonly score: number }[] => []);
  for (const term of countTerms(groups)) {
    if (isFragment(term)) continue;
    const spelling = usualSpelling(term);
    const phrase = { spelling, stems: term.stems, shape: shapeOf(term, spelling), texts: term.texts };
    const total = weightOf([...term.texts.values()].flat());
    for (const [group, texts] of phrase.shape === 0 ? [] : term.texts) {
      const here = weightOf(texts) / sizes[group]!;
      const elsewhere = term.texts.size === 1 ? 0 : (total - weightOf(texts)) / (all - sizes[group]!);
      scored[group]!.push({ phrase, score: phrase.shape * (here - elsewhere / 2) });
    }
  }
  const best = scored.flatMap((own) =>
    own.sort((a, b) => b.score - a.score || (a.phrase.spelling < b.phrase.spelling ? -1 : 1)).slice(0, perGroup),
  );
  return [...new Set(best.map(({ phrase }) => phrase))];
}

/** Fragments mostly follow one word, or seldom end a noun phrase ("mental", "regularly interspaced"). */
function isFragment({ last, total, before }: Term): boolean {
  return last < minLast * total || Math.max(0, ...before.values()) >= mostlyWithin * total;
}

/** How well a term serves as a name; 0 if not at all. */
function shapeOf({ stems, total, keyword }: Term, spelling: string): number {
  if (stems.every(isVague) || emptyNouns.has(stems.at(-1)!)) return 0;
  if (
    /(?:[^e]ed|sawn|grown|drawn|driven|borne|ly|ous|less|\p{L}{3}[^i][ai]ble)$/u.test(spelling) &&
    !/(?:family|assembly|anomaly|supply|poly)$/.test(spelling)
  )
    return 0;
  const isKeyword = keyword >= Math.min(2, total);
  if (stems.length === 1) return isKeyword || /\p{Lu}/u.test(spelling) ? singleWord.name : singleWord.plain;
  return spelling.includes(' of ') && !isKeyword ? withOf : 1;
}

/** Counts each term once for a paper. */
function countTerms(groups: readonly (readonly PaperText[])[]): Term[] {
  const terms = new Map<string, Term>();
  const add = (texts: Term['texts'], group: number, text: PaperText): void => {
    const own = texts.get(group);
    if (own === undefined) texts.set(group, [text]);
    else if (own.at(-1) !== text) own.push(text);
  };
  const termOf = memoize((spelling): Term => {
    const stems = stemsOf(spelling);
    const key = stems.join(' ');
    if (!terms.has(key)) {
      terms.set(key, {
        stems,
        spellings: new Map(),
        texts: new Map(),
        before: new Map(),
        total: 0,
        last: 0,
        keyword: 0,
      });
    }
    return terms.get(key)!;
  }, Number.POSITIVE_INFINITY);
  groups.forEach((texts, group) => {
    for (const text of texts) {
      [text.title, ...(text.keywords ?? [])].forEach((piece, place) => {
        for (const { spelling, isLast, before } of phrasesOf(piece)) {
          const term = termOf(spelling);
          add(term.texts, group, text);
          term.spellings.set(
            spelling,
            (term.spellings.get(spelling) ?? 0) + (isLast && /\p{Ll}/u.test(piece) ? 1 : weakVote),
          );
          term.total++;
          if (isLast) term.last++;
          if (place > 0 && spelling.length === piece.length) term.keyword++;
          if (before !== undefined) term.before.set(before, (term.before.get(before) ?? 0) + 1);
        }
      });
    }
  });
  return [...terms.values()];
}

function weightOf(texts: readonly PaperText[]): number {
  return texts.reduce((sum, { weight = 1 }) => sum + weight, 0);
}

function usualSpelling({ spellings }: Term): string {
  if (spellings.size === 1) return spellings.keys().next().value!;
  const votes = [...spellings].map(([spelling, count]) => ({
    spelling,
    count: /^\S+s$/.test(spelling) ? pluralVote * count : count,
  }));
  return votes.sort((a, b) => b.count - a.count || (a.spelling < b.spelling ? -1 : 1))[0]!.spelling;
}
