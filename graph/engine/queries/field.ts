/**
 * The whole collection on one picture: the papers that reading lists name, then those most cited in the graph, and the
 * citations among them, each with how much the newer paper builds on the older one.
 */
import type { FieldAnswer, FieldQuery } from '../../answers/lineage.ts';
import { type CitationGraph, paperFlags } from '../../lineage/citation-graph.ts';
import { Descent } from '../../lineage/descent.ts';
import { citationsAmong, lineageAmong } from '../../lineage/lineage-dag.ts';
import { topPapers } from '../../lineage/ranked-papers.ts';
import { transitiveReduction } from '../../lineage/transitive-reduction.ts';
import { rowOf, rowStart } from '../../lineage/walk-rows.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { completenessOf } from '../completeness.ts';
import { findPapers } from '../find-papers.ts';
import type { LoadedGraph } from '../loaded-graph.ts';
import { nextTurn } from '../next-turn.ts';
import { NumberedPapers } from '../numbered-papers.ts';
import { byYearThenId } from '../paper-order.ts';

const rule = 'those of the reading lists first, then those most cited in this graph';
/** A collection with fewer papers of its own also shows what several of them cite. */
const fewPapers = 100;
const severalCitations = 2;

export async function fieldOf(store: GraphStore, loaded: LoadedGraph, query: FieldQuery): Promise<FieldAnswer> {
  const { graph } = loaded;
  const listed = await listedPapers(store, loaded);
  const scores = citationCounts(graph);
  const asked = query.ids === undefined ? null : await numbersOf(store, loaded, query.ids);
  const [firstChoice, others] = asked === null ? [[...listed], othersOf(graph, listed, scores)] : [asked, []];
  const first = topPapers(graph, firstChoice, scores, query.limit);
  const rest = topPapers(graph, others, scores, query.limit - first.length);
  const numbers = [...first, ...rest].map(({ paper }) => paper);
  const papers = await NumberedPapers.fetch(store, loaded, numbers);
  const shown = numbers.map((number) => ({ paper: papers.paper(number), listed: listed.has(number) }));
  const total = firstChoice.length + others.length;
  return {
    query,
    papers: shown.sort((a, b) => byYearThenId(a.paper, b.paper)),
    citations: await citationsOf(loaded, numbers),
    truncated: numbers.length < total ? { shown: numbers.length, total, rule } : null,
    completeness: completenessOf(papers.all()),
  };
}

/** Papers that no list names: those with a record of their own; in a small collection also what several papers cite. */
function othersOf(graph: CitationGraph, listed: ReadonlySet<number>, citations: Float64Array): Uint32Array {
  const recorded = notListed(graph, listed, (paper) => (graph.flags[paper]! & paperFlags.stub) === 0);
  if (listed.size + recorded.length >= fewPapers) return recorded;
  const isRecorded = new Set(recorded);
  return notListed(graph, listed, (paper) => isRecorded.has(paper) || citations[paper]! >= severalCitations);
}

function notListed(
  { paperCount }: CitationGraph,
  listed: ReadonlySet<number>,
  isWanted: (paper: number) => boolean,
): Uint32Array {
  const papers = new Uint32Array(paperCount);
  let count = 0;
  for (let paper = 0; paper < paperCount; paper++) if (isWanted(paper) && !listed.has(paper)) papers[count++] = paper;
  return papers.subarray(0, count);
}

async function numbersOf(store: GraphStore, { numberOf }: LoadedGraph, ids: readonly string[]): Promise<number[]> {
  const papers = await findPapers(store, ids);
  return papers.flatMap(({ id }) => numberOf.get(id) ?? []);
}

export async function listedPapers(store: GraphStore, { numberOf }: LoadedGraph): Promise<Set<number>> {
  const listed = new Set<number>();
  for (const { id } of await store.lists()) {
    await nextTurn();
    const ids = (await store.list(id))?.entries.flatMap(({ papers }) => papers) ?? [];
    // Entries may name papers by former ids.
    for (const paper of (await store.resolve(ids)).values()) {
      const number = numberOf.get(paper);
      if (number !== undefined) listed.add(number);
    }
  }
  return listed;
}

function citationCounts({ paperCount, citationOffsets }: CitationGraph): Float64Array {
  const counts = new Float64Array(paperCount);
  for (let paper = 0; paper < paperCount; paper++)
    counts[paper] = citationOffsets[paper + 1]! - citationOffsets[paper]!;
  return counts;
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
  const implied = new Set<string>();
  for (let citing = 0; citing < dag.paperCount; citing++) {
    const start = rowStart(dag.references, citing);
    rowOf(dag.references, citing).forEach((cited, i) => {
      if (isEssential[start + i] === 0) implied.add(`${citing} ${cited}`);
    });
  }
  const { papers, references } = citationsAmong(graph, numbers, 'all');
  const citations: FieldAnswer['citations'][number][] = [];
  papers.forEach((number, citing) => {
    const descent = new Descent(graph, facts, number);
    for (let e = references.offsets[citing]!; e < references.offsets[citing + 1]!; e++) {
      const cited = references.targets[e]!;
      const essential = !implied.has(`${citing} ${cited}`);
      const older = papers[cited]!;
      const strength = older < number ? Math.round(100 * descent.from(older).total) / 100 : 0;
      citations.push({ citing: graph.ids[number]!, cited: graph.ids[older]!, essential, strength });
    }
  });
  return citations.sort(byEnds);
}

function byEnds(a: { citing: string; cited: string }, b: { citing: string; cited: string }): number {
  if (a.citing !== b.citing) return a.citing < b.citing ? -1 : 1;
  return a.cited < b.cited ? -1 : 1;
}
