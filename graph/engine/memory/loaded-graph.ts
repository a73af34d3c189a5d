/** The data behind an answer: the arrays of the whole graph, or of the scope that was loaded for it. */
import type { Scope } from '../../answers/paper.ts';
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import type { NamedPapers } from './paper-names.ts';

export interface LoadedGraph {
  readonly graph: CitationGraph;
  /** The store's change counter that the arrays are not older than. */
  readonly version: number;
  /** Papers of the whole graph that cite this one, also those that a scope leaves out. */
  readonly citationCount: (paper: number) => number;
  /** What is known of papers beside who cites whom: of all, or on a scope of `papers` alone. */
  readonly facts: (papers: readonly number[]) => Promise<PaperFacts>;
  /** What papers are called: of the whole graph. */
  readonly names: () => Promise<NamedPapers>;
  /** null: the whole graph. */
  readonly scope: LoadedScope | null;
}

export interface LoadedScope extends Scope {
  /** All chains of up to so many citations between the two papers asked about are in the scope. */
  readonly chainsUpTo?: number;
}

/** Thrown by an answer that met a paper which the arrays do not know yet: the store changed in between. */
export class StaleGraphError extends Error {}

/** @throws StaleGraphError when the arrays do not know the paper yet */
export function numberOf(loaded: LoadedGraph, id: string): number {
  const number = loaded.graph.ids.numberOf(id);
  if (number === undefined) throw new StaleGraphError(id);
  return number;
}

/** For answers that mention a scope only where there is one. */
export function scopeIfAny(loaded: LoadedGraph): { readonly scope?: Scope } {
  const scope = scopeOf(loaded);
  return scope === null ? {} : { scope };
}

/** The scope as answers say it; `approximate` is added to what was known when it was loaded. */
export function scopeOf({ scope }: LoadedGraph, approximate: readonly string[] = []): Scope | null {
  if (scope === null) return null;
  const { papers, citations, truncated, reason } = scope;
  return { papers, citations, truncated, reason, approximate: [...new Set([...scope.approximate, ...approximate])] };
}
