/** Divides some papers into subjects, and names each as people of the field do. */
import type { Cluster } from '../../../answers/clusters.ts';
import { compareRuns } from '../../../lineage/clusters/cluster-stability.ts';
import { keyPapersOf } from '../../../lineage/clusters/key-papers.ts';
import { divide, likenessesAmong } from '../../../lineage/clusters/subjects.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import type { NumberedPapers } from '../../papers/numbered-papers.ts';
import { groupNames } from './group-names.ts';

/** Fewer papers are of one piece; more would take long. */
const divided = { fewest: 20, most: 2000 } as const;
const keyPapers = 3;

export interface SubjectPart {
  /** Topics that its papers carry, or else words by which its titles differ from the others. */
  readonly terms: readonly string[];
  readonly papers: readonly number[];
  /** Most cited from within. */
  readonly keyPapers: readonly number[];
  /** Papers that other seeds put elsewhere. */
  readonly between: readonly number[];
}

export interface SubjectParts {
  readonly parts: readonly SubjectPart[];
  readonly quality: number;
  readonly seed: number;
  /** Mean adjusted Rand index of the runs. */
  readonly agreement: number;
}

export interface PartsOptions {
  readonly resolution?: number;
  readonly seed?: number;
  readonly runs?: number;
}

/** Largest first. One part or none: the papers are of one piece. */
export async function subjectParts(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  papers: readonly number[],
  { resolution = 1, seed = 1, runs = 1 }: PartsOptions = {},
): Promise<SubjectParts> {
  if (papers.length < divided.fewest || papers.length > divided.most) {
    return { parts: [], quality: 0, seed, agreement: 1 };
  }
  const pairs = likenessesAmong(loaded.graph, facts, papers);
  const { best, meanAri, between } = compareRuns(
    Array.from({ length: runs }, (_, run) => divide(pairs, { resolution, seed: seed + run })),
  );
  const { clusterOf, clusterCount } = best;
  const unsure = new Set(between.map((place) => papers[place]!));
  const members = Array.from({ length: clusterCount }, (_, part) => papers.filter((_, at) => clusterOf[at] === part));
  // Three topics together are no name for a few papers.
  const names = await groupNames(store, loaded, facts, members, 2);
  const parts = members.map(
    (own, part): SubjectPart => ({
      terms: names[part]!.length > 0 ? names[part]! : [`cluster ${part + 1}`],
      papers: own,
      keyPapers: keyPapersOf(loaded.graph, own, keyPapers),
      between: own.filter((paper) => unsure.has(paper)),
    }),
  );
  return { parts, quality: best.quality, seed: best.seed, agreement: meanAri };
}

/** The second level as answers show it. */
export function withPapers({ parts }: SubjectParts, papers: NumberedPapers): Cluster['parts'] {
  return parts.map((part) => ({
    terms: part.terms,
    keyPapers: part.keyPapers.map((paper) => papers.paper(paper)),
    members: papers.ids(part.papers),
  }));
}
