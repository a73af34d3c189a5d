/** The reading order of version 0.1: given papers, each after those of them that it builds on (toward newer), and spread over weeks. */
import type { ReadingOrderAnswer } from '../../../answers/reading-order.ts';
import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import { rowOf, walkRows } from '../../../lineage/arrays/walk-rows.ts';
import { studyHours } from '../../../lineage/study/study-order.ts';
import { studyWeeks } from '../../../lineage/study/study-weeks.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import { type LoadedGraph, numberOf } from '../../memory/loaded-graph.ts';
import { findPapers } from '../../names/find-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { prerequisitesOf } from '../study/prerequisites.ts';

type Order = ReadingOrderAnswer['order'];

/** @throws StemmaError `not-found` */
export async function readingOrderOf(
  store: GraphStore,
  loaded: LoadedGraph,
  query: ReadingOrderAnswer['query'],
): Promise<ReadingOrderAnswer> {
  const idsOf = async (names: readonly string[]) => new Set((await findPapers(store, names)).map(({ id }) => id));
  const [asked, known] = [await idsOf(query.ids), await idsOf(query.known)];
  const limit = query.prerequisites ?? (asked.size === 1 ? 12 : 0);
  const of = { kind: 'section', text: '', papers: [...asked] } as const;
  const added = limit === 0 ? [] : (await prerequisitesOf(store, loaded, { of, limit, relatedLimit: 0 })).prerequisites;
  const byWorth = [...new Set([...asked, ...added.map(({ paper }) => paper.id)])];
  // Numbers are a topological order.
  const numbers = byWorth.map((id) => numberOf(loaded, id)).sort((a, b) => a - b);
  const [papers, facts] = [await NumberedPapers.fetch(store, loaded, numbers), await loaded.facts(numbers)];
  const after = nearestAncestors(loaded.graph, numbers);
  const order = numbers.map((paper, at) => ({
    paper: papers.paper(paper),
    after: papers.ids(after[at]!),
    asked: asked.has(papers.id(paper)),
    hours: studyHours(facts, paper),
  }));
  const { weeks, hoursPerWeek } = query;
  const unread = order.filter(({ paper }) => !known.has(paper.id));
  const plan = weeks === undefined || hoursPerWeek === undefined ? null : planOf(unread, byWorth, weeks, hoursPerWeek);
  return { query, order, plan, completeness: completenessOf(papers.all()) };
}

/** For each of some ascending papers, its ancestors among them that no other one lies between. One pass for each 32 papers. */
function nearestAncestors(graph: CitationGraph, papers: readonly number[]): number[][] {
  const rows = walkRows(graph, 'references', 'lineage');
  const nearest = papers.map((): number[] => []);
  const end = papers.at(-1)! + 1;
  for (let first = 0; first < papers.length; first += 32) {
    const block = papers.slice(first, first + 32);
    // A bit for each paper of the block that is reached, and that is reached through another of the papers.
    const [reached, behind] = [new Int32Array(end), new Int32Array(end)];
    for (let paper = block[0]!, at = first; paper < end; paper++) {
      for (const cited of rowOf(rows, paper)) {
        reached[paper]! |= reached[cited]!;
        behind[paper]! |= behind[cited]!;
      }
      if (paper !== papers[at]) continue;
      nearest[at]!.push(...block.filter((_, bit) => reached[paper]! & ~behind[paper]! & (1 << bit)));
      behind[paper] = reached[paper]!;
      if (at < first + 32) reached[paper]! |= 1 << (at - first);
      at++;
    }
  }
  return nearest;
}

/** Takes papers by worth, each only together with all that it requires. */
function planOf(
  order: Order,
  byWorth: readonly string[],
  weeks: number,
  hoursPerWeek: number,
): ReadingOrderAnswer['plan'] {
  const left = new Map(order.map((each) => [each.paper.id, each]));
  const sum = (some: Order) => some.reduce((all, { hours }) => all + hours, 0);
  let hoursLeft = weeks * hoursPerWeek;
  for (const id of byWorth) {
    const needed = new Set([id]);
    for (const each of needed) for (const before of left.get(each)?.after ?? []) needed.add(before);
    const hours = sum([...needed].flatMap((each) => left.get(each) ?? []));
    if (hours > hoursLeft) continue;
    hoursLeft -= hours;
    for (const each of needed) left.delete(each);
  }
  const planned = order.filter(({ paper }) => !left.has(paper.id));
  const places = studyWeeks([...planned.keys()], { weeks, hoursPerWeek }, (at) => planned[at]!.hours);
  const week = (read: Order) => ({
    papers: read.map(({ paper }) => paper.id),
    hours: sum(read),
    overfull: sum(read) > hoursPerWeek,
  });
  return {
    weeks: Array.from({ length: weeks }, (_, at) => week((places[at] ?? []).map((place) => planned[place]!))),
    hours: sum(planned),
    leftOut: [...left.keys()],
  };
}
