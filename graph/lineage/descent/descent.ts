/**
 * How likely a paper comes from one that it cites: what experts name as its source, and what a family tree draws.
 *
 * Evidence is added up: what the newer paper takes from the older one where that is stated, titles that share rare words,
 * shared references and citers, how often the newer paper mentions the older one, a shared author, how much the older one is
 * cited, also by the newer one's other references. What is unknown counts as usual, never as none.
 *
 * Of the sources that readers of 415 papers named (PST-Bench), it finds from titles and citations alone a mean average
 * precision of .33. Fitted weights do worse on papers that they were not fitted to.
 */
import type { CitationKind } from '../../model/citation.ts';
import { clamp } from '../../model/clamp.ts';
import { type CitationGraph, citersOf, referencesOf, unknownYear } from '../arrays/citation-graph.ts';
import { commonCount } from '../arrays/sorted-numbers.ts';
import { descentKinds, weightedMentions } from '../facts/citation-strength.ts';
import { type PaperFacts, sharedAuthors } from '../facts/paper-facts.ts';
import { ReferenceTitles } from './reference-titles.ts';

/** What is known beside who cites whom. */
export type DescentFacts = Pick<PaperFacts, 'titles'> & Partial<Pick<PaperFacts, 'authors' | 'strength'>>;

/** The parts of a score, each already weighted. */
export interface DescentScore {
  readonly total: number;
  readonly title: number;
  readonly near: number;
  readonly author: number;
  readonly mentions: number;
  readonly stated: number;
  /** How much of the newer paper's descent this citation carries, in [0, 1]. */
  readonly certainty: number;
  /** How much of the older paper's influence goes on to what builds on the newer one, in [0, 1]. */
  readonly onward: number;
}

/** Of a newer paper with more citers every second, third … is looked at, and stands for those between. */
const mostCiters = 32;
const unknownYearsBetween = 8;
const mostYearsBetween = 30;
const usualMentions = 1;
/** So often a paper mentions what it comes from, where it does not state so. */
const often = 5;
const twice = 2;
/** Without labels, one mention is enough if titles, neighbours and authors add up to this score. */
const alike = 1.5;
/** What only uses a paper comes from it when much of it is about that. */
const usedOften = 3;
/** What a paper is compared with is another answer of the same time, unless it is so many years older. */
const rivalYears = 4;
/** A stated descent outweighs all else but another one; what is only compared or named in passing is seldom an origin. */
const statedWeights: Readonly<Record<CitationKind, number>> = {
  'builds-on': 10,
  extends: 10,
  answers: 8.5,
  'alternative-to': 8.5,
  uses: 0.5,
  compares: -1.5,
  background: -1.5,
};

/** What is known of the citation itself, without the graph around it. @param mentions weighted by where they stand */
export function statedScore(
  mentions: number | undefined,
  kind: CitationKind | undefined,
): Pick<DescentScore, 'mentions' | 'stated'> {
  // What is stated to be taken is mentioned: where none was counted, the count missed it.
  const counted = mentions === 0 && kind !== undefined ? usualMentions : (mentions ?? usualMentions);
  return {
    mentions: 1.5 * Math.log2(1 + counted),
    stated: kind === undefined ? 0 : statedWeights[kind],
  };
}

/** Scores the references of one paper as its origin. */
export class Descent {
  readonly #graph: CitationGraph;
  readonly #facts: DescentFacts;
  readonly #newer: number;
  readonly #references: Uint32Array;
  readonly #citers: Uint32Array;
  readonly #someCiters: Uint32Array;
  readonly #titles: ReferenceTitles;
  /** What the newer paper states of any of its references. */
  readonly #kinds: readonly CitationKind[];
  readonly #mostMentions: number;

  constructor(graph: CitationGraph, facts: DescentFacts, newer: number) {
    this.#graph = graph;
    this.#facts = facts;
    this.#newer = newer;
    this.#references = referencesOf(graph, newer);
    this.#citers = citersOf(graph, newer);
    this.#someCiters = eachNth(this.#citers, this.#stepOfCiters());
    this.#titles = new ReferenceTitles(facts.titles, newer, this.#references);
    this.#kinds = facts.strength?.kindsOf(newer) ?? [];
    this.#mostMentions = facts.strength?.mostMentions(newer) ?? 0;
  }

  /**
   * Whether the newer paper comes from the older one at all: because it states so, or speaks of it again and again. Where nothing is
   * known of how a paper speaks of its references, each may be its origin.
   * @param asked which of the two the reader asked about: then what is used counts too, and of the newer one what it rests on
   */
  isFrom(older: number, asked: 'newer' | 'older' | null): boolean {
    const { strength } = this.#facts;
    const kind = strength?.kind(this.#newer, older);
    const mentions = strength?.mentions(this.#newer, older);
    const hasOrigin = this.#kinds.some((each) => descentKinds.has(each));
    if (kind === 'background') return false;
    if (kind === 'compares') return asked === 'newer' && this.#yearsSince(older) > rivalYears;
    if (kind === 'uses') return asked === 'newer' || (asked === 'older' && !hasOrigin && this.#dependsOn(older));
    if (kind !== undefined) return true;
    if (mentions === undefined) return this.#kinds.length === 0;
    // Web pages and products are mentioned too, mostly without a year.
    if (this.#graph.years[older] === unknownYear) return false;
    if (this.#kinds.length === 0) return mentions >= Math.min(twice, this.#mostMentions) || this.#isAlike(older);
    if (asked === 'newer') return mentions >= Math.min(twice, this.#mostMentions);
    return mentions >= (hasOrigin ? often : Math.min(often, Math.max(twice, this.#mostMentions)));
  }

  #isAlike(older: number): boolean {
    const { title, near, author } = this.from(older);
    return title + near + author >= alike;
  }

  /** Whether a use counts as descent: the newer paper mentions the older one only in its introduction or background, or often. */
  #dependsOn(older: number): boolean {
    const { strength } = this.#facts;
    const [mentions, weight] = [strength?.mentions(this.#newer, older), strength?.weight(this.#newer, older)];
    if (mentions === undefined || weight === undefined) return true;
    const isIntroduced = mentions > 0 && weight >= weightedMentions(mentions, ['introduction']);
    return isIntroduced || mentions >= Math.min(usedOften, Math.max(twice, this.#mostMentions));
  }

  /** What the certainty cannot exceed, without a look at the graph. */
  mostCertain(older: number): number {
    const { strength } = this.#facts;
    const [kind, mentions] = [strength?.kind(this.#newer, older), strength?.mentions(this.#newer, older)];
    return certaintyOf(kind, mentions, Number.POSITIVE_INFINITY);
  }

  /** @param older a paper that the newer one cites */
  from(older: number): DescentScore {
    const { authors, strength } = this.#facts;
    const citers = citersOf(this.#graph, older);
    const title = 6 * this.#titles.likenessTo(older);
    const near = 4 * this.#nearness(older, citers);
    const author = authors !== undefined && sharedAuthors(authors, this.#newer, older) > 0 ? 1.5 : 0;
    const kind = strength?.kind(this.#newer, older);
    const { mentions, stated } = statedScore(strength?.weight(this.#newer, older), kind);
    const fame = 0.15 * Math.log(1 + citers.length);
    const inside = 0.5 * Math.log(1 + commonCount(this.#references, citers));
    const total = title + near + author + mentions + stated + fame + inside - 0.03 * this.#yearsSince(older);
    const certainty = certaintyOf(kind, strength?.mentions(this.#newer, older), title + near);
    const onward = kind === undefined || descentKinds.has(kind) ? certainty : onwardThroughOthers;
    return { total, title, near, author, mentions, stated, certainty, onward };
  }

  #nearness(older: number, citers: Uint32Array): number {
    const references = referencesOf(this.#graph, older);
    const coupled =
      references.length === 0
        ? 0
        : commonCount(this.#references, references) / Math.sqrt(this.#references.length * references.length);
    if (this.#citers.length === 0) return 2 * coupled;
    const together = this.#stepOfCiters() * commonCount(this.#someCiters, citers);
    return coupled + together / Math.sqrt((this.#citers.length + 3) * (citers.length + 3));
  }

  #stepOfCiters(): number {
    return Math.ceil(this.#citers.length / mostCiters);
  }

  #yearsSince(older: number): number {
    const [from, to] = [this.#graph.years[older]!, this.#graph.years[this.#newer]!];
    if (from === unknownYear || to === unknownYear) return unknownYearsBetween;
    return clamp(to - from, 0, mostYearsBetween);
  }
}

const usedOrNamed = { uses: 0.5, compares: 0.15, background: 0.05 } as const;
/** What uses a thing, or is compared with it, does not hand it on: else half the field would come from every tool. */
const onwardThroughOthers = 0.01;

/** Whether what builds on the newer paper comes from the older one too. */
export function isHandedOn({ onward }: DescentScore): boolean {
  return onward > onwardThroughOthers;
}

/** All where descent is stated, little where the older paper is only used once or named. */
function certaintyOf(kind: CitationKind | undefined, mentions: number | undefined, likeness: number): number {
  const mentioned = mentions === undefined ? 1 : Math.min(1, (mentions + 0.5) / 5);
  if (kind !== undefined) return descentKinds.has(kind) ? 1 : usedOrNamed[kind as keyof typeof usedOrNamed] * mentioned;
  return Math.min(0.8, 0.3 + likeness / 10, mentioned);
}

function eachNth(papers: Uint32Array, n: number): Uint32Array {
  if (n < 2) return papers;
  const some = new Uint32Array(Math.ceil(papers.length / n));
  for (let at = 0; at < some.length; at++) some[at] = papers[at * n]!;
  return some;
}
