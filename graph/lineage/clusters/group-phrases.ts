/**
 * Chooses the phrases that tell one group of papers from the others.
 *
 * A phrase scores by how much more of its group it fits than of the other groups and of the whole field, as in class-based TF-IDF
 * (Grootendorst, "BERTopic", 2022). Further phrases are chosen for the papers that the first does not fit.
 * `npm run bench:themes` measures a change.
 */
import { type CandidatePhrase, candidatePhrases, type PaperText } from './phrase-candidates.ts';

export interface PhraseFit {
  /** Of the phrase, with its acronyms spelled out where they are known. */
  readonly stems: readonly string[];
  /** How well the phrase fits each paper, from 0 to 1, by group and member. */
  readonly members: readonly ArrayLike<number>[];
  /** The mean fit of all papers of the field. */
  readonly inField: number;
  /** 1 for a phrase that names a subject; less for a chance sequence of words. */
  readonly usage: number;
}

export interface PhraseOptions {
  /** Phrases for each group at most. */
  readonly limit: number;
  /** The share of the field that is in none of the groups. The larger it is, the less a phrase of the whole field says. */
  readonly outside?: number;
  /** Measures phrases on more than the given texts. */
  readonly measure?: (phrases: readonly string[]) => PhraseFit[];
}

/** A phrase as the name of one group. */
export interface Offer extends PhraseFit {
  /** In lower case, except for acronyms. */
  readonly spelling: string;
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
const minLift = 1.5;
/** A phrase that fits the whole field this well counts half as the name of a small part of it. */
const commonInField = 0.15;
/** What a single word counts beside a phrase. */
const singleWord = 0.4;
/** A further phrase needs this part of the first one's score from the papers that the chosen ones do not fit. */
const minFurther = 0.4;

export function groupPhrases(groups: readonly (readonly PaperText[])[], options: PhraseOptions): GroupPhrases[] {
  const candidates = candidatePhrases(groups);
  const fits = options.measure?.(candidates.map(({ spelling }) => spelling)) ?? fitsInTexts(groups, candidates);
  const offers = candidates.flatMap((phrase, at) => offersOf(phrase, fits[at]!, options)).sort(byScore);
  const chosen = groups.map((): Offer[] => []);
  for (let round = 0; round < options.limit; round++) {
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

function offersOf({ spelling, texts }: CandidatePhrase, fit: PhraseFit, { outside = 0 }: PhraseOptions): Offer[] {
  const quality = ((fit.stems.length > 1 ? 1 : singleWord) * fit.usage) / (1 + (outside * fit.inField) / commonInField);
  const sizes = fit.members.map(({ length }) => length);
  const sums = fit.members.map(sum);
  return [...texts.keys()].flatMap((group) => {
    const coverage = sums[group]! / sizes[group]!;
    const elsewhere = (sum(sums) - sums[group]!) / (sum(sizes) - sizes[group]! || 1);
    const usual = Math.max(elsewhere, fit.inField);
    if (coverage <= minLift * usual) return [];
    return { ...fit, spelling, group, coverage, score: (quality * (coverage - usual) ** 2) / coverage };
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
function isAlike(a: Offer, b: Offer): boolean {
  const [short, long] = a.stems.length <= b.stems.length ? [a.stems, b.stems] : [b.stems, a.stems];
  const starts = (stems: readonly string[]): string[] =>
    stems.map((word) => (short.length > 1 ? word.slice(0, 3) : word));
  return starts(short).every((start) => starts(long).includes(start));
}

function fitsInTexts(groups: readonly (readonly PaperText[])[], candidates: readonly CandidatePhrase[]): PhraseFit[] {
  return candidates.map(({ stems, texts }) => ({
    stems,
    members: groups.map((all, group) => all.map((text) => (texts.get(group)?.has(text) ? 1 : 0))),
    inField: 0,
    usage: 1,
  }));
}

function sum(values: ArrayLike<number>): number {
  let total = 0;
  for (let at = 0; at < values.length; at++) total += values[at]!;
  return total;
}

/** An acronym and its long form have the same score; the long form comes first. */
function byScore(a: Offer, b: Offer): number {
  return (
    b.score - a.score ||
    a.group - b.group ||
    b.spelling.length - a.spelling.length ||
    (a.spelling < b.spelling ? -1 : 1)
  );
}
