/** From the answer to what the map draws: labels, colors and sizes are chosen here, places by the layouts. */

import { pictureLabel, pictureTitle, starsTell } from '../../graph/layout/picture-labels.ts';
import { citationsWorldwide } from '../../graph/model/coverage.ts';
import { shorten } from '../../graph/model/shorten.ts';
import type { Paper } from '../api/client.ts';
import { clusterSlots, themeSlot } from '../layouts/cluster-slots.ts';
import { fieldLayout } from '../layouts/field-layout.ts';
import { networkScene } from '../layouts/network-scene.ts';
import type { Scene, StageSize } from '../layouts/scene.ts';
import { strongestLinks } from '../layouts/strongest-links.ts';
import { cutText } from '../layouts/wrap-text.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName, type NamedCluster } from '../state/belonging.ts';
import { axisHeight } from './ground-layers.ts';
import { fieldFontSize } from './label-anchors.ts';
import { fontOf, measureIn } from './labels-layer.ts';
import type { LaneName, MapModel, NodeLook } from './map-model.ts';
import { treePicture } from './tree-model.ts';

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
/** The number of citations at which a tree's marks stop growing. */
const largestMark = 140;
/** In pixels: the trunk before a theme's name, and "12 more" behind it. */
const besideHeading = 120;
const longestLabel = 36;
/** More lanes would be too low for their papers. */
const maxLanes = 16;

export function makeModel({ answer, clusters, clusterOf, size }: ModelInput): MapModel {
  const slots = clusterSlots(clusters);
  const themeSlots = new Map(
    answer.themes?.flatMap((theme, at) => theme.papers.map((id) => [id, themeSlot(theme, at)] as const)),
  );
  const isThemed = answer.themes !== undefined;
  const slotOf = ({ id }: Paper) => (isThemed ? themeSlots.get(id) : slots.get(clusterOf.get(id) ?? -1)) ?? null;
  const hasStars = starsTell(answer.papers);
  const root = answer.papers.find(({ side }) => side === 'root');
  const rootSlot = root === undefined ? null : slotOf(root.paper);
  const kind = answer.kind === 'stemma' && size.width < outlineBelow ? 'outline' : answer.kind;
  const weightOf = markWeights(answer.papers.map(({ paper }) => paper));
  const looks = new Map(
    answer.papers.map((each): [string, NodeLook] => [
      each.paper.id,
      {
        label: `${each.paper.retracted === true ? '✕ ' : ''}${shorten(pictureLabel(each.paper), longestLabel)}${hasStars && each.listed === true ? ' ★' : ''}`,
        suffix: each.hidden > 0 && !isThemed ? `${each.hidden} more` : '',
        note: kind === 'outline' ? yearNote(each.paper, pictureLabel(each.paper)) : '',
        title: pictureTitle(each.paper),
        beginsTitle: !each.paper.title.startsWith(pictureTitle(each.paper).slice(0, 12)),
        slot: slotOf(each.paper) ?? (each.isSystem === true ? rootSlot : null),
        isRoot: each.side === 'root',
        isSystem: each.isSystem === true,
        isListed: hasStars && each.listed === true,
        isStub: each.paper.status === 'stub',
        importance: weightOf(each.paper),
      },
    ]),
  );
  const lanes = lanesOf({ answer, clusters, clusterOf, size }, looks);
  const pictureOf = (): Pick<MapModel, 'scene' | 'looks'> => {
    if (kind === 'field') return { looks, scene: fieldScene(answer, looks, lanes, size) };
    if (kind !== 'network') return treePicture(kind, answer, looks, size);
    const nodes = [...looks].map(([id, { importance }]) => ({ id, citations: importance, ...answer.places!.get(id)! }));
    return { looks, scene: networkScene(nodes, answer.citations, size) };
  };
  return {
    key: `${answer.key} ${kind} ${size.width} ${size.height}`,
    kind,
    ...pictureOf(),
    room: size,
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

interface Lanes {
  readonly names: MapModel['laneNames'];
  /** A paper whose lane has no name goes to the lane `null`. */
  readonly of: ReadonlyMap<string, number>;
}

function lanesOf({ answer, clusters, clusterOf, size }: ModelInput, looks: MapModel['looks']): Lanes {
  const themes = answer.themes?.map(
    (theme, at): LaneName => ({
      ...theme,
      name: cutText(theme.name, size.width - besideHeading, measureIn(fontOf(13, true))),
      slot: themeSlot(theme, at),
    }),
  );
  if (themes !== undefined) return { names: new Map(themes.entries()), of: new Map() };
  return answer.lanes === undefined ? clusterLanes(clusters, clusterOf) : partLanes(answer.lanes, looks);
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
  const names = clusters.slice(0, maxLanes).map((cluster) => {
    return [cluster.number, { name: clusterName(cluster), slot: slots.get(cluster.number) ?? null }] as const;
  });
  // The smallest share a lane.
  const others = clusters.slice(maxLanes);
  const othersName = others.length === 1 ? clusterName(others[0]!) : 'Other clusters';
  const rest = { name: names.length === 0 ? 'All papers' : othersName, slot: null };
  return { names: new Map<number | null, LaneName>([...names, [null, rest]]), of };
}
