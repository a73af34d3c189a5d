/**
 * The stemma on the stage: `bothWaysRows` places papers in rows, this fits them to the stage: years as far apart as its width
 * allows, rows as its height does.
 */
import type { StemmaSpacing } from '../../graph/layout/stemma-rows.ts';
import { clamp } from '../../graph/model/clamp.ts';
import { type BothWaysPaper, type BothWaysRows, bothWaysRows, bothWaysWidth, placeable } from './both-ways.ts';
import type { PlacedLine, PlacedNode, Scene, StageSize } from './scene.ts';

export interface StemmaInput extends BothWaysPaper {
  /** Citations in the graph. */
  readonly citations: number;
  /** In pixels, with what stands behind the label. */
  readonly labelWidth: number;
}

export interface StemmaOptions extends StageSize {
  readonly marginTop: number;
  readonly marginSide: number;
  readonly leastRow: number;
  readonly greatestRow: number;
}

const step = 16;
const gap = 10;
const marginBottom = 8;
/** From the edge of a mark to its label. */
export const labelOffset = 4;

export function stemmaLayout(papers: readonly StemmaInput[], options: StemmaOptions): Scene {
  const rows = rowsFor(papers, options);
  const rowHeight = heightOf(rows.rowCount, options);
  const inputs = new Map(papers.map((paper) => [paper.id, paper]));
  const nodes = rows.papers.map(({ id, x, row }): PlacedNode => {
    const paper = inputs.get(id)!;
    return {
      id,
      x: options.marginSide + x,
      y: options.marginTop + (row + 0.5) * rowHeight,
      radius: stemmaRadius(paper),
      labelSide: paper.side === 'older' ? 'left' : 'right',
    };
  });
  const placed = new Map(nodes.map((node) => [node.id, node]));
  return {
    nodes,
    lines: linesOf(papers, placed),
    years: rows.years.map(({ year, x }) => ({ year, x: options.marginSide + x })),
    lanes: [],
    undated: papers.filter(({ id }) => !placed.has(id)).map(({ id }) => id),
    width: rows.width + 2 * options.marginSide,
    height: options.marginTop + rows.rowCount * rowHeight + marginBottom,
  };
}

/** In pixels, 3 to 8; the area says how often a paper is cited. */
export function stemmaRadius({ citations, side }: Pick<StemmaInput, 'citations' | 'side'>): number {
  const radius = Math.min(7.5, 2.6 + 0.42 * Math.sqrt(citations));
  return side === 'root' ? Math.max(7, radius) : radius;
}

function rowsFor(papers: readonly StemmaInput[], options: StemmaOptions): BothWaysRows {
  const trees = placeable(papers);
  const widths = widthsOf(papers);
  const spacing = fitted((each) => bothWaysWidth(trees, widths, each), options.width - 2 * options.marginSide);
  return bothWaysRows(trees, widths, spacing);
}

/** From the middle of the mark to the end of the label. */
function widthsOf(papers: readonly StemmaInput[]): ReadonlyMap<string, number> {
  return new Map(papers.map((paper) => [paper.id, stemmaRadius(paper) + labelOffset + paper.labelWidth]));
}

/** The widest spacing of years with which the rows fit into the room, or the narrowest when none does. */
function fitted(widthWith: (spacing: StemmaSpacing) => number, room: number): StemmaSpacing {
  const spacingOf = (year: number): StemmaSpacing => ({ year, step, gap });
  let low = 4;
  let high = 120;
  if (widthWith(spacingOf(low)) > room) return spacingOf(low);
  for (let round = 0; round < 9; round++) {
    const middle = (low + high) / 2;
    if (widthWith(spacingOf(middle)) <= room) low = middle;
    else high = middle;
  }
  return spacingOf(low);
}

function heightOf(rowCount: number, options: StemmaOptions): number {
  const { leastRow, greatestRow } = options;
  return clamp(roomFor(options) / Math.max(1, rowCount), leastRow, greatestRow);
}

function roomFor({ height, marginTop }: StemmaOptions): number {
  return height - marginTop - marginBottom;
}

export function linesOf(papers: readonly StemmaInput[], placed: ReadonlyMap<string, PlacedNode>): PlacedLine[] {
  return papers.flatMap(({ id, parent, side }): PlacedLine[] => {
    if (parent === null || !placed.has(id) || !placed.has(parent)) return [];
    const [citing, cited] = side === 'newer' ? [id, parent] : [parent, id];
    return [{ citing, cited, kind: 'branch', parent }];
  });
}
