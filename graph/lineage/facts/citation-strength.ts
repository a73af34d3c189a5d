/**
 * What is known of how much each citation matters, beside the arrays of the graph: a few bytes for each reference, none at all
 * while nothing is known of any.
 */
import type { CitationKind, Influence, MentionPlace } from '../../model/citation.ts';
import { citationKinds } from '../../model/citation.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { lowerBound } from '../arrays/sorted-numbers.ts';

/** A mention where a paper says what it rests on counts more than one in passing. */
const weightOfPlace: Readonly<Record<MentionPlace, number>> = {
  introduction: 1.5,
  background: 1.5,
  design: 1.2,
  other: 1,
  related: 0.5,
  conclusion: 0.5,
  evaluation: 0.2,
};

/** The kinds by which one paper comes from another. */
export const descentKinds: ReadonlySet<CitationKind> = new Set(citationKinds.slice(0, 4));

const mostMentions = 254;
const weightSteps = 10;

/** Beside `referenceTargets`; absent while nothing is known. */
export interface StrengthArrays {
  /** 0 unknown, else one more than the mentions. */
  readonly mentions?: Uint8Array | undefined;
  /** Weighted mentions in tenths. */
  readonly weights?: Uint16Array | undefined;
  /** 0 unknown, else one more than the place in `kinds`. */
  readonly kinds?: Uint8Array | undefined;
}

export class CitationStrength {
  readonly #graph: CitationGraph;
  #mentions: Uint8Array | undefined;
  #weights: Uint16Array | undefined;
  #kinds: Uint8Array | undefined;

  constructor(graph: CitationGraph, { mentions, weights, kinds: known }: StrengthArrays = {}) {
    this.#graph = graph;
    this.#mentions = mentions;
    this.#weights = weights;
    this.#kinds = known;
  }

  get arrays(): StrengthArrays {
    return { mentions: this.#mentions, weights: this.#weights, kinds: this.#kinds };
  }

  /** A citation that the graph does not have is ignored. */
  set(citing: number, cited: number, { mentions, where, how }: Influence): void {
    const at = this.#find(citing, cited);
    if (at < 0) return;
    const { citationCount } = this.#graph;
    if (mentions !== undefined) {
      this.#mentions ??= new Uint8Array(citationCount);
      this.#weights ??= new Uint16Array(citationCount);
      this.#mentions[at] = 1 + Math.min(mentions, mostMentions);
      this.#weights[at] = Math.round(weightSteps * weightedMentions(mentions, where));
    }
    if (how !== undefined) {
      this.#kinds ??= new Uint8Array(citationCount);
      this.#kinds[at] = 1 + citationKinds.indexOf(how);
    }
  }

  /**
   * Takes over what was known of a former graph's citations.
   * @param keptNumbers the number here of each of its papers whose references were not read again; -1: none
   * @param numberOf the same for any of its papers
   */
  addFrom(former: CitationStrength, keptNumbers: Int32Array, numberOf: (paper: number) => number): void {
    const { referenceOffsets, referenceTargets } = former.#graph;
    const { citationCount } = this.#graph;
    const some = former.#mentions ?? former.#kinds;
    if (some === undefined) return;
    const other = former.#kinds ?? some;
    let paper = 0;
    for (let e = nextKnown(some, other, 0); e < some.length; e = nextKnown(some, other, e + 1)) {
      while (referenceOffsets[paper + 1]! <= e) paper++;
      const at = keptNumbers[paper]! < 0 ? -1 : this.#find(keptNumbers[paper]!, numberOf(referenceTargets[e]!));
      // What was read again wins.
      if (at < 0 || this.#mentions?.[at] || this.#kinds?.[at]) continue;
      if (former.#mentions?.[e]) {
        this.#mentions ??= new Uint8Array(citationCount);
        this.#weights ??= new Uint16Array(citationCount);
        this.#mentions[at] = former.#mentions[e]!;
        this.#weights[at] = former.#weights![e]!;
      }
      if (former.#kinds?.[e]) {
        this.#kinds ??= new Uint8Array(citationCount);
        this.#kinds[at] = former.#kinds[e]!;
      }
    }
  }

  /** How often the citing paper mentions the cited one; undefined: unknown. */
  mentions(citing: number, cited: number): number | undefined {
    const at = this.#mentions === undefined ? -1 : this.#find(citing, cited);
    return at < 0 || this.#mentions![at] === 0 ? undefined : this.#mentions![at]! - 1;
  }

  /** The same, each mention weighted by where it stands. */
  weight(citing: number, cited: number): number | undefined {
    const at = this.#mentions === undefined ? -1 : this.#find(citing, cited);
    return at < 0 || this.#mentions![at] === 0 ? undefined : this.#weights![at]! / weightSteps;
  }

  kind(citing: number, cited: number): CitationKind | undefined {
    const at = this.#kinds === undefined ? -1 : this.#find(citing, cited);
    return at < 0 ? undefined : citationKinds[this.#kinds![at]! - 1];
  }

  /** Whether anything is known of how the paper speaks of any of its references. */
  knowsReferencesOf(citing: number): boolean {
    return largestIn(this.#graph, this.#mentions, citing) + largestIn(this.#graph, this.#kinds, citing) > 0;
  }

  /** What the citing paper states of any of its references. */
  kindsOf(citing: number): CitationKind[] {
    if (this.#kinds === undefined || largestIn(this.#graph, this.#kinds, citing) === 0) return [];
    const stated: CitationKind[] = [];
    for (const kind of rowIn(this.#graph, this.#kinds, citing)) if (kind > 0) stated.push(citationKinds[kind - 1]!);
    return stated;
  }

  /** How often the citing paper mentions the reference that it mentions most; 0 where that is unknown. */
  mostMentions(citing: number): number {
    return Math.max(0, largestIn(this.#graph, this.#mentions, citing) - 1);
  }

  #find(citing: number, cited: number): number {
    const { referenceOffsets, referenceTargets } = this.#graph;
    const end = referenceOffsets[citing + 1]!;
    const at = lowerBound(referenceTargets, referenceOffsets[citing]!, end, cited);
    return at < end && referenceTargets[at] === cited ? at : -1;
  }
}

/** The first place from `start` on where either array is not 0. */
function nextKnown(some: Uint8Array, other: Uint8Array, start: number): number {
  let e = start;
  while (e < some.length && (some[e]! | other[e]!) === 0) e++;
  return e;
}

/** What an array beside `referenceTargets` has of the references of one paper. */
function rowIn({ referenceOffsets }: CitationGraph, known: Uint8Array, citing: number): Uint8Array {
  return known.subarray(referenceOffsets[citing]!, referenceOffsets[citing + 1]!);
}

function largestIn({ referenceOffsets }: CitationGraph, known: Uint8Array | undefined, citing: number): number {
  if (known === undefined) return 0;
  let largest = 0;
  for (let e = referenceOffsets[citing]!; e < referenceOffsets[citing + 1]!; e++)
    if (known[e]! > largest) largest = known[e]!;
  return largest;
}

export function weightedMentions(mentions: number, where: readonly MentionPlace[] | undefined): number {
  if (where === undefined || where.length === 0) return mentions;
  const sum = where.reduce((all, place) => all + (weightOfPlace[place] ?? 1), 0);
  return (mentions * sum) / where.length;
}
