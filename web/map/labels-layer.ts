/**
 * The labels over Cytoscape's canvas: its own labels know nothing of each other. Where each goes is decided once for
 * a zoom level (`label-anchors.ts`), so that labels stay where they are while the map is moved.
 */
import type { Box } from '../layouts/free-places.ts';
import { flagLine } from '../layouts/landmark-layout.ts';
import { isThemed, isTree } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import { fieldFontSize, labelAnchors, labelRuns, widthOfLetter } from './label-anchors.ts';
import type { LabelAnchor, MapMarks, MapModel } from './map-model.ts';
import type { MeasureText, Shape, Viewport } from './shapes.ts';

/** In pixels of the screen. */
export interface DrawnLabel extends Box {
  readonly id: string;
  /** Where "12 more" begins and ends, for those who click on it. */
  readonly suffixLeft: number;
  readonly suffixRight: number;
  readonly shapes: readonly Shape[];
}

export const treeFontSize = 12;
const smallestFont = 6;

export class LabelsLayer {
  readonly #model: MapModel;
  readonly #colors: MapColors;
  readonly #measure: MeasureText;
  #placed: { readonly zoom: number; readonly anchors: readonly LabelAnchor[] } = { zoom: 0, anchors: [] };
  #ordinary: readonly DrawnLabel[] = [];
  /** Labels that can be read, those that stand out first. */
  drawn: readonly DrawnLabel[] = [];

  constructor(model: MapModel, colors: MapColors, measure: MeasureText) {
    this.#model = model;
    this.#colors = colors;
    this.#measure = measure;
  }

  /** Returns all labels as if no paper stood out. Only a new view changes them. */
  ordinary(view: Viewport): readonly DrawnLabel[] {
    const { zoom } = view;
    if (this.#placed.zoom !== zoom) {
      const isReadable = this.#fontSize(view) >= smallestFont;
      this.#placed = { zoom, anchors: isReadable ? labelAnchors(this.#model, this.#measure, zoom) : [] };
    }
    this.#ordinary = this.#placed.anchors.flatMap((anchor) => this.#labelAt(anchor, view) ?? []);
    return this.#ordinary;
  }

  /**
   * Places the labels of papers that stand out. Those that have none get one; no other label moves.
   * @returns `covers` hide the ordinary labels that would show through these, or be cut
   */
  over(marks: MapMarks, near: ReadonlySet<string> | null, view: Viewport): { labels: Shape[]; covers: Shape[] } {
    const { anchors } = this.#placed;
    const isActive = (id: string) => id === marks.cursor || id === marks.focus;
    const place = (anchor: LabelAnchor) =>
      this.#labelAt(anchor, view, isActive(anchor.id), near !== null && !near.has(anchor.id)) ?? [];
    const added: DrawnLabel[] = [];
    for (const label of isTree(this.#model.kind) ? [] : missing(this.#model, marks, anchors, view).flatMap(place)) {
      if (!added.some((each) => meets(each, label))) added.push(label);
    }
    const own = anchors
      .filter(({ id }) => isActive(id) || near?.has(id) === true)
      .flatMap(place)
      .filter((label) => !added.some((each) => meets(each, label)));
    const labels = [...added, ...own];
    const covered = new Set(this.#ordinary.filter((label) => labels.some((each) => meets(each, label))));
    this.drawn = [...labels, ...this.#ordinary.filter((label) => !covered.has(label))];
    return {
      labels: labels.flatMap(({ shapes }) => shapes),
      covers: [...covered].map((label) => ({ ...rectOf(label), fill: this.#colors.canvas })),
    };
  }

  #fontSize({ zoom }: Viewport): number {
    return isTree(this.#model.kind) ? treeFontSize * zoom : fieldFontSize;
  }

  /** Null: outside the stage. */
  #labelAt(anchor: LabelAnchor, view: Viewport, isBold = false, isDim = false): DrawnLabel | null {
    const [model, colors] = [this.#model, this.#colors];
    const { id, side, flag } = anchor;
    const [x, y] = [anchor.x + view.panX, anchor.y + view.panY];
    if (y < -60 || y > view.height + 20 || x > view.width + 900 || x < -900) return null;
    const size = this.#fontSize(view);
    const rows = labelRuns(model, anchor, isBold, colors);
    const widths = rows.map((runs) => runs.reduce((sum, run) => sum + this.#measure(run.text, size, run.isBold), 0));
    const leftOf = (width: number) => (side === 'left' ? x - width : x);
    const [left, half] = [leftOf(Math.max(...widths)), size * 0.62];
    const box = {
      left,
      right: left + Math.max(...widths),
      top: y - half,
      bottom: y + half + (rows.length - 1) * flagLine,
    };
    const opacity = isDim || (model.highlighted !== null && !model.highlighted.has(id)) ? 0.35 : 1;
    const { suffix, slot } = model.looks.get(id)!;
    const shapes = rows.map(
      (runs, at): Shape => ({
        shape: 'text',
        x: leftOf(widths[at]!),
        y: y + at * flagLine,
        size,
        runs,
        opacity,
        'data-paper': id,
      }),
    );
    if (flag !== undefined) {
      const d = `M${(flag.x + view.panX).toFixed(1)} ${box.top.toFixed(1)}V${(flag.foot + view.panY).toFixed(1)}`;
      shapes.push({ shape: 'path', d, stroke: colorOfSlot(colors, slot), opacity });
    } else if (!isThemed(model)) {
      // Lines end before a text instead of running through it. Nothing runs through flags, or the rows of a band.
      const [halo, cover] = isTree(model.kind) ? [3, 1] : [1, 0.82];
      const wider = side === 'left' ? { left: left - halo } : { right: box.right + halo };
      shapes.unshift({ ...rectOf({ ...box, ...wider }), fill: colors.canvas, opacity: cover });
    }
    const suffixLeft = box.right - (suffix === '' ? 0 : this.#measure(` ${suffix}`, size));
    return { id, ...box, suffixLeft, suffixRight: box.right, shapes };
  }
}

function rectOf({ left, right, top, bottom }: Box): Shape {
  return { shape: 'rect', x: left, y: top, width: right - left, height: bottom - top };
}

/** Labels of papers that stand out and have none: beside their marks, the one pointed at first. */
function missing(
  { scene, looks }: MapModel,
  { cursor, focus, named, selected }: MapMarks,
  labels: readonly LabelAnchor[],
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

function meets(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
