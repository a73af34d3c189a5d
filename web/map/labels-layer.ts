/**
 * Draws the labels over Cytoscape's canvas: its own labels know nothing of each other. Where each goes is decided once for
 * a zoom level (`layouts/label-places.ts`), so that labels stay where they are while the map is moved.
 */
import { isThemed, isTree } from '../layouts/scene.ts';
import type { MapColors } from './colors.ts';
import {
  fieldFontSize,
  type LabelAnchor,
  type LabelPiece,
  labelAnchors,
  labelPieces,
  widthOfLetter,
} from './label-anchors.ts';
import type { MapMarks, MapModel } from './map-model.ts';

export interface Viewport {
  readonly zoom: number;
  readonly panX: number;
  readonly panY: number;
  readonly width: number;
  readonly height: number;
}

/** In pixels of the screen. `suffixLeft`: where "12 more" begins, for those who click on it. */
export interface DrawnLabel {
  readonly id: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly suffixLeft: number;
  readonly suffixRight: number;
}

export const treeFontSize = 12;
export const fontFamily =
  'system-ui, -apple-system, "Segoe UI", "Noto Sans", Roboto, "Helvetica Neue", Arial, sans-serif';
const smallestFont = 6;

export function fontOf(size: number, isBold = false): string {
  return `${isBold ? '600 ' : ''}${size}px ${fontFamily}`;
}

let measuring: CanvasRenderingContext2D | null = null;

export function measureIn(font: string): (text: string) => number {
  measuring ??= document.createElement('canvas').getContext('2d');
  const context = measuring!;
  context.font = font;
  return (text) => context.measureText(text).width;
}

/** Labels at their places relative to the origin of the model, in pixels of the screen at one zoom level. */
interface Placement {
  readonly key: string;
  readonly labels: readonly LabelAnchor[];
}

/** A label with its place on the stage and what is written there. */
interface Label extends DrawnLabel {
  readonly side: LabelAnchor['side'];
  /** Not among the highlighted papers, or not linked with the active one. */
  readonly isDim: boolean;
  readonly pieces: readonly (LabelPiece & { readonly font: string; readonly width: number })[];
}

/** What the labels of papers that stand out look like over all others. */
export interface LabelsOver {
  readonly labels: readonly Label[];
  /** Ordinary labels that would show through or be cut. */
  readonly covered: readonly Label[];
}

export class LabelsLayer {
  #placement: Placement = { key: '', labels: [] };
  #ordinary: readonly Label[] = [];
  readonly #widths = new Map<string, number>();
  /** Labels that can be read, those that stand out first. */
  drawn: readonly DrawnLabel[] = [];

  /**
   * Draws all labels as if no paper stood out. Only a new model or view changes them.
   * @param lines cleared under each label, because the label's own background fades with it
   */
  drawOrdinary(
    context: CanvasRenderingContext2D,
    lines: CanvasRenderingContext2D,
    model: MapModel,
    viewport: Viewport,
    colors: MapColors,
  ): void {
    const size = fontSizeOf(model, viewport);
    const isReadable = size >= smallestFont;
    this.#placement = isReadable ? this.#placementFor(context, model, viewport.zoom, size) : { key: '', labels: [] };
    this.#ordinary = this.#placement.labels.flatMap(
      (anchor) => this.#labelAt(context, model, anchor, viewport, { isBold: false, isDim: false }) ?? [],
    );
    for (const { left, right, top, bottom } of this.#ordinary) lines.clearRect(left, top, right - left, bottom - top);
    drawLabels(context, this.#ordinary, model, colors);
  }

  /** Places the labels of papers that stand out. Those that have none get one; no other label moves. */
  placeOver(
    context: CanvasRenderingContext2D,
    model: MapModel,
    marks: MapMarks,
    near: ReadonlySet<string> | null,
    viewport: Viewport,
  ): LabelsOver {
    const place = (anchor: LabelAnchor) => {
      const { id } = anchor;
      const isBold = id === marks.cursor || id === marks.focus;
      const isDim = near !== null && !near.has(id);
      return this.#labelAt(context, model, anchor, viewport, { isBold, isDim }) ?? [];
    };
    const added: Label[] = [];
    for (const label of isTree(model.kind) ? [] : missing(model, marks, this.#placement, viewport).flatMap(place)) {
      if (!added.some((each) => meets(each, label))) added.push(label);
    }
    const own = this.#placement.labels
      .filter(({ id }) => id === marks.cursor || id === marks.focus || near?.has(id) === true)
      .flatMap(place)
      .filter((label) => !added.some((each) => meets(each, label)));
    const labels = [...added, ...own];
    const covered = new Set(this.#ordinary.filter((label) => labels.some((each) => meets(each, label))));
    this.drawn = [...labels, ...this.#ordinary.filter((label) => !covered.has(label))];
    return { labels, covered: [...covered] };
  }

  /** Null: outside the stage. */
  #labelAt(
    context: CanvasRenderingContext2D,
    model: MapModel,
    place: LabelAnchor,
    viewport: Viewport,
    { isBold, isDim }: { readonly isBold: boolean; readonly isDim: boolean },
  ): Label | null {
    const { id, x, y, side } = place;
    const anchor = x + viewport.panX;
    const middle = y + viewport.panY;
    if (middle < -20 || middle > viewport.height + 20 || anchor > viewport.width + 900 || anchor < -900) return null;
    const size = fontSizeOf(model, viewport);
    const pieces = labelPieces(model, place, isBold).map((piece) => {
      const font = fontOf(size, piece.isBold);
      return { ...piece, font, width: this.#widthOf(context, piece.text, font) };
    });
    const width = pieces.reduce((sum, piece) => sum + piece.width, 0);
    const left = side === 'left' ? anchor - width : anchor;
    const half = size * 0.62;
    const suffixLeft = left + width - (pieces.find(({ color }) => color === 'accent')?.width ?? 0);
    return {
      ...{ id, pieces, left, right: left + width, top: middle - half, bottom: middle + half },
      ...{ suffixLeft, suffixRight: left + width, side },
      isDim: isDim || (model.highlighted !== null && !model.highlighted.has(id)),
    };
  }

  #placementFor(context: CanvasRenderingContext2D, model: MapModel, zoom: number, size: number): Placement {
    const key = `${model.key} ${zoom}`;
    if (this.#placement.key === key) return this.#placement;
    context.font = fontOf(size);
    const measure = (text: string) => context.measureText(text).width;
    const labels = labelAnchors(model, measure, zoom);
    return { key, labels };
  }

  /** Measuring takes longer than drawing. */
  #widthOf(context: CanvasRenderingContext2D, text: string, font: string): number {
    if (text === '') return 0;
    const key = `${font} ${text}`;
    let width = this.#widths.get(key);
    if (width === undefined) {
      context.font = font;
      width = context.measureText(text).width;
      this.#widths.set(key, width);
    }
    return width;
  }

  forget(): void {
    this.#widths.clear();
    this.#placement = { key: '', labels: [] };
  }
}

function fontSizeOf({ kind }: MapModel, { zoom }: Viewport): number {
  return isTree(kind) ? treeFontSize * zoom : fieldFontSize;
}

/** Hides ordinary labels, so that none shows through one that stands out and none is cut. */
export function coverLabels(context: CanvasRenderingContext2D, labels: readonly Label[], colors: MapColors): void {
  context.fillStyle = colors.canvas;
  for (const { left, right, top, bottom } of labels) context.fillRect(left, top, right - left, bottom - top);
}

export function drawLabels(
  context: CanvasRenderingContext2D,
  labels: readonly Label[],
  model: MapModel,
  colors: MapColors,
): void {
  const { kind } = model;
  const halo = isTree(kind) ? 3 : 1;
  let usedFont = '';
  context.textBaseline = 'middle';
  context.direction = 'ltr';
  for (const { pieces, side, isDim, left, right, top, bottom } of labels) {
    // Nothing runs through the rows of a band, and its color stays visible.
    context.globalAlpha = isThemed(model) ? 0 : isTree(kind) ? 1 : 0.82;
    context.fillStyle = colors.canvas;
    // Only where the label ends: at its beginning stands the mark.
    context.fillRect(side === 'left' ? left - halo : left, top, right - left + halo, bottom - top);
    context.globalAlpha = isDim ? 0.35 : 1;
    let x = left;
    for (const { text, width, color, font } of pieces) {
      if (font !== usedFont) context.font = usedFont = font;
      context.fillStyle = colors[color];
      context.fillText(text, x, (top + bottom) / 2);
      x += width;
    }
  }
  context.globalAlpha = 1;
}

/** Labels of papers that stand out and have none: beside their marks, the one pointed at first. */
function missing(
  { scene, looks }: MapModel,
  { cursor, focus, named, selected }: MapMarks,
  { labels }: Placement,
  { zoom, panX, width }: Viewport,
): LabelAnchor[] {
  const wanted = new Set([cursor, focus, ...(named ?? []), ...selected]);
  for (const { id } of labels) wanted.delete(id);
  const nodes = new Map(scene.nodes.flatMap((node) => (wanted.has(node.id) ? [[node.id, node]] : [])));
  return [...wanted].flatMap((wish) => {
    const node = nodes.get(wish ?? '');
    if (node === undefined) return [];
    const { id, x, y, radius } = node;
    const off = radius * zoom + 4;
    const isAtEdge = x * zoom + panX + off + looks.get(id)!.label.length * widthOfLetter > width;
    return [{ id, x: x * zoom + (isAtEdge ? -off : off), y: y * zoom, side: isAtEdge ? 'left' : 'right' }];
  });
}

type Edges = Pick<DrawnLabel, 'left' | 'right' | 'top' | 'bottom'>;

function meets(a: Edges, b: Edges): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
