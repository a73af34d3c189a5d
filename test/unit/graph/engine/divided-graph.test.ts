import { expect, it } from 'vitest';
import { toFacts } from '../../../../graph/engine/memory/load-facts.ts';
import { dividedGraph, mostDivided } from '../../../../graph/engine/queries/clusters/divided-graph.ts';
import { buildGraph } from '../../../../graph/lineage/loading/build-graph.ts';
import { knownPapers } from '../../../bench/answers/known-papers.ts';
import { randomNumbers } from '../../../bench/data/copying-model.ts';

it('finds the subjects that were planted in a whole field, also for papers that nobody cites', async () => {
  const [subjects, random] = [5, randomNumbers(1)];
  const referenceOf = (paper: number) => {
    const subject = random() < 0.9 ? paper % subjects : Math.floor(subjects * random());
    return subjects * Math.floor((paper / subjects) * random() ** 2) + subject;
  };
  const { graph } = buildGraph(
    Array.from({ length: mostDivided + subjects }, (_, handle) => ({
      ...{ handle, id: String(handle).padStart(6, '0'), year: 1970 + Math.floor(handle / 1000) },
      ...{ publishedOn: null, stub: false, references: Array.from({ length: 6 }, () => referenceOf(handle)) },
    })),
  );
  const facts = toFacts(graph, await knownPapers(graph, [], []));
  const { clusterOf } = dividedGraph(graph, facts, { resolution: 1, seed: 1, runs: 1 }).best;
  const planted = (paper: number) => Number(graph.ids.at(paper)) % subjects;
  const found = Array.from({ length: subjects }, (_, at) => clusterOf[graph.ids.numberOf(`00000${at}`)!]);
  expect(new Set(found).size).toBe(subjects);
  const right = clusterOf.filter((cluster, paper) => cluster === found[planted(paper)]);
  expect(right.length / graph.paperCount).toBeGreaterThan(0.97);
});

it('puts papers that cite only works without a record into the cluster of those that share them', async () => {
  const [records, subjects, random] = [1500, 3, randomNumbers(2)];
  const stubOf = (paper: number) => records + subjects * Math.floor(200 * random() ** 2) + (paper % subjects);
  const { graph } = buildGraph(
    Array.from({ length: mostDivided + 1 }, (_, handle) => ({
      ...{ handle, id: String(handle).padStart(6, '0'), year: handle < records ? 2020 : 1990, publishedOn: null },
      stub: handle >= records,
      references: Array.from({ length: handle < records ? 8 : 0 }, () => stubOf(handle)),
    })),
  );
  const facts = toFacts(graph, await knownPapers(graph, [], []));
  const { best, rest } = dividedGraph(graph, facts, { resolution: 1, seed: 1, runs: 1 });
  const planted = new Map<number, Set<number>>();
  for (let handle = 0; handle < records; handle++) {
    const cluster = best.clusterOf[graph.ids.numberOf(String(handle).padStart(6, '0'))!]!;
    planted.set(cluster, (planted.get(cluster) ?? new Set()).add(handle % subjects));
  }
  expect(planted.has(rest!)).toBe(false);
  expect([...planted.values()].every(({ size }) => size === 1)).toBe(true);
});
