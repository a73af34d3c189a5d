/**
 * A family tree too large to draw, cut to the papers that surely come from its root and on which much of the answer rests. What
 * hangs from a paper that only names the root in passing goes first.
 */

import { addCount } from '../../model/group-by.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { referencesAmong } from '../arrays/lineage-dag.ts';
import { compareByAge } from '../arrays/ranked-papers.ts';
import type { TreePaper } from './family-tree.ts';

export interface CutTree {
  /** In the order given. A kept paper keeps all papers between it and the root. */
  readonly papers: readonly TreePaper[];
  /** For each paper (or root) where branches were cut: how many papers hung below the cut. */
  readonly hidden: ReadonlyMap<number, number>;
}

export interface CutPreferences {
  /** Kept before all others. */
  readonly listed?: ReadonlySet<number>;
  /** Kept next. */
  readonly landmarks?: ReadonlySet<number>;
  /** See `worthOf`. */
  readonly worth?: ReadonlyMap<number, number>;
}

/** What the logarithm of worldwide citations counts beside that of citations in the answer. */
const worldwideWeight = 0.5;
/** What a citation by nobody but its parent counts. */
const aloneCited = 0.2;

/**
 * At most `limit` papers by worth, each with its parents. Ties: older, then number. Beyond the limit, everything that the cut would hide below one of `opened` is kept too.
 */
export function cutTree(
  graph: CitationGraph,
  tree: readonly TreePaper[],
  limit: number,
  opened: ReadonlySet<number> = new Set(),
  { listed, landmarks, worth = worthOf(graph, tree) }: CutPreferences = {},
): CutTree {
  if (tree.length <= limit) return { papers: tree, hidden: new Map() };
  const parentOf = new Map(tree.map(({ paper, parent }) => [paper, parent]));
  const kept = new Set<number>();
  const rank = (paper: number): number => (listed?.has(paper) ? 0 : landmarks?.has(paper) ? 1 : 2);
  for (const paper of [...worth.keys()].sort((a, b) => rank(a) - rank(b))) {
    const branch: number[] = [];
    for (let at: number | null = paper; at !== null && parentOf.has(at) && !kept.has(at); at = parentOf.get(at)!) {
      branch.push(at);
    }
    if (kept.size + branch.length <= limit) for (const each of branch) kept.add(each);
    if (kept.size === limit) break;
  }
  const hidden = new Map<number, number>();
  const shown = new Set(kept);
  for (const { paper, parent } of tree) {
    if (kept.has(paper)) continue;
    let at = parent;
    while (at !== null && parentOf.has(at) && !kept.has(at)) at = parentOf.get(at)!;
    if (at === null) continue;
    if (opened.has(at)) shown.add(paper);
    else addCount(hidden, at);
  }
  return { papers: tree.filter(({ paper }) => shown.has(paper)), hidden };
}

/**
 * Returns the worth of each paper, the highest first: how surely a paper belongs to the root, times the logarithm of what else in the answer cites it. Below the root a citation
 * counts as surely as the citing paper comes from the root itself. Above it, what its parent alone cites goes first.
 * @param worldwide citations by paper number; 0: unknown
 * @param relevance see `relevanceOf`
 */
export function worthOf(
  graph: CitationGraph,
  tree: readonly TreePaper[],
  worldwide?: Uint32Array,
  relevance?: ReadonlyMap<number, number>,
): Map<number, number> {
  const certainties = certaintyOfBranches(tree);
  const [all, sure] = [new Map<number, number>(), new Map<number, number>()];
  for (const [citing, references] of referencesAmong(graph, [...certainties.keys()], 'all')) {
    for (const cited of references) {
      addCount(all, cited);
      addCount(sure, cited, certainties.get(citing)!);
    }
  }
  const worth = new Map(
    tree.map(({ paper, parent }) => {
      // Numbers follow lineage: a parent with the larger number cites the paper.
      const isAbove = parent !== null && parent > paper;
      const cited = isAbove ? aloneCited + (all.get(paper) ?? 0) - 1 : 1 + (sure.get(paper) ?? 0);
      const fame = Math.log2(1 + cited) + worldwideWeight * Math.log2(1 + (worldwide?.[paper] ?? 0));
      return [paper, certainties.get(paper)! * fame * (relevance?.get(paper) ?? 1)] as const;
    }),
  );
  return new Map([...worth].sort(([a, worthA], [b, worthB]) => worthB - worthA || compareByAge(graph, a, b)));
}

/** The certainty of a paper's own link, times what every link between it and the root hands on. */
function certaintyOfBranches(tree: readonly TreePaper[]): Map<number, number> {
  const links = new Map(tree.map((each) => [each.paper, each]));
  const handedOn = new Map<number, number>();
  for (const { paper } of tree) {
    const branch: TreePaper[] = [];
    let at = links.get(paper);
    while (at !== undefined && !handedOn.has(at.paper)) {
      branch.push(at);
      at = at.parent === null ? undefined : links.get(at.parent);
    }
    let share = at === undefined ? 1 : handedOn.get(at.paper)!;
    for (const each of branch.reverse()) {
      share *= each.score?.onward ?? 0;
      handedOn.set(each.paper, share);
    }
  }
  return new Map(
    tree.map(({ paper, parent, score }) => {
      const reached = parent === null ? 1 : (handedOn.get(parent) ?? 1);
      return [paper, (score?.certainty ?? 0) * reached];
    }),
  );
}
