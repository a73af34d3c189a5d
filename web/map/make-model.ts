/** From the answer to what the map draws: labels, colors and sizes are chosen here, places by the layouts. */

import { haveShortNames, pictureLabel, pictureTitle, starsTell } from '../../graph/layout/picture-labels.ts';
import { citationsWorldwide } from '../../graph/model/coverage.ts';
import { shorten } from '../../graph/model/shorten.ts';
import type { Paper } from '../api/client.ts';
import { clusterSlots, themeSlot } from '../layouts/cluster-slots.ts';
import { fieldLayout } from '../layouts/field-layout.ts';
import { landmarkLayout, minLaneHeight } from '../layouts/landmark-layout.ts';
import { networkScene } from '../layouts/network-scene.ts';
import { narrowBelow, type Scene, type StageSize } from '../layouts/scene.ts';
import { strongestLinks } from '../layouts/strongest-links.ts';
import { cutText } from '../layouts/wrap-text.ts';
import type { Answer } from '../state/answer.ts';
import { clusterName, type NamedCluster } from '../state/belonging.ts';
import { flagWidth } from './flag-anchors.ts';
import { axisHeight } from './ground-layers.ts';
import { fieldFontSize, laneNameHeight } from './label-anchors.ts';
import type { LaneName, MapModel, NodeLook } from './map-model.ts';
import { measureOnCanvas, measureText } from './shapes.ts';
import { treePicture } from './tree-model.ts';

export interface ModelInput {
  readonly answer: Answer;
  readonly clusters: readonly NamedCluster[];
  readonly clusterOf: ReadonlyMap<string, number>;
  readonly size: StageSize;
  /** Whether a field names every paper that it can, instead of landmarks. Default: where papers have short names. */
  readonly isDense?: boolean | undefined;
}

/** In square pixels, with room for a name. */
const areaOfPaper = 3200;
/** The number of citations at which a tree's marks stop growing. */
const largestMark = 140;
/** In pixels: the trunk before a theme's name, and "12 more" behind it. */
const besideHeading = 120;
const longestLabel = 36;
/** More lanes would be too low for their papers. */
const maxLanes = 16;
/** In pixels: for the names of lanes beside landmarks. */
const gutter = 150;

export function makeModel({ answer, clusters, clusterOf, size, isDense }: ModelInput): MapModel {
  const recorded = answer.papers.flatMap(({ paper }) => (paper.status === 'stub' ? [] : paper));
  const hasFlags = answer.kind === 'field' && !(isDense ?? haveShortNames(recorded));
  const slots = clusterSlots(clusters);
  const themeSlots = new Map(
    answer.themes?.flatMap((theme, at) => theme.papers.map((id) => [id, themeSlot(theme, at)] as const)),
  );
  const isThemed = answer.themes !== undefined;
  const slotOf = ({ id }: Paper) => (isThemed ? themeSlots.get(id) : slots.get(clusterOf.get(id) ?? -1)) ?? null;
  const hasStars = starsTell(answer.papers);
  const root = answer.papers.find(({ side }) => side === 'root');
  const rootSlot = root === undefined ? null : slotOf(root.paper);
  const kind = answer.kind === 'stemma' && size.width < narrowBelow ? 'outline' : answer.kind;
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
  const laneHeight = minLaneHeight + (size.width < narrowBelow ? laneNameHeight : 0);
  const room = hasFlags ? Math.max(1, Math.floor((size.height - axisHeight) / laneHeight) - 1) : maxLanes;
  const lanes = lanesOf({ answer, clusters, clusterOf, size }, looks, Math.min(room, maxLanes));
  const pictureOf = (): Pick<MapModel, 'scene' | 'looks'> => {
    if (hasFlags) return landmarkPicture(answer, looks, lanes, size);
    if (kind === 'field') return { looks, scene: fieldScene(answer, looks, lanes, size) };
    if (kind !== 'network') return treePicture(kind, answer, looks, size);
    const nodes = [...looks].map(([id, { importance }]) => ({ id, citations: importance, ...answer.places!.get(id)! }));
    return { looks, scene: networkScene(nodes, answer.citations, size) };
  };
  return {
    key: `${answer.key} ${kind} ${hasFlags} ${size.width} ${size.height}`,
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

/** Ranks papers by their citations in the graph. Worldwide counts favour manuals and other fields, so they only add their logarithm. */
function landmarkPicture(answer: Answer, looks: MapModel['looks'], lanes: Lanes, size: StageSize) {
  const papers = answer.papers.map(({ paper }) => ({
    id: paper.id,
    year: paper.year,
    cluster: laneIn(lanes, paper.id),
    isListed: answer.highlighted?.has(paper.id) === true,
    hasTitle: !('titleStatus' in paper),
    citations: paper.counts.citations + Math.log10(1 + citationsWorldwide(paper)),
    get labelWidth() {
      return flagWidth(looks.get(paper.id)!, measureOnCanvas, fieldFontSize);
    },
  }));
  const options = { ...size, marginTop: axisHeight, gutter: size.width < narrowBelow ? 0 : gutter };
  const scene = landmarkLayout(papers, answer.citations, options);
  const dots = new Set(scene.nodes.flatMap(({ id, labelSide }) => (labelSide === 'auto' ? id : [])));
  const lookOf = (id: string, importance: number): NodeLook => ({
    ...looks.get(id)!,
    importance,
    ...(dots.has(id) && { isDot: answer.highlighted?.has(id) !== true, isStub: false }),
  });
  return { scene, looks: new Map(papers.map(({ id, citations }) => [id, lookOf(id, citations)])) };
}

function laneIn({ of, names }: Lanes, id: string): number | null {
  const lane = of.get(id) ?? -1;
  return names.has(lane) ? lane : null;
}

function fieldScene(answer: Answer, looks: ReadonlyMap<string, NodeLook>, lanes: Lanes, room: StageSize): Scene {
  const laneOf = new Map(answer.papers.map(({ paper: { id } }) => [id, laneIn(lanes, id)]));
  const links = strongestLinks(answer.citations, (id) => laneOf.get(id));
  const papers = fitting(answer, room).map(({ paper }) => {
    return {
      id: paper.id,
      year: paper.year,
      cluster: laneOf.get(paper.id)!,
      isListed: looks.get(paper.id)!.isListed,
      citations: looks.get(paper.id)!.importance,
      labelWidth: measureOnCanvas(looks.get(paper.id)!.label, fieldFontSize) + 2,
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
  if (width >= narrowBelow) return papers;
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

function lanesOf({ answer, clusters, clusterOf, size }: ModelInput, looks: MapModel['looks'], max: number): Lanes {
  const themes = answer.themes?.map(
    (theme, at): LaneName => ({
      ...theme,
      name: cutText(theme.name, size.width - besideHeading, measureText(13, true)),
      slot: themeSlot(theme, at),
    }),
  );
  if (themes !== undefined) return { names: new Map(themes.entries()), of: new Map() };
  return answer.lanes === undefined
    ? clusterLanes(clusters, clusterOf, max)
    : partLanes(answer.lanes.slice(0, max), looks);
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

function clusterLanes(clusters: readonly NamedCluster[], of: Lanes['of'], max: number): Lanes {
  const slots = clusterSlots(clusters);
  const names = clusters.slice(0, max).map((cluster) => {
    return [cluster.number, { name: clusterName(cluster), slot: slots.get(cluster.number) ?? null }] as const;
  });
  // The smallest share a lane.
  const others = clusters.slice(max);
  const othersName = others.length === 1 ? clusterName(others[0]!) : 'Other clusters';
  const rest = { name: names.length === 0 ? 'All papers' : othersName, slot: null };
  return { names: new Map<number | null, LaneName>([...names, [null, rest]]), of };
}
