/** From the answer to what the map draws: labels, colors and sizes are chosen here, places by the layouts. */

import { paperWeights } from '../../graph/layout/stemma-rows.ts';
import { citationsWorldwide } from '../../graph/model/coverage.ts';
import { labelsOf } from '../../graph/model/paper-label.ts';
import { shorten } from '../../graph/model/shorten.ts';
import type { Paper } from '../api/client.ts';
import { clusterSlots } from '../layouts/cluster-slots.ts';
import { fieldLayout } from '../layouts/field-layout.ts';
import { networkScene } from '../layouts/network-scene.ts';
import { outlineLayout } from '../layouts/outline-layout.ts';
import type { Scene, StageSize } from '../layouts/scene.ts';
import { type StemmaInput, stemmaLayout } from '../layouts/stemma-layout.ts';
import { strongestLinks } from '../layouts/strongest-links.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName, type NamedCluster } from '../state/belonging.ts';
import { axisHeight } from './ground-layers.ts';
import { fieldFontSize, fontOf, treeFontSize } from './labels-layer.ts';
import type { LaneName, MapModel, NodeLook } from './map-model.ts';

export interface ModelInput {
  readonly answer: Answer;
  readonly clusters: readonly NamedCluster[];
  readonly clusterOf: ReadonlyMap<string, number>;
  readonly size: StageSize;
}

/** Narrower than this a tree reads from top to bottom. */
const outlineBelow = 560;
/** In square pixels, with room for a name. */
const areaOfPaper = 3200;
/** A system is drawn as a paper with so many citations at least: a smaller square looks like a dot. */
const leastOfSystem = 12;
/** The number of citations at which a tree's marks stop growing. */
const largestMark = 140;
const longestLabel = 36;
const outlineRow = 34;

export function makeModel({ answer, clusters, clusterOf, size }: ModelInput): MapModel {
  const slots = clusterSlots(clusters);
  const labels = labelsOf(answer.papers.map(({ paper }) => paper));
  const slotOf = ({ id }: Paper) => slots.get(clusterOf.get(id) ?? -1) ?? null;
  const root = answer.papers.find(({ side }) => side === 'root');
  const rootSlot = root === undefined ? null : slotOf(root.paper);
  const kind = answer.kind === 'stemma' && size.width < outlineBelow ? 'outline' : answer.kind;
  const weightOf = markWeights(answer.papers.map(({ paper }) => paper));
  const looks = new Map(
    answer.papers.map((each): [string, NodeLook] => [
      each.paper.id,
      {
        label: `${each.paper.retracted === true ? '✕ ' : ''}${shorten(labels.get(each.paper.id)!, longestLabel)}${each.listed === true ? ' ★' : ''}`,
        suffix: each.hidden > 0 ? `${each.hidden} more` : '',
        note: kind === 'outline' ? yearNote(each.paper, labels.get(each.paper.id)!) : '',
        slot: slotOf(each.paper) ?? (each.isSystem === true ? rootSlot : null),
        isRoot: each.side === 'root',
        isSystem: each.isSystem === true,
        isListed: each.listed === true,
        isStub: each.paper.status === 'stub',
        importance: weightOf(each.paper),
      },
    ]),
  );
  const lanes = answer.lanes === undefined ? clusterLanes(clusters, clusterOf) : partLanes(answer.lanes, looks);
  const sceneOf = (): Scene => {
    if (kind === 'field') return fieldScene(answer, looks, lanes, size);
    if (kind !== 'network') return treeScene(kind, answer, looks, size);
    const nodes = [...looks].map(([id, { importance }]) => ({ id, citations: importance, ...answer.places!.get(id)! }));
    return networkScene(nodes, answer.citations, size);
  };
  return {
    key: `${answer.key} ${kind} ${size.width} ${size.height}`,
    kind,
    scene: sceneOf(),
    room: size,
    looks,
    citations: answer.citations,
    highlighted: answer.highlighted,
    laneNames: lanes.names,
  };
}

/**
 * Worldwide counts span five orders of magnitude. A power maps them, in their order, into the range that marks can show.
 * A paper without such a count weighs its citations in the graph.
 */
function markWeights(papers: readonly Paper[]): (paper: Paper) => number {
  const highest = Math.max(largestMark, ...papers.map(({ counts }) => counts.worldwide ?? 0));
  const power = Math.log(largestMark) / Math.log(highest);
  return (paper) =>
    paper.counts.worldwide === undefined ? paper.counts.citations : citationsWorldwide(paper) ** power;
}

/** The year, unless the label says it. */
function yearNote({ year }: Paper, label: string): string {
  return year === null || label.endsWith(String(year)) ? '' : String(year);
}

function fieldScene(answer: Answer, looks: ReadonlyMap<string, NodeLook>, lanes: Lanes, room: StageSize): Scene {
  const measure = measureIn(fontOf(fieldFontSize));
  const laneOf = new Map(
    answer.papers.map(({ paper: { id } }) => {
      const lane = lanes.of.get(id) ?? -1;
      return [id, lanes.names.has(lane) ? lane : null] as const;
    }),
  );
  const links = strongestLinks(answer.citations, (id) => laneOf.get(id));
  const papers = fitting(answer, room).map(({ paper }) => {
    return {
      id: paper.id,
      year: paper.year,
      cluster: laneOf.get(paper.id)!,
      isListed: looks.get(paper.id)!.isListed,
      citations: looks.get(paper.id)!.importance,
      labelWidth: measure(looks.get(paper.id)!.label) + 2,
    };
  });
  const scene = fieldLayout(papers, links, { ...room, marginTop: axisHeight });
  const placed = new Set(scene.nodes.map(({ id }) => id));
  const lines = links.filter(({ citing, cited }) => placed.has(citing) && placed.has(cited));
  return {
    ...scene,
    lines: lines.map(({ citing, cited }) => ({ citing, cited, kind: 'link', parent: null })),
  };
}

/** On a narrow stage the highlighted and the most cited papers alone: all would be dots without names. */
function fitting({ papers, highlighted }: Answer, { width, height }: StageSize): Answer['papers'] {
  if (width >= outlineBelow) return papers;
  const isHighlighted = ({ id }: Paper) => Number(highlighted?.has(id) === true);
  const ranked = [...papers].sort(
    (a, b) =>
      isHighlighted(b.paper) - isHighlighted(a.paper) || citationsWorldwide(b.paper) - citationsWorldwide(a.paper),
  );
  return ranked.slice(0, Math.round((width * height) / areaOfPaper));
}

function treeScene(
  kind: 'stemma' | 'outline',
  answer: Answer,
  looks: ReadonlyMap<string, NodeLook>,
  size: StageSize,
): Scene {
  const measure = measureIn(fontOf(treeFontSize, true));
  const rootYear = answer.papers.find(({ side }) => side === 'root')?.paper.year ?? null;
  const weights = paperWeights(answer.papers, answer.citations);
  const inputs = answer.papers.map(({ paper, side, parent, isSystem }): StemmaInput => {
    const { label, suffix, importance } = looks.get(paper.id)!;
    return {
      id: paper.id,
      // Some systems took an idea up years after they began.
      year: isSystem === true && isBefore(paper.year, rootYear) ? rootYear : paper.year,
      side: side === 'newer' || side === 'older' ? side : 'root',
      parent,
      weight: weights.get(paper.id)!,
      citations: isSystem === true ? Math.max(importance, leastOfSystem) : importance,
      labelWidth: measure(suffix === '' ? label : `${label} ${suffix}`) + 2,
    };
  });
  if (kind === 'outline') return outlineLayout(inputs, { width: size.width, marginTop: 6, rowHeight: outlineRow });
  const width = size.width;
  return stemmaLayout(inputs, {
    width,
    height: size.height,
    marginTop: axisHeight + 6,
    marginSide: 16,
    leastRow: 17,
    greatestRow: 27,
  });
}

function isBefore(year: number | null, other: number | null): boolean {
  return year !== null && other !== null && year < other;
}

interface Lanes {
  readonly names: MapModel['laneNames'];
  /** A paper whose lane has no name goes to the lane `null`. */
  readonly of: ReadonlyMap<string, number>;
}

/** All parts have the color of their cluster. */
function partLanes(parts: NonNullable<Answer['lanes']>, looks: MapModel['looks']): Lanes {
  const slot = [...looks.values()][0]?.slot ?? null;
  return {
    names: new Map<number | null, LaneName>([
      ...parts.map(({ name }, at) => [at, { name, slot }] as const),
      [null, { name: 'Other papers', slot }],
    ]),
    of: new Map(parts.flatMap(({ members }, at) => members.map((id) => [id, at] as const))),
  };
}

function clusterLanes(clusters: readonly NamedCluster[], of: Lanes['of']): Lanes {
  const slots = clusterSlots(clusters);
  const names = clusters.slice(0, slots.size).map((cluster) => {
    return [cluster.number, { name: clusterName(cluster), slot: slots.get(cluster.number)! }] as const;
  });
  // Those without a color of their own share a lane.
  const others = clusters.slice(slots.size);
  const othersName = others.length === 1 ? clusterName(others[0]!) : 'Other clusters';
  const rest = { name: names.length === 0 ? 'All papers' : othersName, slot: null };
  return { names: new Map<number | null, LaneName>([...names, [null, rest]]), of };
}

let measuring: CanvasRenderingContext2D | null = null;

function measureIn(font: string): (text: string) => number {
  measuring ??= document.createElement('canvas').getContext('2d');
  const context = measuring!;
  context.font = font;
  return (text) => context.measureText(text).width;
}
