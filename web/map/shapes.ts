/**
 * A map is a list of shapes. `paint` puts it on a canvas and `share/draw-picture.ts` writes it as SVG, so a saved picture is
 * the one on the page. Attributes have their names in SVG.
 */
import type { Measure } from '../layouts/wrap-text.ts';
export interface Viewport {
  readonly zoom: number;
  readonly panX: number;
  readonly panY: number;
  readonly width: number;
  readonly height: number;
}

export interface Look {
  readonly fill?: string;
  readonly stroke?: string;
  readonly 'stroke-width'?: number;
  readonly 'stroke-dasharray'?: string;
  readonly opacity?: number;
  /** What a click on the shape means in a shared page. */
  readonly 'data-paper'?: string;
  readonly 'data-lane'?: string;
}

/** A part of a line of text. */
export interface Run {
  readonly text: string;
  readonly fill: string;
  readonly isBold?: boolean;
}

type Outline =
  | { readonly shape: 'rect'; readonly x: number; readonly y: number; readonly width: number; readonly height: number }
  | { readonly shape: 'circle'; readonly cx: number; readonly cy: number; readonly r: number }
  | { readonly shape: 'path'; readonly d: string }
  /** `y` is the middle of its height. */
  | {
      readonly shape: 'text';
      readonly x: number;
      readonly y: number;
      readonly size: number;
      readonly runs: readonly Run[];
    };

export type Shape = Outline & Look;

/** The width of a text in a font of that size. */
export type MeasureText = (text: string, size: number, isBold?: boolean) => number;

export const fontFamily =
  'system-ui, -apple-system, "Segoe UI", "Noto Sans", Roboto, "Helvetica Neue", Arial, sans-serif';
/** From the middle of a text down to its baseline, as a share of its size. */
export const baseline = 0.35;

function fontOf(size: number, isBold = false): string {
  return `${isBold ? '600 ' : ''}${size}px ${fontFamily}`;
}

let measuring: CanvasRenderingContext2D | null = null;
let measuringFont = '';
/** Measuring takes longer than drawing. */
const widths = new Map<string, number>();
const maxWidths = 50_000;

export const measureOnCanvas: MeasureText = (text, size, isBold = false) => {
  const key = `${size} ${isBold} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    measuring ??= document.createElement('canvas').getContext('2d')!;
    const font = fontOf(size, isBold);
    if (font !== measuringFont) measuring.font = measuringFont = font;
    width = measuring.measureText(text).width;
    if (widths.size === maxWidths) widths.clear();
    widths.set(key, width);
  }
  return width;
};

/** Measures texts in one font. */
export function measureText(size: number, isBold = false): Measure {
  return (text) => measureOnCanvas(text, size, isBold);
}

const paths = new WeakMap<Shape, Path2D>();

/** @param view given for shapes in the coordinates of the scene; their lines keep their width on the screen */
export function paint(context: CanvasRenderingContext2D, shapes: readonly Shape[], view?: Viewport): void {
  const { zoom = 1, panX = 0, panY = 0 } = view ?? {};
  let usedFont = '';
  context.save();
  context.transform(zoom, 0, 0, zoom, panX, panY);
  context.direction = 'ltr';
  for (const each of shapes) {
    context.globalAlpha = each.opacity ?? 1;
    if (each.shape === 'text') {
      let { x } = each;
      for (const { text, fill, isBold } of each.runs) {
        const font = fontOf(each.size, isBold);
        if (font !== usedFont) context.font = usedFont = font;
        context.fillStyle = fill;
        context.fillText(text, x, each.y + baseline * each.size);
        x += measureOnCanvas(text, each.size, isBold);
      }
      continue;
    }
    const path = paths.get(each) ?? new Path2D(each.shape === 'path' ? each.d : undefined);
    if (each.shape === 'path') paths.set(each, path);
    else if (each.shape === 'rect') path.rect(each.x, each.y, each.width, each.height);
    else path.arc(each.cx, each.cy, Math.max(0, each.r), 0, 2 * Math.PI);
    if (each.fill !== undefined) {
      context.fillStyle = each.fill;
      context.fill(path);
    }
    if (each.stroke === undefined) continue;
    context.strokeStyle = each.stroke;
    context.lineWidth = (each['stroke-width'] ?? 1) / zoom;
    context.setLineDash(each['stroke-dasharray']?.split(' ').map((length) => Number(length) / zoom) ?? []);
    context.stroke(path);
  }
  context.restore();
}
