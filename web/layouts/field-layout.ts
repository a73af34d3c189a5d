/**
 * The field: all papers, years from left to right, one lane a cluster. Marks stand in rows, each with its name to the
 * right where there is room: the most cited first. Marks are as large as lets all papers fit the stage.
 * Pure: same input, same picture.
 */

import { clamp } from '../../graph/model/clamp.ts';
import { addTo, groupBy, tally } from '../../graph/model/group-by.ts';
import { type LanePaper, placeInLane, rowsForMarks, rowsForNames } from './lane-grid.ts';
import type { Lane, PlacedNode, Scene, StageSize } from './scene.ts';
import { type YearCells, yearCells } from './year-cells.ts';

export interface FieldPaper {
  readonly id: string;
  readonly year: number | null;
  readonly cluster: number | null;
  /** Citations in the graph. */
  readonly citations: number;
  /** Listed papers get room for their names first. */
  readonly isListed?: boolean;
  /** In pixels. */
  readonly labelWidth: number;
}

export interface FieldLink {
  readonly citing: string;
  readonly cited: string;
}

export interface FieldOptions extends StageSize {
  /** Above the topmost lane, for the axis. */
  readonly marginTop: number;
}

/** Least height of a row whose names do not meet those above and below. */
export const labelHeight = 14;
/** From the edge of a mark to its name. */
export const labelOffset = 3;
const labelGap = 3;
const marginLeft = 6;
/** For the names of the newest papers. */
const marginRight = 40;
/** For the lane's name. */
const laneHead = 15;
const laneFoot = 4;
const highestRow = 30;
/** In pixels, the largest first: the first with room for all names is taken. */
const roomyCells = [20, 18, 16, 15] as const;
const narrowCells = [14, 12.5, 11, 9.5, 8.5] as const;
/** The part of the rows that marks alone may take, so that names have room. */
const shareOfMarks = 0.85;
/** Where no paper is cited more, marks are smaller than they could be: five citations are no fame. */
const leastOfLargest = 25;

interface FieldLane<T = FieldPaper> {
  readonly cluster: number | null;
  readonly papers: readonly T[];
}

interface GridLane extends FieldLane {
  readonly items: readonly LanePaper[];
  /** Rows that its marks need. */
  readonly least: number;
}

interface Grid {
  readonly cells: YearCells;
  readonly spill: number;
  readonly lanes: readonly GridLane[];
  /** Rows of that height that the stage has. */
  readonly room: number;
  readonly radiusOf: (citations: number) => number;
}

interface Cell {
  readonly width: number;
  readonly height: number;
}

export function fieldLayout(papers: readonly FieldPaper[], links: readonly FieldLink[], options: FieldOptions): Scene {
  const lanes = lanesOf(papers);
  const grid = gridFor(lanes, options);
  const rows = sharedRows(grid);
  const rowHeight = rowHeightFor(rows, options);
  const linked = linkedPapers(links);
  const nodes: PlacedNode[] = [];
  const placedLanes: Lane[] = [];
  const spare = options.height - options.marginTop - heightOf(rows, rowHeight);
  let top = options.marginTop;
  grid.lanes.forEach(({ cluster, papers: own, items }, at) => {
    const { cells, spill } = grid;
    const right = options.width - 2;
    const places = placeInLane(items, linked, { cells, rows: rows[at]!, spill, right });
    for (const { id, citations } of own) {
      const { row, x, labelSide } = places.get(id)!;
      const y = top + laneHead + (row + 0.5) * rowHeight;
      nodes.push({ id, x, y, radius: grid.radiusOf(citations), labelSide });
    }
    const bottom = top + rows[at]! * rowHeight + (laneHead + laneFoot) + Math.max(0, spare / grid.lanes.length);
    placedLanes.push({ cluster, top, bottom });
    top = bottom;
  });
  return {
    nodes,
    lines: [],
    years: grid.cells.years.map(({ year, from }) => ({ year, x: grid.cells.xs[from]! })),
    lanes: placedLanes,
    undated: papers.filter(({ year }) => year === null).map(({ id }) => id),
    width: options.width,
    height: options.height,
  };
}

/** Clusters by number, papers of none last; in each the most cited first. */
export function lanesOf<T extends FieldPaper>(papers: readonly T[]): FieldLane<T>[] {
  const dated = papers.filter(({ year }) => year !== null);
  const lanes = [...groupBy(dated, ({ cluster }) => cluster)].map(([cluster, own]) => ({
    cluster,
    papers: own.sort(
      (a, b) =>
        Number(b.isListed === true) - Number(a.isListed === true) ||
        b.citations - a.citations ||
        (a.id < b.id ? -1 : 1),
    ),
  }));
  const rank = ({ cluster }: FieldLane) => cluster ?? Number.POSITIVE_INFINITY;
  return lanes.sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

/** The largest cells with room for all names; else the largest with room for all marks and some names. */
function gridFor(lanes: readonly FieldLane[], options: FieldOptions): Grid {
  const fits = ({ lanes: all, room }: Grid, rows: (lane: GridLane) => number, share = 1) =>
    all.reduce((sum, lane) => sum + rows(lane), 0) <= room * share;
  for (const size of roomyCells) {
    const grid = gridWith(lanes, { width: size, height: size }, options);
    if (fits(grid, ({ least }) => least) && fits(grid, (lane) => rowsForNames(lane.items, grid.cells, 0))) return grid;
  }
  for (const cell of crowdedCells()) {
    const grid = gridWith(lanes, cell, options);
    if (fits(grid, ({ least }) => least, shareOfMarks)) return grid;
  }
  return gridWith(lanes, { width: 1, height: 1 }, options);
}

/** Rows as high as a name as long as marks can be told apart, then ever smaller squares. */
function* crowdedCells(): Generator<Cell> {
  for (const width of narrowCells) yield { width, height: labelHeight };
  for (let size = 10.5; size > 1; size *= 0.94) yield { width: size, height: size };
}

function gridWith(lanes: readonly FieldLane[], { width, height }: Cell, options: FieldOptions): Grid {
  const counts = tally(lanes.flatMap(({ papers }) => papers.map(({ year }) => year!)));
  const cells = yearCells(counts, { left: marginLeft, right: options.width - marginRight, cell: width });
  const yearAt = new Map(cells.years.map(({ year }, at) => [year, at]));
  const spill = Math.ceil(labelHeight / height) - 1;
  const radiusOf = radii(lanes, Math.min(cells.width, height));
  const measured = lanes.map((lane) => {
    const items = lane.papers.map(({ id, year, citations, labelWidth }): LanePaper => {
      const reach = radiusOf(citations) + labelOffset + labelWidth + labelGap;
      return { id, year: yearAt.get(year!)!, reach };
    });
    return { ...lane, items, least: rowsForMarks(items, cells) };
  });
  const room = Math.floor((options.height - options.marginTop - lanes.length * (laneHead + laneFoot)) / height);
  return { cells, spill, lanes: measured, room, radiusOf };
}

/** Each lane has the rows that it needs, and of the others its share of what names want. */
function sharedRows({ lanes, room, cells, spill }: Grid): number[] {
  const wishes = lanes.map(({ items, least }) => rowsForNames(items, cells, spill) - least);
  const wished = wishes.reduce((sum, wish) => sum + wish, 0);
  const left = room - lanes.reduce((sum, { least }) => sum + least, 0);
  const share = clamp(left / Math.max(1, wished), 0, 1);
  let owed = 0;
  return lanes.map(({ least }, at) => {
    const extra = wishes[at]! * share + owed;
    const whole = Math.floor(extra + 1e-9);
    owed = extra - whole;
    return least + whole;
  });
}

function rowHeightFor(rows: readonly number[], { height, marginTop }: FieldOptions): number {
  const count = rows.reduce((sum, own) => sum + own, 0);
  return Math.min(highestRow, (height - marginTop - rows.length * (laneHead + laneFoot)) / Math.max(1, count));
}

function heightOf(rows: readonly number[], rowHeight: number): number {
  return rows.reduce((sum, own) => sum + own * rowHeight + (laneHead + laneFoot), 0);
}

/** In pixels: the area says how often a paper is cited, and marks of neighbouring cells do not touch. */
function radii(lanes: readonly FieldLane[], cell: number): (citations: number) => number {
  const most = Math.max(leastOfLargest, ...lanes.flatMap(({ papers }) => papers.map(({ citations }) => citations)));
  const [least, greatest] = [Math.min(2.5, cell * 0.21), cell / 2 - Math.min(0.5, cell / 10)];
  return (citations) => least + (greatest - least) * Math.sqrt(citations / most);
}

function linkedPapers(links: readonly FieldLink[]): (id: string) => readonly string[] {
  const linked = new Map<string, string[]>();
  for (const { citing, cited } of links) {
    addTo(linked, citing, cited);
    addTo(linked, cited, citing);
  }
  return (id) => linked.get(id) ?? [];
}
