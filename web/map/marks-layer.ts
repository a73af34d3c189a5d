/**
 * What stands out, over the faded map: the paper pointed at or open, what it is linked with, and the selection. Drawn by hand,
 * because Cytoscape styles every paper anew when one changes.
 */
import { childOf, linePath } from '../layouts/line-path.ts';
import { isTree, type PlacedLine, type PlacedNode } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import type { Viewport } from './labels-layer.ts';
import { withZoom } from './lines-layer.ts';
import type { MapMarks, MapModel } from './map-model.ts';

export interface Linked {
  /** The paper itself and all that it cites or that cite it; null: nothing is faded. */
  readonly near: ReadonlySet<string> | null;
  readonly lines: readonly PlacedLine[];
}

const nothing: Linked = { near: null, lines: [] };
/** Lines each way when nobody names the papers to which they lead. */
const mostLines = 3;

/** What is drawn for the paper pointed at, or else for the open one. */
export function linkedWith(model: MapModel, places: ReadonlyMap<string, PlacedNode>, marks: MapMarks): Linked {
  const active = marks.cursor ?? marks.focus;
  if (active === null || !places.has(active)) return nothing;
  if (isTree(model.kind)) return { near: null, lines: model.scene.lines.filter((line) => childOf(line) === active) };
  const linked = model.citations.filter(
    ({ citing, cited }) => (citing === active || cited === active) && places.has(citing) && places.has(cited),
  );
  if (linked.length === 0) return nothing;
  const near = new Set([active, ...linked.flatMap(({ citing, cited }) => [citing, cited])]);
  if (model.kind === 'network')
    return { near, lines: linked.map((each) => ({ ...each, kind: 'arrow', parent: null })) };
  const named = active === marks.focus ? marks.named : null;
  const ranked = [...linked].sort((a, b) => b.strength - a.strength);
  const chosen = (['citing', 'cited'] as const).flatMap((end) => {
    const other = end === 'citing' ? 'cited' : 'citing';
    const own = ranked.filter((citation) => citation[end] === active);
    return named === null ? own.slice(0, mostLines) : own.filter((citation) => named.has(citation[other]));
  });
  return {
    near,
    lines: chosen.map(({ citing, cited }) => ({ citing, cited, kind: 'link', parent: null })),
  };
}

export function drawMarks(
  context: CanvasRenderingContext2D,
  model: MapModel,
  places: ReadonlyMap<string, PlacedNode>,
  { near, lines }: Linked,
  marks: MapMarks,
  viewport: Viewport,
  colors: MapColors,
): void {
  const active = marks.cursor ?? marks.focus;
  withZoom(context, viewport, () => {
    for (const line of lines) {
      const isOlder = line.citing === active;
      const { zoom } = viewport;
      context.strokeStyle = line.kind === 'branch' || isOlder ? colors.older : colors.newer;
      context.lineWidth = (line.kind === 'branch' ? 3 : 1.4) / zoom;
      context.setLineDash(line.kind === 'branch' || isOlder ? [] : [5 / zoom, 3 / zoom]);
      context.stroke(new Path2D(linePath(line, places) ?? ''));
    }
  });
  for (const id of near ?? []) drawPaper(context, model, places.get(id), viewport, colors);
  for (const id of marks.selected) drawRing(context, places.get(id), viewport, colors.text, 2);
  for (const id of new Set([marks.focus, marks.cursor])) {
    const node = id === null ? undefined : places.get(id);
    drawPaper(context, model, node, viewport, colors);
    drawRing(context, node, viewport, colors.accent, 3);
  }
  for (const id of marks.read) drawTick(context, places.get(id), viewport, colors);
}

/** Where it would not fit into the mark, the tick stands at its upper right. */
const leastTicked = 5;

function drawTick(
  context: CanvasRenderingContext2D,
  node: PlacedNode | undefined,
  { zoom, panX, panY }: Viewport,
  colors: MapColors,
): void {
  if (node === undefined) return;
  const radius = node.radius * zoom;
  const isInside = radius >= leastTicked;
  const size = Math.max(radius, leastTicked) * 0.5;
  const [x, y] = [
    node.x * zoom + panX + (isInside ? 0 : radius + 2),
    node.y * zoom + panY - (isInside ? 0 : radius + 1),
  ];
  context.beginPath();
  context.moveTo(x - size, y);
  context.lineTo(x - size * 0.2, y + size * 0.8);
  context.lineTo(x + size, y - size * 0.7);
  context.strokeStyle = isInside ? colors.canvas : colors.text;
  context.lineWidth = 1.8;
  context.stroke();
}

function drawPaper(
  context: CanvasRenderingContext2D,
  { looks }: MapModel,
  node: PlacedNode | undefined,
  { zoom, panX, panY }: Viewport,
  colors: MapColors,
): void {
  const look = node === undefined ? undefined : looks.get(node.id);
  if (node === undefined || look === undefined) return;
  const [x, y, radius] = [node.x * zoom + panX, node.y * zoom + panY, node.radius * zoom];
  context.beginPath();
  if (look.isSystem) context.rect(x - radius, y - radius, 2 * radius, 2 * radius);
  else context.arc(x, y, look.isStub ? radius - 0.5 : radius, 0, 2 * Math.PI);
  context.fillStyle = look.isStub ? colors.canvas : colorOfSlot(colors, look.slot);
  context.fill();
  if (!look.isStub) return;
  context.strokeStyle = colorOfSlot(colors, look.slot);
  context.lineWidth = 1.5 * zoom;
  context.stroke();
}

function drawRing(
  context: CanvasRenderingContext2D,
  node: PlacedNode | undefined,
  { zoom, panX, panY }: Viewport,
  color: string,
  width: number,
): void {
  if (node === undefined) return;
  context.beginPath();
  context.arc(node.x * zoom + panX, node.y * zoom + panY, node.radius * zoom + 1.5 + width / 2, 0, 2 * Math.PI);
  context.strokeStyle = color;
  context.lineWidth = width;
  context.stroke();
}
