/**
 * Places papers by their citations with fCoSE (Balci and Dogrusoz, "fCoSE: A Fast Compound Graph Layout Algorithm with
 * Constraint Support", 2022). Its spectral phase is random, so it starts from places chosen here instead: the same papers
 * always give the same picture.
 */
import cytoscape from 'cytoscape';
import fcose, { type FcoseLayoutOptions } from 'cytoscape-fcose';
import { addTo } from '../../graph/model/group-by.ts';
import type { Point } from '../layouts/rounded-path.ts';

cytoscape.use(fcose);

export interface NetworkPaper {
  readonly id: string;
  readonly cluster: number | undefined;
}

interface Link {
  readonly citing: string;
  readonly cited: string;
}

type Places = ReadonlyMap<string, Point>;
type Neighbours = ReadonlyMap<string, ReadonlySet<string>>;

/** With a spring for every citation, all papers would collapse into one ball. */
const springsPerPaper = 3;
const sameClusterBonus = 0.3;
const spacing = 45;
const goldenAngle = Math.PI * (3 - Math.sqrt(5));

/**
 * Returns a place for each paper, in arbitrary units. Citations of other papers are ignored.
 * @param before places to start from, so that added papers change the picture little
 */
export function networkLayout(papers: readonly NetworkPaper[], citations: readonly Link[], before?: Places): Places {
  const sorted = [...papers].sort((a, b) => (a.id < b.id ? -1 : 1));
  const neighbours = neighboursOf(sorted, citations);
  const start = before === undefined ? byCluster(sorted, neighbours) : besideNeighbours(before, neighbours);
  if (papers.length < 2) return start;
  // Numbers as ids: fCoSE keeps its nodes in plain objects.
  const keys = new Map(sorted.map(({ id }, at) => [id, String(at)]));
  const cy = cytoscape({
    headless: true,
    layout: { name: 'preset' },
    elements: {
      nodes: sorted.map(({ id }) => ({ data: { id: keys.get(id)! }, position: { ...start.get(id)! } })),
      edges: springsOf(sorted, neighbours).map(([a, b]) => ({ data: { source: keys.get(a)!, target: keys.get(b)! } })),
    },
  });
  const options = {
    name: 'fcose',
    randomize: false,
    animate: false,
    fit: false,
    tile: false,
    idealEdgeLength: () => spacing,
    // Stiff springs make papers with many of them oscillate, and strong gravity stirs the clusters together.
    edgeElasticity: (edge) => 1.5 / Math.max(edge.source().degree(false), edge.target().degree(false)),
    gravity: 0.02,
    gravityRange: 1.5,
    nodeRepulsion: () => 10_000,
    initialEnergyOnIncremental: before === undefined ? 0.2 : 0.1,
    numIter: 400,
  } satisfies FcoseLayoutOptions;
  cy.layout(options).run();
  const places = new Map(sorted.map(({ id }) => [id, { ...cy.getElementById(keys.get(id)!).position() }]));
  cy.destroy();
  return places;
}

function neighboursOf(papers: readonly NetworkPaper[], citations: readonly Link[]): Neighbours {
  const neighbours = new Map(papers.map(({ id }) => [id, new Set<string>()]));
  for (const { citing, cited } of citations) {
    if (citing === cited || !neighbours.has(citing) || !neighbours.has(cited)) continue;
    neighbours.get(citing)!.add(cited);
    neighbours.get(cited)!.add(citing);
  }
  return new Map([...neighbours].map(([id, others]) => [id, new Set([...others].sort())]));
}

/** Joins each paper to the neighbours with which it shares the largest part of its other neighbours. */
function springsOf(papers: readonly NetworkPaper[], neighbours: Neighbours): (readonly [string, string])[] {
  const clusterOf = new Map(papers.map(({ id, cluster }) => [id, cluster]));
  const springs = new Map<string, readonly [string, string]>();
  for (const [id, own] of neighbours) {
    const ranked = [...own].map((other) => {
      const theirs = neighbours.get(other)!;
      const shared = [...own].filter((each) => theirs.has(each)).length;
      const bonus = clusterOf.get(id) === clusterOf.get(other) ? sameClusterBonus : 0;
      return { other, score: (1 + shared) / (own.size + theirs.size - shared) + bonus };
    });
    for (const { other } of ranked.sort((a, b) => b.score - a.score).slice(0, springsPerPaper)) {
      const pair = id < other ? ([id, other] as const) : ([other, id] as const);
      springs.set(pair.join('\n'), pair);
    }
  }
  return [...springs.values()];
}

/** Gives each cluster a sector of a disc, next to the cluster that it cites most. Well-linked papers start near the centre. */
function byCluster(papers: readonly NetworkPaper[], neighbours: Neighbours): Places {
  const clusters = new Map<number | undefined, string[]>();
  for (const { id, cluster } of papers) addTo(clusters, cluster, id);
  const left = [...clusters.values()].sort((a, b) => b.length - a.length);
  const places = new Map<string, Point>();
  for (let members = left.shift(); members !== undefined; members = left.shift()) {
    const [first, { length }] = [places.size, members];
    members.sort((a, b) => neighbours.get(b)!.size - neighbours.get(a)!.size);
    members.forEach((id, at) => {
      const angle = (2 * Math.PI * first + ((at * goldenAngle) % (2 * Math.PI)) * length) / papers.length;
      places.set(id, polar({ x: 0, y: 0 }, spacing * Math.sqrt((papers.length * (at + 1)) / length), angle));
    });
    const linked = new Set(members.flatMap((id) => [...neighbours.get(id)!]));
    const share = (ids: readonly string[]) => ids.filter((id) => linked.has(id)).length / ids.length;
    left.sort((a, b) => share(b) - share(a));
  }
  return places;
}

/** Starts each added paper beside the centre of its placed neighbours. */
function besideNeighbours(before: Places, neighbours: Neighbours): Places {
  return new Map(
    [...neighbours].map(([id, others], at) => {
      const near = [...others].flatMap((other) => before.get(other) ?? []);
      const mean = (axis: keyof Point) => near.reduce((sum, place) => sum + place[axis] / near.length, 0);
      return [id, before.get(id) ?? polar({ x: mean('x'), y: mean('y') }, 2 * spacing, at * goldenAngle)];
    }),
  );
}

function polar({ x, y }: Point, radius: number, angle: number): Point {
  return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
}
