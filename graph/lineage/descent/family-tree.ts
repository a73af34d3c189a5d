/**
 * The family tree of an answer. Downwards, toward newer papers, each hangs from the paper of the answer that it most likely
 * comes from (`descent.ts`). Upwards, each hangs from the paper through which most of it reached the root: the chain of
 * citations whose certainties multiply to the most.
 */
import type { LineageDirection } from '../../model/citation.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { referencesAmong } from '../arrays/lineage-dag.ts';
import { checkedRoots } from '../paths/traversal.ts';
import { Descent, type DescentFacts, type DescentScore, isHandedOn } from './descent.ts';

export interface TreePaper {
  readonly paper: number;
  /**
   * Of `descendants`: a root or paper of the answer that this one cites; of `ancestors`: one that cites it. Null for a
   * paper with no such citation, which happens when papers in between were filtered out.
   */
  readonly parent: number | null;
  /** Why this parent; null without one. */
  readonly score: DescentScore | null;
}

/** What a parent loses that hardly comes from the root itself: the reader asked about the root. */
const lostBonus = 2;
/** Two mentions and nothing else in common are no descent, where nobody asked about the newer paper itself. */
const surely = 0.35;
/** Of two chains that are equally sure, the shorter. */
const perStep = 0.9;

/**
 * The parent of each of `papers`, in their order; roots have none and are not given. Papers that come from elsewhere, and only cite the
 * others or are cited by them in passing, are left out. `direction` says where the answer
 * lies, seen from the roots. Only citations that lineage follows count; ties go to the older parent.
 *
 * @param kept papers that stay even if a root is linked with them only in passing; `all`: every paper stays
 * @throws StemmaError `bad-input` for a number that is no paper
 */
export function familyTree(
  graph: CitationGraph,
  facts: DescentFacts,
  roots: ArrayLike<number>,
  papers: ArrayLike<number>,
  direction: LineageDirection,
  kept: ReadonlySet<number> | 'all' = new Set(),
): TreePaper[] {
  const isRoot = new Set(checkedRoots(graph, roots));
  const inAnswer = referencesAmong(graph, [...isRoot, ...checkedRoots(graph, papers)], 'lineage');
  const places =
    direction === 'descendants'
      ? placesBelow(graph, facts, isRoot, inAnswer)
      : placesAbove(graph, facts, isRoot, inAnswer);
  const isWanted = (paper: number, parent: number): boolean =>
    places.get(paper) === elsewhere && (kept === 'all' || (kept.has(paper) && isRoot.has(parent)));
  for (const [paper, place] of placesInPassing(graph, facts, inAnswer, direction, isWanted)) places.set(paper, place);
  return Array.from(papers).flatMap((paper) => {
    const place = places.get(paper);
    if (isRoot.has(paper) || place === elsewhere) return [];
    return { paper, parent: place?.parent ?? null, score: place?.score ?? null };
  });
}

/** The place of a paper that cites the answer, or is cited by it, and belongs to another family. */
const elsewhere = null;

/** Roots have no place. What only uses another paper, or is only used, ends its branch. */
function hasHeirs(place: Place | null | undefined): boolean {
  return place === undefined || (place !== elsewhere && isHandedOn(place.score));
}

interface Place {
  readonly parent: number;
  readonly score: DescentScore;
  /** What places are compared by. */
  readonly worth: number;
}

/**
 * Toward newer papers: the reference that the paper most likely comes from. A cited paper has the smaller number, so its own
 * place is known when those that cite it are looked at.
 */
function placesBelow(
  graph: CitationGraph,
  facts: DescentFacts,
  isRoot: ReadonlySet<number>,
  inAnswer: ReadonlyMap<number, readonly number[]>,
): Map<number, Place | null> {
  const places = new Map<number, Place | null>();
  const reached = new Map([...isRoot].map((root) => [root, 1]));
  for (const [newer, candidates] of inAnswer) {
    if (isRoot.has(newer)) continue;
    const descent = candidates.length === 0 ? undefined : new Descent(graph, facts, newer);
    if (candidates.length > 0) places.set(newer, elsewhere);
    for (const parent of candidates) {
      if (!hasHeirs(places.get(parent)) || !descent!.isFrom(parent, isRoot.has(parent) ? 'older' : null)) continue;
      const score = descent!.from(parent);
      keepBetter(places, newer, { parent, score, worth: score.total - lostBonus * (1 - (reached.get(parent) ?? 0)) });
    }
    const place = places.get(newer);
    if (place) reached.set(newer, place.score.onward * (reached.get(place.parent) ?? 0));
  }
  return places;
}

/** Toward older papers. A citing paper has the larger number, so its own place is known when its references are looked at. */
function placesAbove(
  graph: CitationGraph,
  facts: DescentFacts,
  isRoot: ReadonlySet<number>,
  inAnswer: ReadonlyMap<number, readonly number[]>,
): Map<number, Place | null> {
  const places = new Map<number, Place | null>();
  const reached = new Map([...isRoot].map((root) => [root, 1]));
  for (const [parent, references] of [...inAnswer].reverse()) {
    const place = places.get(parent);
    if (place) reached.set(parent, perStep * place.score.onward * (reached.get(place.parent) ?? 0));
    const candidates = references.filter((older) => !isRoot.has(older));
    const descent = candidates.length === 0 ? undefined : new Descent(graph, facts, parent);
    for (const older of candidates) {
      const sure = reached.get(parent) ?? 0;
      // A chain that can be no surer than the one known changes nothing.
      if ((places.get(older)?.worth ?? 0) > descent!.mostCertain(older) * sure) continue;
      const isFrom = hasHeirs(place) && descent!.isFrom(older, isRoot.has(parent) ? 'newer' : null);
      const score = isFrom ? descent!.from(older) : null;
      const isCounted = facts.strength?.mentions(parent, older) !== undefined;
      if (score !== null && (isRoot.has(parent) || !isCounted || score.certainty >= surely)) {
        keepBetter(places, older, { parent, score, worth: score.certainty * sure });
      } else if (!places.has(older)) places.set(older, elsewhere);
    }
  }
  return places;
}

/** Hangs papers that do not descend from the answer on their strongest citation. */
function placesInPassing(
  graph: CitationGraph,
  facts: DescentFacts,
  inAnswer: ReadonlyMap<number, readonly number[]>,
  direction: LineageDirection,
  isWanted: (paper: number, parent: number) => boolean,
): Map<number, Place | null> {
  const places = new Map<number, Place | null>();
  for (const [newer, references] of inAnswer) {
    let descent: Descent | undefined;
    for (const older of references) {
      const [paper, parent] = direction === 'descendants' ? [newer, older] : [older, newer];
      if (!isWanted(paper, parent)) continue;
      descent ??= new Descent(graph, facts, newer);
      const score = descent.from(older);
      keepBetter(places, paper, { parent, score, worth: score.total });
    }
  }
  return places;
}

function keepBetter(places: Map<number, Place | null>, paper: number, place: Place): void {
  const former = places.get(paper) ?? undefined;
  const better =
    former === undefined ||
    place.worth > former.worth ||
    (place.worth === former.worth && place.parent < former.parent);
  if (better) places.set(paper, place);
}
