/**
 * Chooses the phrases that tell one group of papers from the others.
 *
 * A phrase scores by how much more of its group it fits than of the other groups and of the whole field, as in class-based TF-IDF
 * (Grootendorst, "BERTopic", 2022). Further phrases are chosen for the papers that the first does not fit.
 */
import { type CandidatePhrase, candidatePhrases, type PaperText } from './phrase-candidates.ts';
import { isVague } from './text-phrases.ts';

/** How well some phrases fit the members of the groups. */
export interface PhraseFits {
  /** What each member counts in its group, by group. */
  readonly weights: readonly (readonly number[])[];
  /** In the order of the phrases. */
  readonly phrases: readonly PhraseFit[];
}

export interface PhraseFit {
  /** From 0 to 1, by group and member. */
  readonly members: readonly ArrayLike<number>[];
  /** The mean fit of all papers of the field. */
  readonly inField: number;
  /** About 1 for a phrase that people use; less for a chance sequence of words. */
  readonly usage: number;
}

export interface PhraseOptions {
  /** Phrases for each group at most. */
  readonly limit: number;
  /** The share of the field that is in none of the groups. The larger it is, the less a phrase of the whole field says. */
  readonly outside?: number;
  /** Measures phrases on more than the given texts. */
  readonly measure?: (phrases: readonly string[]) => PhraseFits;
}

export interface GroupPhrases {
  /** Best first, in lower case except for acronyms. No two groups share one. */
  readonly phrases: readonly string[];
  /** How well the best of them fits each member. */
  readonly fits: readonly number[];
  /** The weighted mean of `fits`. */
  readonly coverage: number;
}

interface Offer {
  readonly phrase: CandidatePhrase;
  readonly group: number;
  readonly fits: ArrayLike<number>;
  readonly coverage: number;
  readonly score: number;
}

/** A phrase must fit its group this many times as well as other papers. */
const minLift = 1.5;
/** A phrase that fits the whole field this well counts half as the name of a small part of it. */
const commonInField = { phrase: 0.1, word: 0.05 } as const;
/** What is left of the score of a phrase that only one title of its group has. */
const inOneText = 0.5;
/** A phrase earns this part of what its best word scores: "Sobolev inequalities" beats "inequalities". */
const wordCredit = 0.25;
/** A further phrase needs this part of the first one's score, and to add this much coverage. None is added above `enough`. */
const further = { minScore: 0.5, minGain: 0.07, enough: 0.55 } as const;

export function groupPhrases(groups: readonly (readonly PaperText[])[], options: PhraseOptions): GroupPhrases[] {
  const candidates = candidatePhrases(groups);
  const measured = options.measure?.(candidates.map(({ spelling }) => spelling)) ?? fitsInTexts(groups, candidates);
  const offers = offersOf(candidates, measured, options.outside ?? 0);
  const chosen = groups.map((): Offer[] => []);
  const fitsOf = (group: number): number[] =>
    measured.weights[group]!.map((_, at) => Math.max(0, ...chosen[group]!.map(({ fits }) => fits[at]!)));
  const given = new Set<CandidatePhrase>();
  for (let round = 0; round < options.limit; round++) {
    const covered = groups.map((_, group) => fitsOf(group));
    const open = offers.flatMap((offer) => {
      const { group } = offer;
      if (chosen[group]!.length < round) return [];
      const score =
        round === 0 ? offer.score : furtherScore(offer, chosen[group]!, covered[group]!, measured.weights[group]!);
      return score > 0 ? { ...offer, score } : [];
    });
    for (const offer of open.sort(byScore)) {
      if (given.has(offer.phrase) || chosen[offer.group]!.length > round) continue;
      chosen[offer.group]!.push(offer);
      given.add(offer.phrase);
    }
  }
  return chosen.map((own, group) => ({
    phrases: own.map(({ phrase }) => phrase.spelling),
    fits: fitsOf(group),
    coverage: mean(fitsOf(group), measured.weights[group]!),
  }));
}

function offersOf(candidates: readonly CandidatePhrase[], { weights, phrases }: PhraseFits, outside: number): Offer[] {
  const sizes = weights.map((own) => own.reduce((sum, weight) => sum + weight, 0));
  const all = sizes.reduce((sum, size) => sum + size, 0);
  const offers = candidates.flatMap((phrase, at) => {
    const { members, inField, usage } = phrases[at]!;
    const quality =
      (phrase.shape * usage) / (1 + (outside * inField) / commonInField[phrase.stems.length > 1 ? 'phrase' : 'word']);
    const coverages = members.map((fits, group) => mean(fits, weights[group]!));
    const total = coverages.reduce((sum, coverage, group) => sum + coverage * sizes[group]!, 0);
    return coverages.flatMap((coverage, group) => {
      const elsewhere = all === sizes[group] ? 0 : (total - coverage * sizes[group]!) / (all - sizes[group]!);
      const usual = Math.max(elsewhere, inField);
      if (!phrase.texts.has(group) || coverage <= minLift * usual) return [];
      const excess = (coverage - usual) ** 2 / coverage;
      return {
        phrase,
        group,
        fits: members[group]!,
        coverage,
        excess,
        quality: phrase.texts.get(group)!.length > 1 ? quality : inOneText * quality,
      };
    });
  });
  const words = offers.filter(({ phrase }) => phrase.stems.length === 1);
  const ofWord = new Map(words.map(({ phrase, group, excess }) => [`${group} ${phrase.stems[0]}`, excess]));
  return offers.map(({ excess, quality, ...offer }) => {
    const { stems } = offer.phrase;
    const best = stems.length === 1 ? 0 : Math.max(...stems.map((word) => ofWord.get(`${offer.group} ${word}`) ?? 0));
    return { ...offer, score: quality * (excess + Math.min(wordCredit * best, excess / 4)) };
  });
}

/** Scores a phrase by the papers that the chosen ones do not fit; 0 if it adds too little. */
function furtherScore(
  offer: Offer,
  own: readonly Offer[],
  covered: readonly number[],
  weights: readonly number[],
): number {
  const { phrase, group, fits, coverage, score } = offer;
  // Two kinds of one thing may share their last word: "Sobolev inequalities" and "isoperimetric inequalities".
  const repeats = own.some(({ phrase: { stems } }) => {
    const isSibling = stems.length > 1 && phrase.stems.length > 1 && stems.at(-1) === phrase.stems.at(-1);
    return stems.slice(0, isSibling ? -1 : undefined).some((word) => !isVague(word) && phrase.stems.includes(word));
  });
  if (repeats || phrase.texts.get(group)!.length < 2 || mean(covered, weights) >= further.enough) return 0;
  const gain = mean(
    covered.map((fit, at) => Math.max(0, fits[at]! - fit)),
    weights,
  );
  const left = (score * gain) / coverage;
  return gain >= further.minGain && left >= further.minScore * own[0]!.score ? left : 0;
}

function fitsInTexts(groups: readonly (readonly PaperText[])[], candidates: readonly CandidatePhrase[]): PhraseFits {
  return {
    weights: groups.map((texts) => texts.map(({ weight = 1 }) => weight)),
    phrases: candidates.map(({ texts }) => ({
      members: groups.map((all, group) => all.map((text) => (texts.get(group)?.includes(text) ? 1 : 0))),
      inField: 0,
      usage: 1,
    })),
  };
}

function mean(values: ArrayLike<number>, weights: readonly number[]): number {
  let [sum, total] = [0, 0];
  for (let at = 0; at < weights.length; at++) {
    sum += values[at]! * weights[at]!;
    total += weights[at]!;
  }
  return total === 0 ? 0 : sum / total;
}

function byScore(a: Offer, b: Offer): number {
  return b.score - a.score || a.group - b.group || (a.phrase.spelling < b.phrase.spelling ? -1 : 1);
}
