/**
 * Two papers or topics one above the other in the middle; left of them what they rest on, right of them what was built on them. The
 * upper part belongs to the first alone, the lower one to the second, the band between to both.
 */

import { clamp } from '../../graph/model/clamp.ts';
import { cutText, type Measure, wrapText } from './wrap-text.ts';

export interface CompareItem {
  readonly id: string;
  readonly name: string;
  readonly year: number | null;
}

export interface CompareGroup<Item extends CompareItem = CompareItem> {
  readonly title: string;
  /** "10 works" */
  readonly total: string;
  readonly items: readonly Item[];
}

/** Of the first alone, of both, of the second alone. */
type Thirds<T> = readonly [T, T, T];

export interface CompareInput<Item extends CompareItem> {
  readonly names: readonly [string, string];
  readonly restOn: Thirds<CompareGroup<Item>>;
  readonly buildOn: Thirds<CompareGroup<Item>>;
  /** What sets the two apart; empty when nothing is known. */
  readonly parting: string;
}

export interface CompareSize {
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
  readonly measure: Measure;
  readonly measureTitle: Measure;
}

export interface PlacedItem<Item extends CompareItem> {
  readonly item: Item;
  readonly x: number;
  readonly y: number;
  readonly name: string;
  /** Where the year stands; null when there is no room for it. */
  readonly yearX: number | null;
}

export interface PlacedGroup<Item extends CompareItem> {
  readonly group: CompareGroup<Item>;
  readonly x: number;
  readonly y: number;
  /** Right of the title, or below it on a phone. */
  readonly total: { readonly x: number; readonly y: number };
  readonly items: readonly PlacedItem<Item>[];
  /** The data of a path: the bracket at the side of the middle. */
  readonly bracket: string;
}

export interface CompareScene<Item extends CompareItem> {
  readonly groups: readonly PlacedGroup<Item>[];
  readonly curves: readonly { readonly path: string; readonly side: 'older' | 'newer' }[];
  readonly marks: readonly { readonly x: number; readonly y: number; readonly name: string; readonly nameY: number }[];
  readonly band: { readonly top: number; readonly bottom: number };
  readonly parting: {
    readonly x: number;
    readonly y: number;
    readonly width: number;
    readonly height: number;
    readonly lines: readonly string[];
  } | null;
  readonly width: number;
  readonly height: number;
}

export const markRadius = 13;
export const partingLine = 18;
const wide = { row: 28, leastRow: 20, title: 28, padding: 26, side: 24, column: 250, middle: 250, items: 7 };
const narrow = { row: 20, leastRow: 20, title: 22, padding: 8, side: 8, column: 150, middle: 80, items: 4 };
const textOffset = 17;
/** Between a title and its total, and the height of a total below its title. */
const titleGap = 8;
const totalHeight = 16;

export function compareLayout<Item extends CompareItem>(
  input: CompareInput<Item>,
  size: CompareSize,
): CompareScene<Item> {
  const sizes = size.isNarrow ? narrow : wide;
  const column = clamp((size.width - sizes.middle) / 2 - sizes.side, 110, sizes.column);
  const counts = input.restOn.map(({ items }, at) =>
    Math.min(sizes.items, Math.max(1, items.length, input.buildOn[at]!.items.length)),
  );
  // In one line if it fits everywhere.
  const isStacked = [...input.restOn, ...input.buildOn].some(
    ({ title, total }) => size.measureTitle(title) + titleGap + size.measure(total) > column,
  );
  const titleHeight = sizes.title + (isStacked ? totalHeight : 0);
  const fixed = 3 * (titleHeight + sizes.padding);
  const rows = counts.reduce((sum, count) => sum + count, 0);
  const row = clamp((size.height - fixed) / rows, sizes.leastRow, sizes.row);
  const spare = Math.max(0, (size.height - fixed - rows * row) / 3);
  const heights = counts.map((count) => titleHeight + sizes.padding + count * row + spare);
  const tops = heights.map((_, at) => heights.slice(0, at).reduce((sum, height) => sum + height, 0));
  const rightX = size.width - sizes.side - column;
  const place = (group: CompareGroup<Item>, at: number, isLeft: boolean): PlacedGroup<Item> => {
    const x = isLeft ? sizes.side : rightX;
    const height = titleHeight + counts[at]! * row;
    const y = tops[at]! + (heights[at]! - height) / 2;
    const title = fitted(group.title, input.names[at / 2] ?? '', column, size.measureTitle);
    return placeGroup(
      { ...group, title, items: group.items.slice(0, counts[at]) },
      {
        ...size,
        ...{ x, y, column, row, title: titleHeight, isLeft, isStacked },
      },
    );
  };
  const left = input.restOn.map((group, at) => place(group, at, true));
  const right = input.buildOn.map((group, at) => place(group, at, false));
  const middleX = size.width / 2;
  // Names are a third larger than titles, except on a phone.
  const nameRoom = (rightX - sizes.side - column) / (size.isNarrow ? 1 : 1.35);
  const marks = input.names.map((name, at) => {
    const third = at * 2;
    const y = tops[third]! + heights[third]! / 2 + (at === 0 ? 10 : -10);
    return { x: middleX, y, name: cutText(name, nameRoom, size.measureTitle), nameY: at === 0 ? y - 26 : y + 36 };
  });
  const band = { top: tops[1]!, bottom: tops[2]! };
  return {
    groups: [...left, ...right],
    curves: [...curvesOf(left, marks, 'older', sizes.side + column), ...curvesOf(right, marks, 'newer', rightX - 10)],
    marks,
    band,
    parting: size.isNarrow
      ? null
      : partingOf(input.parting, { x: middleX, room: size.width - 2 * (sizes.side + column) }, band, size.measure),
    width: size.width,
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

function placeGroup<Item extends CompareItem>(
  group: CompareGroup<Item>,
  at: CompareSize & {
    readonly x: number;
    readonly y: number;
    readonly column: number;
    readonly row: number;
    /** The height of the title with its total. */
    readonly title: number;
    readonly isLeft: boolean;
    readonly isStacked: boolean;
  },
): PlacedGroup<Item> {
  const { x, y, column, row, measure } = at;
  const room = column - textOffset - 14;
  const items = group.items.map((item, place) => {
    const year = item.year === null ? 0 : measure(` ${item.year}`) + 6;
    const isSaid = item.name.endsWith(String(item.year));
    const isYearShown = item.year !== null && !isSaid && !at.isNarrow && measure(item.name) + year <= room;
    const name = cutText(item.name, room, measure);
    const textX = x + textOffset;
    return {
      ...{ item, x, name, y: y + at.title + (place + 0.5) * row },
      yearX: isYearShown ? textX + measure(name) + 7 : null,
    };
  });
  const [top, bottom] = [y + at.title + 3, y + at.title + Math.max(1, items.length) * row - 3];
  const edge = at.isLeft ? x + column : x - 10;
  const tip = at.isLeft ? edge - 5 : edge + 5;
  return {
    ...{ group, x, y: y + 14, items },
    total: at.isStacked
      ? { x, y: y + 14 + totalHeight }
      : { x: x + at.measureTitle(group.title) + titleGap, y: y + 14 },
    bracket: `M${tip} ${top}H${edge}V${bottom}H${tip}`,
  };
}

/** From each group to the papers that it belongs to: the first, both, the second. */
function curvesOf<Item extends CompareItem>(
  groups: readonly PlacedGroup<Item>[],
  marks: readonly { readonly x: number; readonly y: number }[],
  side: 'older' | 'newer',
  x: number,
): CompareScene<Item>['curves'] {
  const belongsTo = [[0], [0, 1], [1]];
  return groups.flatMap(({ items }, at) => {
    const [first, last] = [items[0], items.at(-1)];
    if (first === undefined || last === undefined) return [];
    const y = (first.y + last.y) / 2;
    return belongsTo[at]!.map((which) => {
      const mark = marks[which]!;
      const end = mark.x + (side === 'older' ? -1 : 1) * (markRadius + 4);
      const bend = (end - x) / 2;
      return { side, path: `M${x} ${y}C${x + bend} ${y} ${end - bend} ${mark.y} ${end} ${mark.y}` };
    });
  });
}

function partingOf(
  text: string,
  { x, room }: { readonly x: number; readonly room: number },
  { top, bottom }: CompareScene<CompareItem>['band'],
  measure: Measure,
): CompareScene<CompareItem>['parting'] {
  if (text === '') return null;
  // Narrow enough to leave the curves at its sides in view.
  const width = clamp(room * 0.5, 132, 196);
  const lines = wrapText(text, width - 24, measure, 9);
  const height = (lines.length + 1) * partingLine + 16;
  return { x: x - width / 2, y: (top + bottom - height) / 2, width, height, lines };
}
