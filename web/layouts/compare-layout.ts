/**
 * Two papers or topics one above the other in the middle; left of them what they rest on, right of them what was built on them. The
 * upper part belongs to the first alone, the lower one to the second, the band between to both. A side without any paper is left
 * out, and the other takes its room.
 */

import { clamp } from '../../graph/model/clamp.ts';
import type { Point } from './rounded-path.ts';
import type { StageSize } from './scene.ts';
import { cutText, type Measure, wrapText } from './wrap-text.ts';

export interface CompareItem {
  readonly id: string;
  readonly name: string;
  /** Follows the name where there is room: the year, the title. */
  readonly note: string;
  /** The id of the paper that it opens; null for a system that no paper describes. */
  readonly paper: string | null;
  readonly isSystem: boolean;
}

export interface CompareGroup {
  readonly title: string;
  /** "10 works" */
  readonly total: string;
  readonly items: readonly CompareItem[];
}

/** Of the first alone, of both, of the second alone. */
type Thirds = readonly [CompareGroup, CompareGroup, CompareGroup];
type Side = 'older' | 'newer';

export interface CompareInput {
  readonly names: readonly [string, string];
  readonly restOn: Thirds;
  readonly buildOn: Thirds;
  /** What sets the two apart; empty when nothing is known. */
  readonly parting: string;
}

interface CompareSize extends StageSize {
  readonly isNarrow: boolean;
  readonly measure: Measure;
  readonly measureTitle: Measure;
}

export interface PlacedItem extends CompareItem, Point {
  readonly noteX: number;
}

interface PlacedGroup extends Omit<CompareGroup, 'items'>, Point {
  readonly side: Side;
  /** Its place in `restOn` or `buildOn`. */
  readonly third: number;
  /** Right of the title, or below it where that does not fit. */
  readonly totalAt: Point;
  readonly items: readonly PlacedItem[];
  /** The data of a path: the bracket toward the middle. */
  readonly bracket: string;
}

export interface CompareScene extends StageSize {
  readonly groups: readonly PlacedGroup[];
  readonly curves: readonly { readonly path: string; readonly side: Side }[];
  readonly marks: readonly (Point & { readonly name: string; readonly nameY: number })[];
  readonly band: { readonly top: number; readonly bottom: number };
  readonly parting: (Point & StageSize & { readonly lines: readonly string[] }) | null;
}

export const markRadius = 13;
export const partingLine = 18;
/** From the left edge of an item to its name. */
export const textOffset = 17;
const wide = { row: 28, leastRow: 20, title: 28, padding: 26, side: 24, middle: 250, items: 7 };
const narrow = { row: 20, leastRow: 20, title: 22, padding: 8, side: 8, middle: 80, items: 4 };
/** Between a title and its total, and the height of a total below its title. */
const titleGap = 8;
const totalHeight = 16;
/** Less room than this holds too little of a note to be of use. */
const minNoteRoom = 60;

export function compareLayout({ names, restOn, buildOn, parting }: CompareInput, size: CompareSize): CompareScene {
  const { width, isNarrow, measure, measureTitle } = size;
  const sizes = isNarrow ? narrow : wide;
  const hasLeft = restOn.some(({ items }) => items.length > 0);
  const hasRight = !hasLeft || buildOn.some(({ items }) => items.length > 0);
  const columns = Number(hasLeft) + Number(hasRight);
  const middle = Math.max(sizes.middle, (columns === 1 ? 0.36 : 0.2) * width);
  const column = Math.max(110, (width - middle) / columns - sizes.side);
  const [from, to] = [hasLeft ? sizes.side + column : 0, hasRight ? width - sizes.side - column : width];
  const counts = restOn.map(({ items }, at) =>
    clamp(Math.max(items.length, buildOn[at]!.items.length), 1, sizes.items),
  );
  const isStacked = [...restOn, ...buildOn].some(
    ({ title, total }) => measureTitle(title) + titleGap + measure(total) > column,
  );
  const titleHeight = sizes.title + (isStacked ? totalHeight : 0);
  const fixed = 3 * (titleHeight + sizes.padding);
  const rows = counts.reduce((sum, count) => sum + count, 0);
  const row = clamp((size.height - fixed) / rows, sizes.leastRow, sizes.row);
  const spare = Math.max(0, (size.height - fixed - rows * row) / 3);
  const heights = counts.map((count) => titleHeight + sizes.padding + count * row + spare);
  const tops = heights.map((_, at) => heights.slice(0, at).reduce((sum, height) => sum + height, 0));
  const edges = { older: from, newer: to - 10 };

  const place = (group: CompareGroup, third: number, side: Side): PlacedGroup => {
    const x = side === 'older' ? sizes.side : to;
    const top = tops[third]! + (sizes.padding + spare) / 2;
    const [y, first] = [top + 14, top + titleHeight];
    const title = fitted(group.title, names[third / 2] ?? '', column, measureTitle);
    const items = group.items
      .slice(0, counts[third])
      .map((item, at) => placeItem(item, { x, y: first + (at + 0.5) * row }, column - textOffset - 14, measure));
    const tip = edges[side] + (side === 'older' ? -5 : 5);
    const bracket = `M${tip} ${first + 3}H${edges[side]}V${first + items.length * row - 3}H${tip}`;
    const totalAt = isStacked ? { x, y: y + totalHeight } : { x: x + measureTitle(title) + titleGap, y };
    return { title, total: group.total, side, third, x, y, totalAt, items, bracket };
  };
  const groups = [
    ...(hasLeft ? restOn.map((group, at) => place(group, at, 'older')) : []),
    ...(hasRight ? buildOn.map((group, at) => place(group, at, 'newer')) : []),
  ];
  const x = (from + to) / 2;
  // Names are a third larger than titles, except on a phone.
  const nameRoom = (to - from) / (isNarrow ? 1 : 1.35);
  const marks = names.map((name, at) => {
    const y = tops[at * 2]! + heights[at * 2]! / 2 + (at === 0 ? 10 : -10);
    return { x, y, name: cutText(name, nameRoom, measureTitle), nameY: at === 0 ? y - 26 : y + 36 };
  });
  const band = { top: tops[1]!, bottom: tops[2]! };
  return {
    groups,
    curves: groups.flatMap((group) => curvesOf(group, marks, edges[group.side])),
    marks,
    band,
    parting: isNarrow || parting === '' ? null : partingOf(parting, x, to - from, band, measure),
    width,
    height: tops[2]! + heights[2]!,
  };
}

/** Shortens the name within a title, so that the words around it stay. */
function fitted(title: string, name: string, width: number, measure: Measure): string {
  const shorter = cutText(name, width - measure(title.replace(name, '')), measure);
  return cutText(
    title.replace(name, () => shorter),
    width,
    measure,
  );
}

function placeItem(item: CompareItem, at: Point, room: number, measure: Measure): PlacedItem {
  const name = cutText(item.name, room, measure);
  const used = measure(name) + 7;
  const isShown = room - used >= Math.min(minNoteRoom, measure(item.note));
  const note = isShown ? cutText(item.note, room - used, measure) : '';
  return { ...item, ...at, name, note, noteX: at.x + textOffset + used };
}

/** From the bracket of a group, at `x`, to the marks that it belongs to: the first, both or the second. */
function curvesOf({ items, side, third }: PlacedGroup, marks: readonly Point[], x: number): CompareScene['curves'] {
  if (items.length === 0) return [];
  const y = (items[0]!.y + items.at(-1)!.y) / 2;
  return (third === 1 ? marks : [marks[third / 2]!]).map((mark) => {
    const end = mark.x + (side === 'older' ? -1 : 1) * (markRadius + 4);
    const bend = (end - x) / 2;
    return { side, path: `M${x} ${y}C${x + bend} ${y} ${end - bend} ${mark.y} ${end} ${mark.y}` };
  });
}

function partingOf(text: string, x: number, room: number, { top, bottom }: CompareScene['band'], measure: Measure) {
  // Narrow enough to leave the curves at its sides in view.
  const width = clamp(room * 0.5, 132, 196);
  const lines = wrapText(text, width - 24, measure, 9);
  const height = (lines.length + 1) * partingLine + 16;
  return { x: x - width / 2, y: (top + bottom - height) / 2, width, height, lines };
}
