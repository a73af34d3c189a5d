/**
 * Chooses the phrases that tell one group of papers from the others.
 *
 * A phrase scores by how much more of its group it fits than of the other groups and of the whole field, as in class-based TF-IDF
 * (Grootendorst, "BERTopic", 2022). Further phrases are chosen for the papers that the first does not fit.
 */
import { type CandidatePhrase, candidatePhrases, type PaperText } from './phrase-candidates.ts';
import type { PhraseFit } from './phrase-fits.ts';

export interface PhraseOptions {
  /** Phrases for each group at most. */
  readonly limit: number;
  /** Measures phrases on more than the given texts. */
  readonly measure?: (phrases: readonly CandidatePhrase[]) => PhraseFit[];
}

/** A phrase as the name of one group. */
export interface Offer extends PhraseFit {
  readonly group: number;
  /** The mean fit of the group's papers. */
  readonly coverage: number;
  readonly score: number;
}

export interface GroupPhrases {
  /** Best first. No two groups have the same or nearly the same. */
  readonly chosen: readonly Offer[];
  /** All that were considered, best first. */
  readonly offers: readonly Offer[];
}

/** A phrase must fit its group this many times as well as other papers. */
export const minLift = 1.5;
/** What a single word counts beside a phrase, where only the given texts are known. */
const singleWord = 0.4;
/** A further phrase needs this part of the first one's score from the papers that the chosen ones do not fit. */
const minFurther = 0.4;

export function groupPhrases(
  groups: readonly (readonly PaperText[])[],
  { limit, measure }: PhraseOptions,
): GroupPhrases[] {
  const candidates = candidatePhrases(groups);
  const offers = (measure?.(candidates) ?? fitsInTexts(groups, candidates)).flatMap(offersOf).sort(byScore);
  const chosen = groups.map((): Offer[] => []);
  for (let round = 0; round < limit; round++) {
    const open = offers
      .filter(({ group }) => chosen[group]!.length === round)
      .map((offer) => ({ ...offer, score: offer.score * newShare(offer, chosen[offer.group]!) }))
      .filter(({ group, score }) => score >= minFurther * (chosen[group]![0]?.score ?? 0));
    for (const offer of open.sort(byScore)) {
      const isFree = chosen[offer.group]!.length === round && !chosen.flat().some((other) => isAlike(offer, other));
      if (isFree) chosen[offer.group]!.push(offer);
    }
  }
  return chosen.map((own, at) => ({ chosen: own, offers: offers.filter(({ group }) => group === at) }));
}

function offersOf(fit: PhraseFit): Offer[] {
  const sizes = fit.members.map(({ length }) => length);
  const sums = fit.members.map(sum);
  return [...fit.texts.keys()].flatMap((group) => {
    const coverage = sums[group]! / sizes[group]!;
    const elsewhere = (sum(sums) - sums[group]!) / (sum(sizes) - sizes[group]! || 1);
    const usual = Math.max(elsewhere, fit.inField);
    if (coverage <= minLift * usual) return [];
    return { ...fit, group, coverage, score: (fit.quality * (coverage - usual) ** 2) / coverage };
  });
}

/** The share of an offer's fit that the chosen phrases of its group do not have; 0 if it adds a single paper. */
function newShare({ members, group }: Offer, chosen: readonly Offer[]): number {
  const own = Array.from(members[group]!);
  const gains = own.map((fit, at) =>
    Math.max(0, fit - Math.max(0, ...chosen.map((other) => other.members[group]![at]!))),
  );
  return chosen.length > 0 && gains.filter((gain) => gain > 0).length < 2 ? 0 : sum(gains) / sum(own);
}

/** Whether one name has all words of the other, or nearly: "language models" and "large language models", "gene" and "genome editing". */
export function isAlike(a: PhraseFit, b: PhraseFit): boolean {
  const [short, long] = a.stems.length <= b.stems.length ? [a.stems, b.stems] : [b.stems, a.stems];
  const starts = (stems: readonly string[]): string[] =>
    stems.map((word) => (short.length > 1 ? word.slice(0, 3) : word));
  return starts(short).every((start) => starts(long).includes(start));
}

function fitsInTexts(groups: readonly (readonly PaperText[])[], candidates: readonly CandidatePhrase[]): PhraseFit[] {
  return candidates.map((phrase) => ({
    ...phrase,
    members: groups.map((all, group) => Float32Array.from(all, (text) => (phrase.texts.get(group)?.has(text) ? 1 : 0))),
    inField: 0,
    quality: phrase.stems.length > 1 ? 1 : singleWord,
  }));
}

const sum = (values: Iterable<number>): number => [...values].reduce((total, value) => total + value, 0);

/** An acronym and its long form have the same score; the long form comes first. */
function byScore(a: Offer, b: Offer): number {
  return (
    b.score - a.score ||
    a.group - b.group ||
    b.spelling.length - a.spelling.length ||
    (a.spelling < b.spelling ? -1 : 1)
  );
}
