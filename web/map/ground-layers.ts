/**
 * What lies under and over the papers: bands of lanes and lines of years below, so that they never cut a mark; the axis
 * and the names of lanes above, held at the edges of the stage, so that they can be read wherever the map was moved to.
 */
import { isThemed } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import { laneNameHeight } from './label-anchors.ts';
import { fontOf, type Viewport } from './labels-layer.ts';
import { laneHeading } from './lane-headings.ts';
import type { MapModel } from './map-model.ts';

export const axisHeight = 24;
const yearWidth = 38;
/** Of every other lane: so light that the ground under names does not stand out. */
const bandOpacity = 0.13;
const themeOpacity = 0.06;

/** Returns the ground of a lane: a theme's own color, in the field a grey for every other one. */
export function groundOf(model: MapModel, at: number, colors: MapColors): { fill: string; opacity: number } | null {
  if (!isThemed(model)) return at % 2 === 0 ? { fill: colors.line, opacity: bandOpacity } : null;
  return { fill: colorOfSlot(colors, model.laneNames.get(at)!.slot), opacity: themeOpacity };
}

export function drawGround(
  context: CanvasRenderingContext2D,
  model: MapModel,
  viewport: Viewport,
  colors: MapColors,
): void {
  const { scene } = model;
  const { zoom, panX, panY, width, height } = viewport;
  scene.lanes.forEach(({ top, bottom }, at) => {
    const ground = groundOf(model, at, colors);
    if (ground === null) return;
    context.fillStyle = ground.fill;
    context.globalAlpha = ground.opacity;
    context.fillRect(0, top * zoom + panY, width, (bottom - top) * zoom);
  });
  context.strokeStyle = colors.line;
  context.globalAlpha = isThemed(model) ? 0.3 : 0.6;
  context.lineWidth = 1;
  for (const { x } of markedYears(scene.years, zoom, panX, width)) {
    context.beginPath();
    context.moveTo(Math.round(x) + 0.5, axisHeight);
    context.lineTo(Math.round(x) + 0.5, height);
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** Where the name of a lane was drawn, in pixels of the stage: a click on it asks for the subject. */
export interface DrawnLaneName {
  readonly cluster: number | null;
  readonly right: number;
  readonly top: number;
}

export function drawEdges(
  context: CanvasRenderingContext2D,
  model: MapModel,
  viewport: Viewport,
  colors: MapColors,
): readonly DrawnLaneName[] {
  const { zoom, panY, panX, width, height } = viewport;
  const names = drawLaneNames(context, model, zoom, panY, height, colors);
  if (model.scene.years.length === 0) return names;
  context.fillStyle = colors.canvas;
  context.globalAlpha = 0.94;
  context.fillRect(0, 0, width, axisHeight);
  context.globalAlpha = 1;
  context.strokeStyle = colors.line;
  context.beginPath();
  context.moveTo(0, axisHeight - 0.5);
  context.lineTo(width, axisHeight - 0.5);
  context.stroke();
  context.font = fontOf(11);
  context.textBaseline = 'middle';
  context.textAlign = 'center';
  context.fillStyle = colors.muted;
  for (const { x, year } of markedYears(model.scene.years, zoom, panX, width)) {
    context.fillText(String(year), Math.min(width - 15, Math.max(15, x)), axisHeight / 2);
  }
  context.textAlign = 'start';
  return names;
}

function drawLaneNames(
  context: CanvasRenderingContext2D,
  model: MapModel,
  zoom: number,
  panY: number,
  height: number,
  colors: MapColors,
): DrawnLaneName[] {
  const drawn: DrawnLaneName[] = [];
  const edge = model.scene.years.length === 0 ? 0 : axisHeight;
  context.textBaseline = 'middle';
  for (const lane of model.scene.lanes) {
    const heading = laneHeading(model, lane);
    if (heading === null) continue;
    const own = lane.top * zoom + panY + heading.top;
    const y = Math.min(Math.max(own, edge + 2), lane.bottom * zoom + panY - laneNameHeight);
    if (y < edge - laneNameHeight || y > height) continue;
    const { name, action, left, size } = heading;
    context.font = fontOf(size, true);
    const nameEnd = left + 9 + context.measureText(name).width;
    const right = nameEnd + (action === '' ? 5 : 15 + context.measureText(action).width);
    if (y > own + 1) {
      // Held at the edge of the stage, over papers.
      context.globalAlpha = 0.9;
      context.fillStyle = colors.canvas;
      context.fillRect(left - 2, y, right - left + 6, laneNameHeight);
      context.globalAlpha = 1;
    }
    const middle = y + laneNameHeight / 2 + 0.5;
    context.fillStyle = colorOfSlot(colors, heading.slot);
    context.fillRect(left, y + 2, 4, laneNameHeight - 4);
    context.fillStyle = colors.text;
    context.fillText(name, left + 9, middle);
    context.font = fontOf(size - 1);
    context.fillStyle = colors.accent;
    context.fillText(action, nameEnd + 10, middle);
    drawn.push({ cluster: lane.cluster, right, top: y });
  }
  return drawn;
}

/** Years in view with room between their names: the first and the last for sure, then from right to left. */
export function markedYears(years: MapModel['scene']['years'], zoom: number, panX: number, width: number) {
  const seen = years
    .map(({ year, x }) => ({ year, x: x * zoom + panX }))
    .filter(({ x }) => x <= width + yearWidth && x >= -yearWidth);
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
