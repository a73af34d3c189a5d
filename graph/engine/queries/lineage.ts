/**
 * What came before some papers (`ancestors`: along references, toward older ones), or what builds on them (`descendants`:
 * along citations, toward newer ones): the answer of the contract, with its bounds and gaps said.
 */
import type { Lineage, LineageQuery } from '../../answers/lineage.ts';
import { type CitationGraph, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { familyTree } from '../../lineage/descent/family-tree.ts';
import { type ShownPaper, type ShownPapers, shownPapers } from '../../lineage/paths/shown-papers.ts';
import { type Traversal, traverse } from '../../lineage/paths/traversal.ts';
import type { LineageDirection } from '../../model/citation.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf, scopeOf } from '../memory/loaded-graph.ts';
import { findPapers } from '../names/find-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { toPaper } from '../papers/to-paper.ts';
import { withLabels } from '../papers/with-labels.ts';
import { type About, type KnownSystems, papersAbout } from './papers-about.ts';

export const limitRule = 'nearer first, then more cited in this graph, then by id';

/** A question, and the only papers that its answer may show, by id; they do not stop the walk. */
export interface AskedLineage extends LineageQuery {
  readonly only?: readonly string[];
  /** Papers that it may not show. */
  readonly except?: readonly string[];
}

/** @throws StemmaError `not-found` for a root */
export async function lineageOf(
  store: GraphStore,
  loaded: LoadedGraph,
  asked: AskedLineage,
  knownSystems: KnownSystems,
): Promise<Lineage> {
  const { only: _, except: __, ...query } = asked;
  const { graph } = loaded;
  const roots = await findPapers(store, query.ids);
  const numbers = roots.map(({ id }) => numberOf(loaded, id));
  const walk = walkOf(graph, numbers, query);
  const about = await papersAbout(store, loaded, query, { roots: numbers, walk }, knownSystems);
  const shown = choose(graph, walk, asked, about);
  const parents = await parentsOf(loaded, numbers, shown.papers, query.direction);
  const stored = await store.papers(shown.papers.map(({ paper }) => graph.ids.at(paper)));
  const papers = shown.papers.flatMap(({ paper, depth }): Lineage['papers'] => {
    const found = stored.get(graph.ids.at(paper));
    if (found === undefined) return [];
    const parent = parents.get(paper);
    const place = parent === undefined ? {} : { parent: graph.ids.at(parent) };
    return [{ paper: toPaper(found, found.counts), depth, via: graph.ids.at(walk.via(paper)), ...place }];
  });
  const everyone = await withLabels(loaded, [
    ...roots.map((root) => toPaper(root, root.counts)),
    ...papers.map(({ paper }) => paper),
  ]);
  const isCut = shown.papers.length < shown.total;
  return {
    query: { ...query, ids: roots.map(({ id }) => id) },
    roots: everyone.slice(0, roots.length),
    papers: papers.map((each, at) => ({ ...each, paper: everyone[roots.length + at]! })),
    ...(about === null ? {} : { systems: about.systems }),
    citations: await store.citationsAmong(everyone.map(({ id }) => id)),
    truncated: isCut ? { shown: papers.length, total: shown.total, rule: limitRule } : null,
    completeness: completenessOf(everyone),
    reachedByDepth: walk.countsByDepth.slice(1),
    withoutYear: query.from === undefined && query.to === undefined ? 0 : countWithoutYear(graph, walk),
    scope: scopeOf(loaded),
  };
}

export function walkOf(graph: CitationGraph, roots: readonly number[], { direction, depth }: LineageQuery): Traversal {
  return traverse(graph, roots, direction, depth === 'all' ? {} : { maxDepth: depth });
}

/** At most `limit` of the papers that the question leaves. */
function choose(graph: CitationGraph, walk: Traversal, query: AskedLineage, about: About | null): ShownPapers {
  const only = query.only === undefined ? null : new Set(query.only.map((id) => graph.ids.numberOf(id)));
  const except = query.except && new Set(query.except.map((id) => graph.ids.numberOf(id)));
  const isShown = (paper: number): boolean =>
    (only?.has(paper) ?? true) && !except?.has(paper) && (about?.papers.has(paper) ?? true);
  return shownPapers(graph, walk, {
    limit: query.limit,
    ...((only ?? about ?? except) && { isShown }),
    ...yearOptions(query),
  });
}

/** The years of a question as `shownPapers` takes them. */
export function yearOptions({ from, to }: LineageQuery): { fromYear?: number; toYear?: number } {
  return { ...(from === undefined ? {} : { fromYear: from }), ...(to === undefined ? {} : { toYear: to }) };
}

/** A tree of more papers than this is nothing to draw, and costs more than the rest of the answer. */
const treePapers = 500;

async function parentsOf(
  loaded: LoadedGraph,
  roots: readonly number[],
  shown: readonly ShownPaper[],
  direction: LineageDirection,
): Promise<Map<number, number>> {
  if (shown.length > treePapers) return new Map();
  const numbers = shown.map(({ paper }) => paper);
  const facts = await loaded.facts([...roots, ...numbers]);
  const tree = familyTree(loaded.graph, facts, roots, numbers, direction);
  return new Map(tree.flatMap(({ paper, parent }) => (parent === null ? [] : [[paper, parent] as const])));
}

function countWithoutYear(graph: CitationGraph, { papers }: Traversal): number {
  let count = 0;
  for (const paper of papers) if (graph.years[paper] === unknownYear) count++;
  return count;
}
