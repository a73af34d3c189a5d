/**
 * What lies under and over the papers: bands of lanes and lines of years below, so that they never cut a mark; the axis
 * and the names of lanes above, held at the edges of the stage, so that they can be read wherever the map was moved to.
 */
import type { Box } from '../layouts/free-places.ts';
import { isThemed } from '../layouts/scene.ts';
import { wrapText } from '../layouts/wrap-text.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import { laneNameHeight } from './label-anchors.ts';
import type { MapModel } from './map-model.ts';
import type { MeasureText, Shape, Viewport } from './shapes.ts';

export const axisHeight = 24;
const yearWidth = 38;
/** Of every other lane: so light that the ground under names does not stand out. */
const bandOpacity = 0.13;
const themeOpacity = 0.06;

/** A theme's band has its color; in the field every other lane is grey. */
export function groundShapes(model: MapModel, view: Viewport, colors: MapColors): Shape[] {
  const { zoom, panY, width, height } = view;
  const bands = model.scene.lanes.flatMap(({ top, bottom }, at): Shape[] => {
    const band = { shape: 'rect', x: 0, y: top * zoom + panY, width, height: (bottom - top) * zoom } as const;
    if (isThemed(model))
      return [{ ...band, fill: colorOfSlot(colors, model.laneNames.get(at)!.slot), opacity: themeOpacity }];
    return at % 2 === 0 ? [{ ...band, fill: colors.line, opacity: bandOpacity }] : [];
  });
  const d = markedYears(model, view).map(({ x }) => `M${Math.round(x) + 0.5} ${axisHeight}V${height}`);
  const opacity = isThemed(model) || model.scene.flags !== undefined ? 0.3 : 0.6;
  return [...bands, { shape: 'path', d: d.join(''), stroke: colors.line, opacity }];
}

export function axisShapes(model: MapModel, view: Viewport, colors: MapColors, measure: MeasureText): Shape[] {
  const { width } = view;
  if (model.scene.years.length === 0) return [];
  return [
    { shape: 'rect', x: 0, y: 0, width, height: axisHeight, fill: colors.canvas, opacity: 0.94 },
    { shape: 'path', d: `M0 ${axisHeight - 0.5}H${width}`, stroke: colors.line },
    ...markedYears(model, view).map(({ x, year }): Shape => {
      const left = Math.min(width - 15, Math.max(15, x)) - measure(String(year), 11) / 2;
      return {
        shape: 'text',
        x: left,
        y: axisHeight / 2,
        size: 11,
        runs: [{ text: String(year), fill: colors.muted }],
      };
    }),
  ];
}

/** The name of a lane, in pixels of the stage: a click on it asks for the subject. */
export interface LaneHeading extends Box {
  readonly cluster: number | null;
  readonly shapes: readonly Shape[];
}

export function laneHeadings(model: MapModel, view: Viewport, colors: MapColors, measure: MeasureText): LaneHeading[] {
  const { zoom, panY } = view;
  const edge = model.scene.years.length === 0 ? 0 : axisHeight;
  // Zoomed in, papers reach into the column of lane names. Each name then takes one line, so that it covers few of them.
  const gutter = zoom > 1.2 ? 0 : (model.scene.flags?.gutter ?? 0);
  // A theme's name stands right of the trunk that comes down from the root.
  const [left, margin, size] = isThemed(model) ? [26, 6, 13] : gutter > 0 ? [8, 7, 12] : [6, 1, 11];
  return model.scene.lanes.flatMap(({ cluster, hidden = 0, ...lane }) => {
    const named = model.laneNames.get(cluster);
    if (named === undefined) return [];
    const widthOf = (text: string) => measure(text, size, true);
    const lines = gutter > 0 ? wrapText(named.name, gutter - left - 14, widthOf, 3) : [named.name];
    const [own, height] = [lane.top * zoom + panY + margin, lines.length * laneNameHeight];
    const top = Math.min(Math.max(own, edge + 2), lane.bottom * zoom + panY - height);
    if (top < edge - height || top > view.height) return [];
    const action = hidden > 0 ? `${hidden} more` : named.isOpen ? 'Show fewer' : '';
    const nameEnd = left + 9 + Math.max(0, ...lines.map(widthOf));
    const right = nameEnd + (action === '' ? 5 : 15 + measure(action, size - 1));
    const text = (x: number, line: number) =>
      ({ shape: 'text', x, y: top + (line + 0.5) * laneNameHeight + 0.5, 'data-lane': String(cluster) }) as const;
    const shapes: Shape[] = [
      { shape: 'rect', x: left, y: top + 2, width: 4, height: height - 4, fill: colorOfSlot(colors, named.slot) },
      ...lines.map((line, at) => ({
        ...text(left + 9, at),
        size,
        runs: [{ text: line, fill: colors.text, isBold: true }],
      })),
    ];
    if (action !== '')
      shapes.push({ ...text(nameEnd + 10, 0), size: size - 1, runs: [{ text: action, fill: colors.accent }] });
    // A name that is pinned to the edge of the stage lies over papers, so it gets a background.
    if (top > own + 1 || view.panX < 0)
      shapes.unshift({ shape: 'rect', x: 0, y: top, width: right + 4, height, fill: colors.canvas, opacity: 0.9 });
    return { cluster, left: 0, right, top, bottom: top + height, shapes };
  });
}

/** Years in view with room between their names: the first and the last for sure, then from right to left. */
function markedYears({ scene }: MapModel, { zoom, panX, width }: Viewport) {
  const seen = scene.years.map(({ year, x }) => ({ year, x: x * zoom + panX })).filter(({ x }) => x <= width && x >= 0);
  const [first] = seen;
  if (first === undefined) return [];
  const marked = [first];
  let next = Number.POSITIVE_INFINITY;
  for (const each of seen.slice(1).reverse()) {
    if (next - each.x < yearWidth || each.x - first.x < yearWidth) continue;
    marked.push(each);
    next = each.x;
  }
  return marked;
}
