/** How one paper led to another on a phone: from top to bottom, the best chain on the left, names alone. */
import { pathLanes } from './path-lanes.ts';
import { type Point, roundedPath } from './rounded-path.ts';
import type { StageSize } from './scene.ts';
import { type Measure, wrapText } from './wrap-text.ts';

export interface OutlineMark extends Point {
  readonly id: string;
  readonly radius: number;
  readonly lines: readonly string[];
}

export interface PathOutline extends StageSize {
  readonly marks: readonly OutlineMark[];
  readonly lines: readonly { readonly path: string; readonly isBest: boolean }[];
}

export const outlineLineHeight = 15;
const top = 24;
const step = 62;
const side = 18;
const radius = 7;
const textGap = 6;
/** From a mark to the level on which lines leave for other lanes: below two lines of text. */
const turn = 23;

export function pathOutline(
  chains: readonly (readonly string[])[],
  nameOf: (id: string) => string,
  { width, measure }: { readonly width: number; readonly measure: Measure },
): PathOutline {
  const { lanes, places, length } = pathLanes(chains);
  const laneWidth = (width - side) / Math.max(1, lanes.length);
  const placed = new Map<string, OutlineMark>();
  const lines: { path: string; isBest: boolean }[] = [];
  lanes.forEach(({ papers }, lane) => {
    const x = side + lane * laneWidth;
    for (const id of papers) {
      if (placed.has(id)) continue;
      const text = wrapText(nameOf(id), laneWidth - radius - textGap - 6, measure, 2);
      placed.set(id, { id, x, y: top + places.get(id)! * step, radius, lines: text });
    }
    papers.slice(1).forEach((newer, at) => {
      const [from, to] = [placed.get(papers[at]!)!, placed.get(newer)!];
      const start = { x: from.x, y: from.y + radius };
      const end = { x: to.x, y: to.y - radius };
      const leaves = from.x === x ? [] : across(from.x, x, from.y + turn);
      const joins = to.x === x ? [] : across(x, to.x, to.y - turn);
      lines.push({ path: roundedPath([start, ...leaves, ...joins, end], 8), isBest: lane === 0 });
    });
  });
  return { marks: [...placed.values()], lines, width, height: top + length * step + 24 };
}

/** The ends of a horizontal line. */
function across(from: number, to: number, y: number): Point[] {
  return [from, to].map((x) => ({ x, y }));
}
