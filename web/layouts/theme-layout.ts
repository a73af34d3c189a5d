/**
 * A family tree by themes: the roots on top, then one band for each theme, with one paper a row. Years take the smaller part of
 * the width, so that titles have the rest. The axis is that of the dense tree, the order of rows that of the outline.
 */
import { sharedAxis } from '../../graph/layout/stemma-rows.ts';
import { bandParents } from '../../graph/layout/theme-bands.ts';
import { placeable } from './both-ways.ts';
import { inOutlineOrder } from './outline-layout.ts';
import type { Lane, PlacedNode, Scene, StageSize } from './scene.ts';
import { linesOf, type StemmaInput, stemmaRadius } from './stemma-layout.ts';

export interface Band {
  /** The best first. */
  readonly papers: readonly string[];
  /** An open band shows all its papers, a minor one none until it is opened. */
  readonly isOpen: boolean;
  readonly isMinor: boolean;
}

export interface ThemeOptions extends StageSize {
  readonly marginTop: number;
  /** On a narrow stage papers are set in by their depth, and there is no axis. */
  readonly isNarrow: boolean;
}

const rowHeights = { wide: 19, narrow: 30 } as const;
const bandHeading = 25;
const bandFoot = 5;
const bandGap = 3;
/** Rows of a band that is not open. */
const bestRows = { min: 3, max: 10 } as const;
const margin = 16;
const axisShare = 0.32;
const indent = 14;

export function themeLayout(papers: readonly StemmaInput[], bands: readonly Band[], options: ThemeOptions): Scene {
  const { width, marginTop, isNarrow } = options;
  const rowHeight = isNarrow ? rowHeights.narrow : rowHeights.wide;
  const dated = new Map(placeable(papers).map((paper) => [paper.id, paper]));
  const inputs = new Map(papers.map((paper) => [paper.id, { ...paper, year: dated.get(paper.id)?.year ?? null }]));
  const roots = papers.filter(({ side }) => side === 'root').map(({ id }) => inputs.get(id)!);
  const parentOf = new Map(papers.map(({ id, parent }) => [id, parent]));
  const room =
    options.height - marginTop - roots.length * rowHeight - bands.length * (bandHeading + bandFoot + bandGap);
  const counts = rowCounts(bands, Math.floor(room / rowHeight));
  const rows = roots.map((paper, at) => ({ paper, depth: 0, y: marginTop + (at + 0.5) * rowHeight }));
  let top = marginTop + roots.length * rowHeight + bandGap;
  const lanes = bands.map((band, cluster): Lane => {
    const shown = band.papers.slice(0, counts[cluster]);
    const parents = bandParents([...shown, ...roots.map(({ id }) => id)], parentOf);
    const order = inOutlineOrder(
      shown.map((id) => ({ ...inputs.get(id)!, parent: parents.get(id)! })),
      'year',
    );
    const first = top + bandHeading;
    rows.push(...order.map(({ paper, depth }, at) => ({ paper, depth: depth + 1, y: first + (at + 0.5) * rowHeight })));
    const lane = {
      cluster,
      top,
      bottom: first + order.length * rowHeight + bandFoot,
      hidden: band.papers.length - shown.length,
    };
    top = lane.bottom + bandGap;
    return lane;
  });
  const drawn = rows.map(({ paper }) => paper);
  const axis = isNarrow ? null : yearAxis(drawn, width);
  const nodes = rows.map(({ paper, depth, y }): PlacedNode => {
    const x = axis?.xOf(paper) ?? margin + Math.min(depth * indent, width / 3);
    return { id: paper.id, x, y, radius: stemmaRadius(paper), labelSide: axis?.labelSide(paper) ?? 'right' };
  });
  const lines = linesOf(drawn, new Map(nodes.map((node) => [node.id, node])));
  return { nodes, lines, years: axis?.years ?? [], lanes, undated: [], width, height: top };
}

/** Deals the rows that fit out to the bands in turn. Opening one band does not change the others. */
function rowCounts(bands: readonly Band[], fitting: number): number[] {
  const counts = bands.map(() => 0);
  let left = fitting;
  for (let round = 0; round < bestRows.max; round++) {
    bands.forEach(({ papers, isMinor }, at) => {
      if (isMinor || round >= papers.length || (left <= 0 && round >= bestRows.min)) return;
      counts[at]!++;
      left--;
    });
  }
  return counts.map((count, at) => (bands[at]!.isOpen ? bands[at]!.papers.length : count));
}

/** Lies at the left for newer papers, at the right for older ones, and in the middle for both. */
function yearAxis(papers: readonly StemmaInput[], width: number) {
  const has = (side: StemmaInput['side']): boolean => papers.some((paper) => paper.side === side);
  const { xOf, years } = sharedAxis(placeable(papers), { year: 14, step: 10, gap: 0 });
  const extent = Math.max(1, ...xOf.values());
  const scale = Math.min(3, (axisShare * width) / extent);
  const free = width - 2 * margin - scale * extent;
  const left = margin + (has('older') ? (has('newer') ? free / 2 : free) : 0);
  const isLeftward = ({ side }: StemmaInput): boolean =>
    side === 'older' || (side === 'root' && has('older') && !has('newer'));
  return {
    years: years.map(({ year, x }) => ({ year, x: left + scale * x })),
    // A paper without a year stands at the far end.
    xOf: (paper: StemmaInput) => left + scale * (xOf.get(paper.id) ?? (paper.side === 'newer' ? extent : 0)),
    labelSide: (paper: StemmaInput) => (isLeftward(paper) ? ('left' as const) : ('right' as const)),
  };
}
