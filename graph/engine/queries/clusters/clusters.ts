/** Which subjects the graph falls into, in two levels, with names that people of the field use. */

import type { Cluster, ClustersAnswer, ClustersQuery } from '../../../answers/clusters.ts';
import { paperFlags } from '../../../lineage/arrays/citation-graph.ts';
import { identity } from '../../../lineage/arrays/compressed-rows.ts';
import { keyPapersOf } from '../../../lineage/clusters/key-papers.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { listedPapers } from '../../papers/listed-papers.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { dividedGraph, mostCitedOf, mostDivided } from './divided-graph.ts';
import { groupNames } from './group-names.ts';
import { type SubjectParts, subjectParts, withPapers } from './subject-parts.ts';

/** Named of each subject. */
const keyPapers = 6;
/** A cluster with fewer records is named by its cited works too. */
const minRecords = 5;
/** How many of its most cited papers a subject lists in a large graph. */
const mostMembers = 500;
/** The most cited papers of all are named too: a picture of the field needs their subjects. */
const mostDrawn = 3000;

/** Lists the members known only from citations too, whatever the query says: one answer then serves both kinds of question. */
export async function clustersOf(
  store: GraphStore,
  loaded: LoadedGraph,
  query: ClustersQuery,
): Promise<ClustersAnswer> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const { best, meanAri, between, rest } = dividedGraph(graph, facts, query);
  const named = await namedMembers(store, loaded);
  const everyRecorded = membersOf(loaded, best, false);
  const [recorded, stubs] = [everyRecorded.map(named), membersOf(loaded, best, true).map(named)];
  const shown = Array.from(best.sizes.keys()).filter((number) => best.sizes[number]! >= query.smallest);
  const unsure = new Set(between);
  const members = recorded.map((papers, number) => [...papers, ...stubs[number]!]);
  const keys = recorded.map((papers, number) =>
    keyPapersOf(graph, [...papers, ...stubs[number]!], keyPapers, (citing) => best.clusterOf[citing] === number),
  );
  const naming = shown.map((number) =>
    recorded[number]!.length < minRecords ? [...recorded[number]!, ...stubs[number]!] : recorded[number]!,
  );
  const names = await groupNames(store, loaded, facts, naming);
  const partsOf = new Map<number, SubjectParts>();
  for (const number of shown) partsOf.set(number, await subjectParts(store, loaded, facts, recorded[number]!));
  const papers = await NumberedPapers.fetch(
    store,
    loaded,
    shown.flatMap((number) => [...keys[number]!, ...partsOf.get(number)!.parts.flatMap(({ keyPapers }) => keyPapers)]),
  );
  const clusters = shown.map(
    (number, at): Cluster => ({
      number,
      size: best.sizes[number]!,
      recorded: everyRecorded[number]!.length,
      terms: number === rest ? ['other papers'] : names[at]!.length > 0 ? names[at]! : [`cluster ${number + 1}`],
      parts: withPapers(partsOf.get(number)!, papers),
      keyPapers: keys[number]!.map((paper) => papers.paper(paper)),
      members: papers.ids(members[number]!),
      between: papers.ids(members[number]!.filter((paper) => unsure.has(paper))),
    }),
  );
  const shownPapers = clusters.reduce((sum, { size }) => sum + size, 0);
  return {
    query,
    quality: best.quality,
    seed: best.seed,
    agreement: meanAri,
    clusters,
    notShown: { clusters: best.clusterCount - clusters.length, papers: graph.paperCount - shownPapers },
    completeness: completenessOf(papers.all()),
  };
}

/** Chooses which papers of a subject to list: all of them, or in a large graph the most cited and those on reading lists. */
async function namedMembers(store: GraphStore, loaded: LoadedGraph): Promise<(papers: number[]) => number[]> {
  if (loaded.graph.paperCount <= mostDivided) return (papers) => papers;
  const drawn = mostCitedOf(loaded.graph, [...identity(loaded.graph.paperCount)], mostDrawn);
  const kept = new Set([...drawn, ...(await listedPapers(store, loaded))]);
  return (papers) => {
    const cited = new Set(mostCitedOf(loaded.graph, papers, mostMembers));
    return papers.filter((paper) => cited.has(paper) || kept.has(paper));
  };
}

/** The papers of each subject, oldest first: those with a record of their own, or those known only from citations. */
function membersOf(
  { graph }: LoadedGraph,
  { clusterOf, clusterCount }: { readonly clusterOf: Uint32Array; readonly clusterCount: number },
  areStubs: boolean,
): number[][] {
  const members: number[][] = Array.from({ length: clusterCount }, () => []);
  for (let paper = 0; paper < graph.paperCount; paper++) {
    const isStub = (graph.flags[paper]! & paperFlags.stub) !== 0;
    if (isStub === areStubs) members[clusterOf[paper]!]!.push(paper);
  }
  return members;
}
