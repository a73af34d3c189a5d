/**
 * The stemma on a narrow stage, from top to bottom: one row a paper, each under the paper it hangs from and set in by one
 * step. The heaviest branches come first. In a tree that goes both ways, older papers stand above
 * their root, so that they cannot be taken for papers that build on it.
 */
import { branchRanks } from '../../graph/layout/stemma-rows.ts';
import { clamp } from '../../graph/model/clamp.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import type { PlacedNode, Scene } from './scene.ts';
import { linesOf, type StemmaInput, stemmaRadius } from './stemma-layout.ts';

export interface OutlineOptions {
  readonly width: number;
  readonly marginTop: number;
  readonly rowHeight: number;
}

const firstX = 16;
/** A step is narrower where the tree is deep, so that labels keep at least this much of the width. */
const leastLabelShare = 0.45;

export function outlineLayout(papers: readonly StemmaInput[], options: OutlineOptions): Scene {
  const order = withOlderAbove(inOutlineOrder(papers));
  const deepest = Math.max(1, ...order.map(({ depth }) => depth));
  const step = clamp(((1 - leastLabelShare) * options.width) / deepest, 5, 20);
  const nodes = order.map(
    ({ paper, depth }, row): PlacedNode => ({
      id: paper.id,
      x: firstX + depth * step,
      y: options.marginTop + (row + 0.5) * options.rowHeight,
      radius: stemmaRadius(paper),
      labelSide: 'right',
    }),
  );
  return {
    nodes,
    lines: linesOf(papers, new Map(nodes.map((node) => [node.id, node]))),
    years: [],
    lanes: [],
    undated: [],
    width: options.width,
    height: options.marginTop + order.length * options.rowHeight + 8,
  };
}

interface Row {
  readonly paper: StemmaInput;
  readonly depth: number;
}

function withOlderAbove(rows: readonly Row[]): readonly Row[] {
  if (!rows.some(({ paper }) => paper.side === 'newer')) return rows;
  const trees: Row[][] = [];
  for (const row of rows) {
    if (row.depth === 0) trees.push([row]);
    else if (row.paper.side === 'older') trees.at(-1)!.unshift(row);
    else trees.at(-1)!.push(row);
  }
  return trees.flat();
}

/** Each paper comes before all that hang from it. @param by the order of siblings */
export function inOutlineOrder(papers: readonly StemmaInput[], by: 'weight' | 'year' = 'weight'): Row[] {
  const ids = new Set(papers.map(({ id }) => id));
  const children = groupBy(papers, (paper) =>
    paper.side !== 'root' && paper.parent !== null && ids.has(paper.parent) ? paper.parent : null,
  );
  const ranks = branchRanks(papers);
  const byPlace = (a: StemmaInput, b: StemmaInput) =>
    sideRank[a.side] - sideRank[b.side] || (by === 'weight' ? ranks.get(b.id)! - ranks.get(a.id)! : 0) || byYear(a, b);
  const tops = children.get(null) ?? [];
  const order: Row[] = [];
  const waiting = [...tops]
    .sort(byPlace)
    .reverse()
    .map((paper) => ({ paper, depth: 0 }));
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    order.push(next);
    const { depth, paper } = next;
    for (const child of (children.get(paper.id) ?? []).sort(byPlace).reverse()) {
      waiting.push({ paper: child, depth: depth + 1 });
    }
  }
  return order;
}

const sideRank = { root: 0, older: 1, newer: 2 } as const;

/** Away from the root. */
function byYear(a: StemmaInput, b: StemmaInput): number {
  const [x, y] = [a.year ?? 9999, b.year ?? 9999];
  return (a.side === 'older' ? y - x : x - y) || (a.id < b.id ? -1 : 1);
}
