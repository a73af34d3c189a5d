/**
 * Which labels are shown and where. In trees every label has its place; in the field the most important come first, each
 * beside, below or above its paper, and a label that would meet a paper or another label is left out.
 */
import { type Box, FreePlaces } from './free-places.ts';
import type { PlacedNode } from './scene.ts';

export interface LabelWish {
  readonly id: string;
  /** The middle of the mark and its radius, in pixels of the screen. */
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** Of the text, in pixels of the screen. */
  readonly width: number;
  readonly importance: number;
  /** Where the layout kept room for it: such labels come first. `auto`: it did not, but zooming in may have made some. */
  readonly side: PlacedNode['labelSide'];
}

export interface PlacedLabel {
  readonly id: string;
  /** Where the text begins, and the middle of its height. */
  readonly x: number;
  readonly y: number;
}

const offset = 3;
/** So many of the most important papers of a network may have their label over smaller marks. */
const alwaysNamed = 40;

export interface LabelOptions {
  /** Of a label, in pixels of the screen. */
  readonly height: number;
  /** Where labels may lie: within the picture, so that its edge cuts none. */
  readonly bounds: Box;
  /** Where none may lie: names of lanes. */
  readonly blocked: readonly Box[];
}

/** Labels in the order of importance; ties by id. Cost: near linear in the number of papers. */
export function placeLabels(wishes: readonly LabelWish[], { height, bounds, blocked }: LabelOptions): PlacedLabel[] {
  const marks = new FreePlaces();
  for (const wish of wishes) marks.take(markBox(wish));
  const labels = new FreePlaces();
  for (const box of blocked) labels.take(box);
  const placed: PlacedLabel[] = [];
  const isKept = ({ side }: LabelWish) => Number(side !== 'auto');
  const ranked = [...wishes].sort(
    (a, b) => isKept(b) - isKept(a) || b.importance - a.importance || (a.id < b.id ? -1 : 1),
  );
  for (const [rank, wish] of ranked.entries()) {
    const boxes = boxesBeside(wish, height).filter((box) => isInside(box, bounds) && labels.isFree(box));
    const mayCover = wish.side === 'around' && rank < alwaysNamed;
    const box = boxes.find((each) => marks.isFree(each)) ?? (mayCover ? boxes[0] : undefined);
    if (box === undefined) continue;
    if (mayCover) labels.take(markBox(wish));
    labels.take(box);
    placed.push({ id: wish.id, x: box.left, y: (box.top + box.bottom) / 2 });
  }
  return placed;
}

function isInside(box: Box, { left, right, top, bottom }: Box): boolean {
  return box.left >= left && box.right <= right && box.top >= top && box.bottom <= bottom;
}

function markBox({ x, y, radius }: LabelWish): Box {
  return { left: x - radius, right: x + radius, top: y - radius, bottom: y + radius };
}

/** The places that a label may take, the best first. */
function boxesBeside({ x, y, radius, width, side }: LabelWish, height: number): Box[] {
  const at = (left: number, middle: number): Box => {
    return { left, right: left + width, top: middle - height / 2, bottom: middle + height / 2 };
  };
  const [right, left] = [at(x + radius + offset, y), at(x - radius - offset - width, y)];
  if (side !== 'around') return [side === 'left' ? left : right];
  const away = radius + 1 + height / 2;
  return [right, left, at(x - width / 2, y + away), at(x - width / 2, y - away)];
}
