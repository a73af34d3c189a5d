/**
 * Applies the time policy after a change. It decides each group of papers in cycles by itself, so it need only see the papers that
 * were in cycles and those that a new citation may have put in one.
 */
import { paperFlags, referencesOf, unknownYear } from '../arrays/citation-graph.ts';
import { type CompressedRows, sortRow } from '../arrays/compressed-rows.ts';
import type { Steps } from '../arrays/steps.ts';
import type { ChangedTopology, IsFollowed } from './changed-topology.ts';
import { applyTimePolicy, type DatedPapers } from './time-policy.ts';

export interface ChangedCycles {
  readonly isFollowed: IsFollowed;
  /** Papers that were in cycles before the change, and those that are now. */
  readonly before: readonly number[];
  readonly after: readonly number[];
  /** Papers at either end of a former citation that is decided the other way now. */
  readonly turned: readonly number[];
}

export function* changedCycles(topology: ChangedTopology): Steps<ChangedCycles> {
  const { flags, paperCount } = topology.former;
  const before: number[] = [];
  for (let paper = 0; paper < paperCount; paper++) if (flags[paper]! & paperFlags.inMutualCitation) before.push(paper);
  const papers = [...new Set([...before, ...behindNewCitations(topology, before)])]
    .filter((paper) => !topology.gone.has(paper))
    .sort(topology.compare);
  yield;
  /** By place: one more than the rank among `papers`, later than the number; 0 for all others. */
  const local = new Int32Array(topology.count);
  papers.forEach((paper, rank) => {
    local[paper] = rank + 1;
  });
  const rows = citationsAmong(topology, papers, local);
  const timesCited = Uint32Array.from(papers, (paper) => topology.citersOf(paper).length);
  const { numberOf, mutualGroups } = yield* applyTimePolicy(rows, datesOf(topology, papers), timesCited);
  const turned: number[] = [];
  papers.forEach((citing, rank) => {
    local[citing] = numberOf[rank]! + 1;
    for (let e = rows.offsets[rank]!; e < rows.offsets[rank + 1]!; e++) {
      const cited = papers[rows.targets[e]!]!;
      const isTurned = numberOf[rows.targets[e]!]! < numberOf[rank]! !== cited < citing;
      if (isTurned && citing < paperCount && cited < paperCount) turned.push(citing, cited);
    }
  });
  const { isInTime } = topology;
  return {
    isFollowed: (citing, cited) =>
      local[citing] === 0 || local[cited] === 0 ? isInTime(citing, cited) : local[cited]! < local[citing]!,
    before,
    after: mutualGroups.flatMap((ranks) => Array.from(ranks, (rank) => papers[rank]!)),
    turned,
  };
}

/**
 * Finds papers among which all cycles with a new citation are. Most citations lead forward in the former order. A cycle must
 * also lead back, so it stays within a stretch that the others cover.
 */
function behindNewCitations(topology: ChangedTopology, inCycles: readonly number[]): Set<number> {
  const { former, isInTime } = topology;
  const position = positions(topology);
  const arcs = topology.added.map(([citing, cited]) => (isInTime(citing, cited) ? [cited, citing] : [citing, cited]));
  const backward = arcs.map(([first, second]): Stretch => [position(second!), position(first!)]);
  for (const citing of inCycles) {
    const last = referencesOf(former, citing).findLast((cited) => cited < citing || isInTime(citing, cited));
    if (last !== undefined) backward.push([citing, last]);
  }
  const stretches = united(backward.filter(([start, end]) => start <= end));
  const found = new Set<number>();
  for (const [first, second] of arcs as [number, number][]) {
    const end = endOfStretch(stretches, position(second));
    if (end === undefined || end !== endOfStretch(stretches, position(first))) continue;
    if (found.has(second) || (first >= former.paperCount && !hasEarlier(topology, first))) continue;
    const queue = [second];
    found.add(second);
    const reach = (paper: number) => {
      if (position(paper) <= end && !found.has(paper)) found.add(queue[queue.push(paper) - 1]!);
    };
    for (const paper of queue) topology.eachNeighbour(paper, 'after', isInTime, reach);
  }
  return found;
}

function hasEarlier(topology: ChangedTopology, paper: number): boolean {
  const { isInTime } = topology;
  return (
    topology.referencesOf(paper).some((cited) => isInTime(paper, cited)) ||
    topology.citersOf(paper).some((citing) => !isInTime(citing, paper))
  );
}

/** Former numbers, with new papers between them. Any position is correct; one by time keeps the stretches short. */
function positions({ former: { paperCount, times: formerTimes }, times, count }: ChangedTopology) {
  const ofNew = times.subarray(paperCount, count).map((time) => {
    let [low, high] = [0, paperCount];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (formerTimes[middle]! <= time || Number.isNaN(time)) low = middle + 1;
      else high = middle;
    }
    return low - 0.5;
  });
  return (paper: number): number => (paper < paperCount ? paper : ofNew[paper - paperCount]!);
}

type Stretch = [start: number, end: number];

/** Joins those that overlap; ascending. */
function united(stretches: Stretch[]): Stretch[] {
  const joined: Stretch[] = [];
  for (const [start, end] of stretches.sort(([a], [b]) => a - b)) {
    const last = joined.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else joined.push([start, end]);
  }
  return joined;
}

function endOfStretch(stretches: readonly Stretch[], position: number): number | undefined {
  let [low, high] = [0, stretches.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (stretches[middle]![1] < position) low = middle + 1;
    else high = middle;
  }
  const stretch = stretches[low];
  return stretch !== undefined && stretch[0] <= position ? stretch[1] : undefined;
}

function citationsAmong(topology: ChangedTopology, papers: readonly number[], local: Int32Array): CompressedRows {
  const all = papers.map((paper) => topology.referencesOf(paper));
  const offsets = new Uint32Array(papers.length + 1);
  const targets = new Uint32Array(all.reduce((sum, { length }) => sum + length, 0));
  let size = 0;
  for (let rank = 0; rank < all.length; rank++) {
    const row = all[rank]!;
    for (let at = 0; at < row.length; at++) if (local[row[at]!] !== 0) targets[size++] = local[row[at]!]! - 1;
    sortRow(targets, offsets[rank]!, size);
    offsets[rank + 1] = size;
  }
  return { offsets, targets: targets.subarray(0, size) };
}

function datesOf(topology: ChangedTopology, papers: readonly number[]): DatedPapers {
  const spans = papers.map((paper) => topology.spanOf(paper));
  return {
    firstDays: Int32Array.from(spans, ([first]) => first),
    lastDays: Int32Array.from(spans, ([, last]) => last),
    unsure: Uint8Array.from(papers, (paper) => Number(topology.years[paper] === unknownYear)),
  };
}
