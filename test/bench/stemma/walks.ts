import { walkRows } from '../../../graph/lineage/arrays/walk-rows.ts';
import { stronglyConnected } from '../../../graph/lineage/loading/strongly-connected.ts';
import { distance } from '../../../graph/lineage/paths/shortest-paths.ts';
import { traverse } from '../../../graph/lineage/paths/traversal.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { quantile, wallMsOf } from '../measure.ts';
import type { Recorder } from './recorder.ts';

const randomPairs = 2000;

export function measureWalks(recorder: Recorder): void {
  const { graph, questions } = recorder;
  const { hubs, pairs } = questions;
  const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
  recorder.measure('descendants', () =>
    sum(hubs.map((hub) => traverse(graph, [hub], 'descendants', everything).papers.length)),
  );
  recorder.measure('three-steps', () =>
    sum(hubs.map((hub) => traverse(graph, [hub], 'descendants', { ...everything, maxDepth: 3 }).papers.length)),
  );
  recorder.measure('distances', () =>
    sum(
      hubs.map((hub) =>
        traverse(graph, [hub], 'descendants', everything).countsByDepth.reduce(
          (all, count, depth) => all + count * depth,
          0,
        ),
      ),
    ),
  );
  recorder.measure('pairs', () => sum(pairs.map(([newer, older]) => distance(graph, newer, older, everything))));
  recorder.measure('components', () => stronglyConnected(walkRows(graph, 'citations', 'all'), 'last').count);
  if (recorder.wants('random-pairs')) measureRandomPairs(recorder);
}

const everything = { within: 'all' } as const;

/** How long single questions take, one by one: the slowest hundredth is what a reader notices. */
function measureRandomPairs(recorder: Recorder): void {
  const { graph } = recorder;
  const random = randomNumbers(7);
  const paper = (): number => Math.floor(random() * graph.paperCount);
  const pairs = Array.from({ length: randomPairs }, () => [paper(), paper()].sort((a, b) => b - a) as [number, number]);
  // The least of some runs, since another program may take the processor in the middle of one.
  const times = pairs.map(([newer, older]) =>
    Math.min(...Array.from({ length: 4 }, () => wallMsOf(() => distance(graph, newer, older)))),
  );
  recorder.figure('randomPairMedianMs', quantile(times, 0.5));
  recorder.figure('randomPairP99Ms', quantile(times, 0.99));
}
