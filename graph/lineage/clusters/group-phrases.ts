/**
 * Finds the phrases by which the titles and keywords of one group of papers differ from those of the others.
 *
 * A phrase scores by how much more often its group has it than the others, as in class-based TF-IDF (Grootendorst, "BERTopic",
 * 2022). It also earns a part of what its words score, so that "Sobolev inequalities" beats "inequalities" in a group about
 * many kinds of them. Further phrases are chosen for the papers that the first does not cover.
 */
import { isVague, phrasesOf, stemsOf } from './text-phrases.ts';

export interface PaperText {
  readonly title: string;
  readonly keywords?: readonly string[];
  /** What the paper counts in its group; 1 by default. */
  readonly weight?: number;
}

export interface PhraseOptions {
  /** Phrases for each group at most. */
  readonly limit: number;
  /** How many titles of the whole field have the words of a phrase. Without it, only the given texts show that people use a phrase. */
  readonly usage?: (phrase: string) => number;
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

interface Candidate {
  readonly term: Term;
  readonly group: number;
  readonly score: number;
}

/** What a single word counts beside a phrase; acronyms and keywords are names by themselves. */
const singleWord = { plain: 0.4, name: 0.7 } as const;
const keywordBonus = 1.2;
/** The part of its words' score that a phrase earns. */
const wordCredit = 0.35;
/** A spelling counts little in capitals, and before a noun, where it is hyphenated and singular. */
const weakVote = 0.1;
const minLast = 0.25;
/** A term of which this share follows one word is a piece of a longer one: "Trade Center responders". */
const mostlyWithin = 0.7;
/** A phrase must be this many times as frequent in its group as outside. */
const minLift = 1.5;
/** What is left of the score of a phrase that one title alone has, and that few other titles of the field have. */
const rare = { inGroup: 0.5, inField: 0.3, minUsage: 3 } as const;
/** A further phrase needs this part of the first one's score. None is added once this share of the papers is covered. */
const further = { minScore: 0.45, covered: 0.6 } as const;
/** The best candidates of each group that are looked up in the field. */
const shortlist = 25;

/** Returns the phrases of each group, best first, in lower case except for acronyms. No two groups share one. */
export function groupPhrases(groups: readonly (readonly PaperText[])[], { limit, usage }: PhraseOptions): string[][] {
  const candidates = candidatesOf(groups, usage);
  const chosen = groups.map((): Candidate[] => []);
  const given = new Set<Term>();
  for (let round = 0; round < limit; round++) {
    const offers = candidates.flatMap((each) => {
      const own = chosen[each.group]!;
      if (own.length < round) return [];
      const score = round === 0 ? each.score : furtherScore(each, own, groups[each.group]!);
      return score > 0 ? { ...each, score } : [];
    });
    for (const offer of offers.sort(byScore)) {
      if (given.has(offer.term) || chosen[offer.group]!.length > round) continue;
      chosen[offer.group]!.push(offer);
      given.add(offer.term);
    }
  }
  return chosen.map((own) => own.map(({ term }) => usualSpelling(term)));
}

/** Scores a phrase by the papers that the chosen ones leave uncovered; 0 if it adds too little. */
function furtherScore({ term, group, score }: Candidate, own: readonly Candidate[], all: readonly PaperText[]): number {
  const texts = term.texts.get(group)!;
  const repeats = own.some((better) => better.term.stems.some((word) => !isVague(word) && term.stems.includes(word)));
  if (texts.length < 2 || repeats) return 0;
  const covered = new Set(own.flatMap((better) => better.term.texts.get(group)!));
  if (weightOf([...covered]) >= further.covered * weightOf(all)) return 0;
  const left = (score * weightOf(texts.filter((text) => !covered.has(text)))) / weightOf(texts);
  return left >= further.minScore * own[0]!.score ? left : 0;
}

function candidatesOf(groups: readonly (readonly PaperText[])[], usage: PhraseOptions['usage']): Candidate[] {
  const { terms, words } = countTerms(groups);
  const sizes = groups.map(weightOf);
  const all = sizes.reduce((sum, size) => sum + size, 0);
  /** How much more often the group has it than the others, discounted by how often they do. */
  const excess = (texts: Term['texts'], group: number): number => {
    let outside = 0;
    for (const [other, own] of texts) if (other !== group) outside += weightOf(own);
    const [here, elsewhere] = [
      weightOf(texts.get(group) ?? []) / sizes[group]!,
      outside && outside / (all - sizes[group]!),
    ];
    return here < minLift * elsewhere ? 0 : (here - elsewhere) ** 2 / here;
  };
  const ofWords = groups.map(() => new Map<string, number>());
  const wordExcess = (word: string, group: number): number => {
    const known = ofWords[group]!;
    if (!known.has(word)) known.set(word, isVague(word) ? 0 : excess(words.get(word)!, group));
    return known.get(word)!;
  };
  const scored = groups.map((): Candidate[] => []);
  for (const term of terms) {
    const shape = shapeOf(term);
    for (const [group, texts] of shape === 0 ? [] : term.texts) {
      const own = excess(term.texts, group);
      if (own === 0) continue;
      const ofItsWords = term.stems.reduce((sum, word) => sum + wordExcess(word, group), 0) / term.stems.length;
      const credit = Math.min(wordCredit * ofItsWords, 2 * own);
      scored[group]!.push({ term, group, score: shape * (own + credit) * (texts.length > 1 ? 1 : rare.inGroup) });
    }
  }
  const isUsed = (term: Term): boolean =>
    term.keyword > 0 || term.total >= rare.minUsage || (usage?.(usualSpelling(term)) ?? 0) >= rare.minUsage;
  return scored.flatMap((own) =>
    own
      .sort(byScore)
      .slice(0, shortlist)
      .map((each) => (isUsed(each.term) ? each : { ...each, score: each.score * rare.inField })),
  );
}

/**
 * How well a term serves as a name. Returns 0 for fragments: terms that mostly follow one word, and terms that seldom end a noun
 * phrase ("mental", "regularly interspaced").
 */
function shapeOf(term: Term): number {
  const { stems, last, total, keyword, before } = term;
  if (stems.every(isVague)) return 0;
  if (last < minLast * total || Math.max(0, ...before.values()) >= mostlyWithin * total) return 0;
  const spelling = usualSpelling(term);
  if (
    /(?:[^e]ed|ly|ous|less|\p{L}{3}[^i][ai]ble)$/u.test(spelling) &&
    !/(?:family|assembly|anomaly|supply|poly)$/.test(spelling)
  )
    return 0;
  const isKeyword = keyword >= Math.min(2, total);
  if (stems.length === 1) return isKeyword || /\p{Lu}/u.test(spelling) ? singleWord.name : singleWord.plain;
  return isKeyword ? keywordBonus : 1;
}

/** Counts each term, and each single word, once for a paper. */
function countTerms(groups: readonly (readonly PaperText[])[]): { terms: Term[]; words: Map<string, Term['texts']> } {
  const terms = new Map<string, Term>();
  const words = new Map<string, Term['texts']>();
  const add = (texts: Term['texts'], group: number, text: PaperText): void => {
    const own = texts.get(group);
    if (own === undefined) texts.set(group, [text]);
    else if (own.at(-1) !== text) own.push(text);
  };
  const termOf = (spelling: string): Term => {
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
  };
  groups.forEach((texts, group) => {
    for (const text of texts) {
      [text.title, ...(text.keywords ?? [])].forEach((piece, place) => {
        for (const { spelling, isLast, before } of phrasesOf(piece)) {
          const term = termOf(spelling);
          add(term.texts, group, text);
          for (const word of term.stems) add(words.get(word) ?? words.set(word, new Map()).get(word)!, group, text);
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
  return { terms: [...terms.values()], words };
}

function weightOf(texts: readonly PaperText[]): number {
  return texts.reduce((sum, { weight = 1 }) => sum + weight, 0);
}

function byScore(a: Candidate, b: Candidate): number {
  return b.score - a.score || a.group - b.group || (a.term.stems.join() < b.term.stems.join() ? -1 : 1);
}

function usualSpelling({ spellings }: Term): string {
  return [...spellings].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))[0]![0];
}
