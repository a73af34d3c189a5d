/**
 * The whole collection on one picture: the papers that reading lists name, then those most cited in the graph, with a
 * record or without, and the citations among them, each with how much the newer paper builds on the older one.
 */
import type { FieldAnswer, FieldQuery } from '../../answers/lineage.ts';
import { type CitationGraph, paperFlags, recordedPapers, timesCited } from '../../lineage/arrays/citation-graph.ts';
import { identity, inverse } from '../../lineage/arrays/compressed-rows.ts';
import { citationsAmong, lineageAmong } from '../../lineage/arrays/lineage-dag.ts';
import { mostCitedThenOldest } from '../../lineage/arrays/ranked-papers.ts';
import { rowStart } from '../../lineage/arrays/walk-rows.ts';
import { Descent } from '../../lineage/descent/descent.ts';
import { hasRole, type PaperFacts, renown } from '../../lineage/facts/paper-facts.ts';
import { transitiveReduction } from '../../lineage/paths/transitive-reduction.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { findPapers } from '../names/find-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { listedPapers } from '../papers/listed-papers.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';
import { byYearThenId } from '../papers/paper-order.ts';

const rule =
  'those of the reading lists first, then those most cited here and worldwide, with a share for recent years';
/** A collection with fewer papers of its own also shows what several of them cite. */
const fewPapers = 100;
const severalCitations = 2;
/** Papers of the last years have had no time to be cited. They take at most this share of the room from older ones. */
const recent = { years: 6, maxShare: 2 / 3 } as const;
const classic = { minCitations: 10, maxShare: 1 / 3 } as const;

export async function fieldOf(store: GraphStore, loaded: LoadedGraph, query: FieldQuery): Promise<FieldAnswer> {
  const { graph } = loaded;
  const listed = await listedPapers(store, loaded);
  const firstChoice = query.ids === undefined ? [...listed] : await numbersOf(store, loaded, query.ids);
  const facts = await loaded.facts([]);
  const best = (papers: Uint32Array, limit: number): number[] => bestOf(graph, facts, papers, limit);
  const classics = query.ids === undefined ? classicsOf(graph, facts, listed, query.limit) : [];
  const others = query.ids === undefined ? othersOf(graph, new Set([...listed, ...classics])) : new Uint32Array();
  // A list that fits is shown whole; a longer one, such as an export, makes room for the classics.
  const room = firstChoice.length <= query.limit ? query.limit : query.limit - classics.length;
  const first = [...best(new Uint32Array(firstChoice), room), ...classics].slice(0, query.limit);
  const numbers = [...first, ...best(others, query.limit - first.length)];
  const papers = await NumberedPapers.fetch(store, loaded, numbers);
  const shown = numbers.map((number) => ({ paper: papers.paper(number), listed: listed.has(number) }));
  const total = firstChoice.length + classics.length + others.length;
  return {
    query,
    papers: shown.sort((a, b) => byYearThenId(a.paper, b.paper)),
    citations: await citationsOf(loaded, numbers),
    truncated: numbers.length < total ? { shown: numbers.length, total, rule } : null,
    completeness: completenessOf(papers.all()),
  };
}

/** Returns the best known papers, of which each recent year has at least the share that it has of all. */
function bestOf(graph: CitationGraph, facts: PaperFacts, papers: Uint32Array, limit: number): number[] {
  const top = (some: Uint32Array, count: number) =>
    mostCitedThenOldest(graph, some, count, (paper) => renown(graph, facts, paper));
  const best = top(papers, limit);
  if (papers.length <= limit) return best;
  const last = papers.reduce((year, paper) => Math.max(year, graph.years[paper]!), 0);
  const ofRecentYears = Array.from({ length: recent.years }, (_, age) => {
    const own = papers.filter((paper) => graph.years[paper] === last - age);
    return top(own, Math.round((limit * own.length) / papers.length));
  });
  const sure = best.slice(0, Math.ceil((1 - recent.maxShare) * limit));
  return [...new Set([...sure, ...ofRecentYears.flat(), ...best])].slice(0, limit);
}

/** Returns the works without a record that are among the most cited of all, the most cited first. */
function classicsOf(graph: CitationGraph, facts: PaperFacts, listed: ReadonlySet<number>, limit: number): number[] {
  const cited = identity(graph.paperCount).filter((paper) => timesCited(graph, paper) >= classic.minCitations);
  return mostCitedThenOldest(graph, cited, limit)
    .filter((paper) => hasRole(facts, paper, 'citedWork') && !hasRole(facts, paper, 'tool') && !listed.has(paper))
    .slice(0, classic.maxShare * limit);
}

/** Papers that no list names: those with a record of their own; in a small collection also what several papers cite. */
function othersOf(graph: CitationGraph, listed: ReadonlySet<number>): Uint32Array {
  const flags = graph.flags.slice();
  // Pass over the listed papers as if they were stubs.
  for (const paper of listed) flags[paper] = paperFlags.stub;
  const recorded = recordedPapers({ flags });
  if (listed.size + recorded.length >= fewPapers) return recorded;
  const isWanted = (paper: number) => recorded.includes(paper) || timesCited(graph, paper) >= severalCitations;
  return identity(graph.paperCount).filter((paper) => !listed.has(paper) && isWanted(paper));
}

async function numbersOf(store: GraphStore, { graph }: LoadedGraph, ids: readonly string[]): Promise<number[]> {
  const papers = await findPapers(store, ids);
  return papers.flatMap(({ id }) => graph.ids.numberOf(id) ?? []);
}

/**
 * Citations that lineage sets aside (against time) imply nothing and are implied by nothing: they are essential, and say
 * nothing of what builds on what.
 */
async function citationsOf(loaded: LoadedGraph, numbers: readonly number[]): Promise<FieldAnswer['citations']> {
  const { graph } = loaded;
  const facts = await loaded.facts(numbers);
  const dag = lineageAmong(graph, numbers);
  const isEssential = transitiveReduction(dag);
  const { papers, references } = citationsAmong(graph, numbers, 'all');
  const ids = Array.from(papers, (paper) => graph.ids.at(paper));
  const byId = identity(papers.length).sort((a, b) => graph.ids.compare(papers[a]!, papers[b]!));
  const rank = inverse(byId);
  return [...byId].flatMap((citing) => {
    const descent = new Descent(graph, facts, papers[citing]!);
    const row = references.targets.subarray(references.offsets[citing]!, references.offsets[citing + 1]!);
    // The citations that lineage follows begin the row, in the same order as in `dag`.
    const first = rowStart(dag.references, citing);
    return [...row.keys()]
      .sort((a, b) => rank[row[a]!]! - rank[row[b]!]!)
      .map((at) => ({
        citing: ids[citing]!,
        cited: ids[row[at]!]!,
        essential: row[at]! > citing || isEssential[first + at] !== 0,
        strength: row[at]! > citing ? 0 : Math.round(100 * descent.from(papers[row[at]!]!).total) / 100,
      }));
  });
}
