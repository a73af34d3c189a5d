/**
 * The field at a glance. From top to bottom a lane has flags with names and titles, the marks of its landmarks, and the
 * other papers as dots. Lines of descent sag below the marks, so none meets a flag. Pure.
 */

import { clamp } from '../../graph/model/clamp.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { type FieldOptions, type FieldPaper, lanesOf } from './field-layout.ts';
import type { Lane, PlacedNode, Scene } from './scene.ts';
import { strongestLinks, type WeighedCitation } from './strongest-links.ts';
import { yearCells } from './year-cells.ts';

/** `labelWidth` is that of its flag. */
export interface LandmarkPaper extends FieldPaper {
  readonly hasTitle: boolean;
}

export interface LandmarkOptions extends FieldOptions {
  /** Left of the years, for the names of lanes; 0: each name has a line above its lane. */
  readonly gutter: number;
}

/** The height of a line of a flag, and the space between its pole and its text. */
export const flagLine = 13;
export const flagOffset = 5;
/** Of a lane with flags of two lines, without a line for its name. */
export const minLaneHeight = 54;
const nameLine = 15;
const marginRight = 70;
const flagGap = 12;
const maxRadius = 7.5;
const maxLandmarks = 5;

export function landmarkLayout(
  papers: readonly LandmarkPaper[],
  citations: readonly WeighedCitation[],
  { width, height, marginTop, gutter }: LandmarkOptions,
): Scene {
  const lanes = lanesOf(papers);
  const laneHeight = (height - marginTop) / Math.max(1, lanes.length);
  const head = gutter === 0 ? nameLine : 0;
  const room = laneHeight - head;
  const titleLines = room < 64 ? 1 : 2;
  const dotsHeight = Math.max(9, Math.min(room - (titleLines + 1) * flagLine - 2 * maxRadius - 4, room / 3));
  const pitch = clamp(dotsHeight / 4, 4.5, 8);
  const dated = groupBy(
    lanes.flatMap((lane) => lane.papers),
    ({ year }) => year!,
  );
  const cells = yearCells(new Map([...dated].map(([year, own]) => [year, own.length])), {
    left: gutter + maxRadius,
    right: width - Math.min(marginRight, width / 12),
    cell: pitch,
  });
  const columns = new Map(cells.years.map(({ year, from, to }) => [year, { x: cells.xs[from]!, cells: to - from }]));
  const xOf = ({ year }: FieldPaper) => columns.get(year!)!.x;
  const most = Math.max(1, ...papers.map((paper) => paper.citations));
  const nodes: PlacedNode[] = [];
  const placedLanes = lanes.map(({ cluster, papers: own }, at): Lane => {
    const [top, bottom] = [marginTop + at * laneHeight, marginTop + (at + 1) * laneHeight];
    const y = bottom - dotsHeight - maxRadius - 2;
    const sides = chooseLandmarks(own, xOf, gutter + 2, width - 2);
    for (const [paper, labelSide] of sides) {
      const radius = 3.5 + (maxRadius - 3.5) * Math.sqrt(paper.citations / most);
      nodes.push({ id: paper.id, x: xOf(paper), y, radius, labelSide });
    }
    const rows = Math.floor(dotsHeight / pitch);
    for (const [year, dots] of groupBy(
      own.filter((paper) => !sides.has(paper)),
      (paper) => paper.year!,
    )) {
      const column = columns.get(year)!;
      const step = cells.width * Math.min(1, column.cells / Math.ceil(dots.length / rows));
      for (const [rank, { id }] of dots.entries()) {
        const place = {
          x: column.x + Math.floor(rank / rows) * step,
          y: y + maxRadius + 1 + ((rank % rows) + 0.5) * pitch,
        };
        nodes.push({ id, ...place, radius: 0.4 * pitch, labelSide: 'auto' });
      }
    }
    return { cluster, top, bottom, flagRoom: { top: top + head, bottom: y - maxRadius } };
  });
  const laneOf = new Map(papers.map(({ id, cluster }) => [id, cluster]));
  const landmarks = new Set(nodes.flatMap(({ id, labelSide }) => (labelSide === 'auto' ? [] : id)));
  return {
    nodes,
    lines: descent(landmarks, citations, (id) => laneOf.get(id)),
    years: [...columns].map(([year, { x }]) => ({ year, x })),
    lanes: placedLanes,
    undated: papers.filter(({ year }) => year === null).map(({ id }) => id),
    flags: { titleLines, gutter },
    width,
    height,
  };
}

type Sides<T> = Map<T, 'left' | 'right'>;

/**
 * Takes papers while all their flags fit side by side: the two best, the best that has a title, the best of the last year,
 * then the others of the better half.
 * @param papers the best first
 */
function chooseLandmarks<T extends LandmarkPaper>(
  papers: readonly T[],
  xOf: (paper: T) => number,
  left: number,
  right: number,
): Sides<T> {
  const titled = papers.filter(({ hasTitle }) => hasTitle);
  const last = Math.max(...titled.map(({ year }) => year!));
  const better = papers.slice(0, clamp(papers.length / 2, 6, 40));
  const wanted = [
    papers[0],
    papers[1],
    titled[0],
    titled.find(({ year }) => year === last),
    ...better.filter(({ hasTitle }) => hasTitle),
    ...better,
  ];
  let sides: Sides<T> = new Map();
  for (const paper of new Set(wanted)) {
    if (paper !== undefined && sides.size < maxLandmarks)
      sides = sidesOf([...sides.keys(), paper], xOf, left, right) ?? sides;
  }
  return sides;
}

/** Turns each flag to the right if it has room there, else to the left. Returns null if they do not all fit. */
function sidesOf<T extends FieldPaper>(
  papers: T[],
  xOf: (paper: T) => number,
  left: number,
  right: number,
): Sides<T> | null {
  const sides: Sides<T> = new Map();
  let free = right;
  for (const paper of papers.sort((a, b) => xOf(b) - xOf(a))) {
    const [x, reach] = [xOf(paper), flagOffset + paper.labelWidth];
    const side = x + reach <= free ? 'right' : 'left';
    if (x > free || (side === 'left' && x - reach < left)) return null;
    sides.set(paper, side);
    free = side === 'right' ? x - 2 * maxRadius : x - reach - flagGap;
  }
  return sides;
}

/** Joins each landmark to the one of its lane that it builds on most, directly or else through other papers of the lane. */
function descent(
  landmarks: ReadonlySet<string>,
  citations: readonly WeighedCitation[],
  laneOf: (id: string) => number | null | undefined,
): Scene['lines'] {
  const toLandmarks = citations.filter(({ cited }) => landmarks.has(cited));
  const links = [...strongestLinks(citations, laneOf), ...strongestLinks(toLandmarks, laneOf)];
  const parents = new Map(links.map(({ citing, cited }) => [citing, cited]));
  return [...landmarks].flatMap((citing) => {
    // Citations with a strength form no cycle.
    let cited = parents.get(citing);
    while (cited !== undefined && !landmarks.has(cited)) cited = parents.get(cited);
    return cited === undefined ? [] : { citing, cited, kind: 'arc', parent: null };
  });
}
