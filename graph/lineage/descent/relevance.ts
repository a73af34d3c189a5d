/**
 * How much a descendant is still about the roots. A paper that merely uses a root is cited for something else: few of those who
 * cite it cite the root too. What descends only through such papers has left the subject.
 */
import { type CitationGraph, citersOf, referencesOf } from '../arrays/citation-graph.ts';
import type { DescentFacts } from './descent.ts';
import type { TreePaper } from './family-tree.ts';

/** A paper passes the subject on in full if this share of its citers cite a root too. */
const fullShare = 0.5;
/** What is left with each further step. */
const perStep = 0.5;

/**
 * Returns a value in (0, 1] for each paper of a tree toward newer papers. Papers that cite a root have 1. Where it is known how a
 * paper speaks of its parent, that has decided already, and the paper has its parent's value.
 */
export function relevanceOf(
  graph: CitationGraph,
  { strength }: DescentFacts,
  roots: readonly number[],
  tree: readonly TreePaper[],
): Map<number, number> {
  const direct = new Set(roots.flatMap((root) => [...citersOf(graph, root)]));
  const passedOn = new Map<number, number>();
  const passes = (paper: number): number => {
    if (!passedOn.has(paper)) {
      const citers = citersOf(graph, paper);
      const share = (citers.filter((citing) => direct.has(citing)).length + 0.5) / (citers.length + 1);
      passedOn.set(paper, Math.min(1, share / fullShare) ** 2);
    }
    return passedOn.get(paper)!;
  };
  const relevance = new Map<number, number>();
  // A parent has the smaller number.
  for (const { paper, parent } of [...tree].sort((a, b) => a.paper - b.paper)) {
    const inherited = relevance.get(parent ?? -1) ?? 1;
    const isStated =
      parent !== null && (strength?.mentions(paper, parent) ?? strength?.kind(paper, parent)) !== undefined;
    if (direct.has(paper) || isStated) {
      relevance.set(paper, direct.has(paper) ? 1 : inherited);
      continue;
    }
    const through = [...referencesOf(graph, paper)].filter((cited) => direct.has(cited));
    const missed = through.reduce((product, cited) => product * (1 - perStep * passes(cited)), 1);
    relevance.set(paper, through.length === 0 ? perStep * inherited : 1 - missed);
  }
  return relevance;
}
