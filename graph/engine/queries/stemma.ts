/**
 * The family tree of an answer: what builds on some papers (`descendants`, toward newer) or what they build on (`ancestors`,
 * toward older), each paper hanging from the one that it most likely comes from, with the reason.
 */
import type { LineageQuery, StemmaAnswer } from '../../answers/lineage.ts';
import { haveShortNames } from '../../layout/picture-labels.ts';
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import { familyTree, type TreePaper } from '../../lineage/descent/family-tree.ts';
import { cutTree, worthOf } from '../../lineage/descent/family-tree-cut.ts';
import { relevanceOf } from '../../lineage/descent/relevance.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import { type ShownPaper, type ShownPapers, shownPapers } from '../../lineage/paths/shown-papers.ts';
import type { Traversal } from '../../lineage/paths/traversal.ts';
import type { Citation } from '../../model/citation.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf, scopeOf } from '../memory/loaded-graph.ts';
import { findPapers } from '../names/find-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { listedPapers } from '../papers/listed-papers.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';
import { measuredReason, statedReason } from '../papers/why-descent.ts';
import { walkOf, yearOptions } from './lineage.ts';
import { type About, type KnownSystems, papersAbout } from './papers-about.ts';
import { nearness } from './released/fields.ts';
import { landmarksAmong, treeCandidates } from './tree-candidates.ts';
import { treeThemes } from './tree-themes.ts';

export interface StemmaQuery extends LineageQuery {
  /** Papers of the answer whose branches are shown whole, beyond the limit; ids that are not in it change nothing. */
  readonly open: readonly string[];
  /** Also show papers that cite, or are cited, only in passing. */
  readonly passing?: boolean;
  /** Replaces the limit if the tree opens with themes, which have room for more papers. */
  readonly themedLimit?: number | undefined;
}

const cutRule =
  'listed and well-known papers, then those that most surely come from the root and are most cited, each with the papers between';

/** @throws StemmaError `not-found` for a root */
export async function stemmaOf(
  store: GraphStore,
  loaded: LoadedGraph,
  { open, passing = false, themedLimit = 0, ...query }: StemmaQuery,
  knownSystems: KnownSystems,
): Promise<StemmaAnswer> {
  const { graph } = loaded;
  const opened = await numbersOf(store, loaded, open);
  const rootPapers = await findPapers(store, query.ids);
  const roots = rootPapers.map(({ id }) => numberOf(loaded, id));
  const listed = await listedPapers(store, loaded);
  const walk = walkOf(graph, roots, query);
  const about = await papersAbout(store, loaded, query, { roots, walk }, knownSystems);
  const considered = await treeCandidates(loaded, { roots, walk }, query, about?.papers ?? listed);
  const numbers = considered.papers.map(({ paper }) => paper);
  const facts = await loaded.facts([...roots, ...numbers]);
  const landmarks = landmarksAmong(graph, facts, considered.papers, query.limit);
  const kept = passing ? 'all' : new Set([...landmarks, ...numbers.filter((paper) => listed.has(paper))]);
  const family = familyTree(graph, facts, roots, numbers, query.direction, kept);
  // Papers that do not fit the words still decide who belongs to the family. Those that fit then find their parents among each other.
  const fitting = about && family.map(({ paper }) => paper).filter((paper) => about.papers.has(paper));
  const whole = fitting === null ? family : familyTree(graph, facts, roots, fitting, query.direction, 'all');
  const relevance = query.direction === 'descendants' ? relevanceOf(graph, facts, roots, family) : undefined;
  const worth = worthOf(graph, whole, facts.worldwide, relevance);
  const { papers: tree, hidden } = cutTree(graph, whole, query.limit, opened, { listed, landmarks, worth });
  const papers = await NumberedPapers.fetch(store, loaded, [...roots, ...tree.map(({ paper }) => paper)]);
  const counted = about === null ? considered : narrowed(graph, walk, query, considered, about);
  const truncated = truncation(tree.length, whole.length, counted);
  if (
    themedLimit > query.limit &&
    truncated !== null &&
    !haveShortNames(tree.map(({ paper }) => papers.paper(paper)))
  ) {
    const larger = await stemmaOf(store, loaded, { ...query, open, passing, limit: themedLimit }, knownSystems);
    if (larger.themes.length > 0) return larger;
  }
  const walked = new Map(considered.papers.map((shown) => [shown.paper, shown]));
  const all = papers.all();
  const citations = await store.citationsAmong(all.map(({ id }) => id));
  const reasons = new BranchReasons(loaded, facts, citations, query.direction);
  return {
    query: { ...query, ids: rootPapers.map(({ id }) => id) },
    roots: roots.map((root) => ({
      paper: papers.paper(root),
      hidden: hidden.get(root) ?? 0,
      listed: listed.has(root),
    })),
    papers: tree.map((each) => ({
      paper: papers.paper(each.paper),
      depth: walked.get(each.paper)!.depth,
      parent: each.parent === null ? null : papers.id(each.parent),
      nearness: each.parent === null ? null : nearness(graph, each.paper, each.parent, roots.includes(each.parent)),
      relevance: Number((relevance?.get(each.paper) ?? 1).toPrecision(2)),
      why: reasons.of(each),
      hidden: hidden.get(each.paper) ?? 0,
      listed: listed.has(each.paper),
    })),
    ...(about === null ? {} : { systems: about.systems }),
    themes: await treeThemes(store, loaded, facts, { worth, relevance }, new Set(tree.map(({ paper }) => paper))),
    citations,
    truncated,
    inPassing: counted.total - (truncated?.total ?? whole.length),
    completeness: completenessOf(all),
    scope: scopeOf(loaded),
  };
}

/** The candidates that fit the words, and how many papers of the walk do. */
function narrowed(
  graph: CitationGraph,
  walk: Traversal,
  query: LineageQuery,
  { papers }: ShownPapers,
  about: About,
): ShownPapers {
  const isShown = (paper: number): boolean => about.papers.has(paper);
  const { total } = shownPapers(graph, walk, { ...yearOptions(query), isShown, limit: 1 });
  return { papers: papers.filter(({ paper }) => isShown(paper)), total };
}

async function numbersOf(store: GraphStore, { graph }: LoadedGraph, ids: readonly string[]): Promise<Set<number>> {
  if (ids.length === 0) return new Set();
  const resolved = [...(await store.resolve(ids)).values()];
  return new Set(resolved.flatMap((id) => graph.ids.numberOf(id) ?? []));
}

/** Says of each branch why it is there. */
class BranchReasons {
  readonly #loaded: LoadedGraph;
  readonly #facts: PaperFacts;
  readonly #stated: ReadonlyMap<string, string>;
  readonly #direction: LineageQuery['direction'];

  constructor(
    loaded: LoadedGraph,
    facts: PaperFacts,
    citations: readonly Citation[],
    direction: LineageQuery['direction'],
  ) {
    this.#loaded = loaded;
    this.#facts = facts;
    this.#direction = direction;
    this.#stated = new Map(
      citations.flatMap((citation) => {
        const reason = statedReason(citation);
        return reason === undefined ? [] : [[`${citation.citing} ${citation.cited}`, reason] as const];
      }),
    );
  }

  of({ paper, parent, score }: TreePaper): string | null {
    if (parent === null || score === null) return null;
    const { graph } = this.#loaded;
    const [newer, older] = this.#direction === 'descendants' ? [paper, parent] : [parent, paper];
    const stated = this.#stated.get(`${graph.ids.at(newer)} ${graph.ids.at(older)}`);
    return stated ?? measuredReason(graph, this.#facts, [newer, older], score);
  }
}

/** Papers beyond those considered count where there was no room for all that belong: some of them may belong too. */
function truncation(
  shown: number,
  belonging: number,
  { papers, total: walked }: { readonly papers: readonly ShownPaper[]; readonly total: number },
): StemmaAnswer['truncated'] {
  if (shown === belonging && (belonging < papers.length || papers.length === walked)) return null;
  const rule = papers.length < walked ? `${cutRule}; of the ${papers.length} nearest and most cited` : cutRule;
  return { shown, total: belonging + walked - papers.length, rule };
}
