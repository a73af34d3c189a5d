/**
 * What stands out, over the faded map: the paper pointed at or open, what it is linked with, and the selection. Not by Cytoscape,
 * because it styles every paper anew when one changes.
 */
import { childOf, linePath } from '../layouts/line-path.ts';
import { isTree, type PlacedLine, type PlacedNode } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import type { MapMarks, MapModel } from './map-model.ts';
import type { Look, Shape } from './shapes.ts';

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

/** Returns what stands out, in the coordinates of the scene. */
export function markedShapes(
  model: MapModel,
  places: ReadonlyMap<string, PlacedNode>,
  { near, lines }: Linked,
  marks: MapMarks,
  zoom: number,
  colors: MapColors,
): Shape[] {
  const placed = (ids: Iterable<string | null>) => [...ids].flatMap((id) => places.get(id ?? '') ?? []);
  const ring = ({ x, y, radius }: PlacedNode, stroke: string, width: number): Shape => {
    return { shape: 'circle', cx: x, cy: y, r: radius + (1.5 + width / 2) / zoom, stroke, 'stroke-width': width };
  };
  return [
    ...relationShapes(lines, marks.cursor ?? marks.focus, places, colors),
    ...placed(near ?? []).map((node) => paperShape(model, node, colors)),
    ...placed(marks.selected).map((node) => ring(node, colors.text, 2)),
    ...placed([marks.focus, marks.cursor]).flatMap((node) => [
      paperShape(model, node, colors),
      ring(node, colors.accent, 3),
    ]),
    ...placed(marks.read).map((node) => tick(node, zoom, colors)),
  ];
}

/** Lines from one paper to papers that it cites, and dashed ones from papers that cite it. */
export function relationShapes(
  lines: readonly PlacedLine[],
  active: string | null,
  places: ReadonlyMap<string, PlacedNode>,
  colors: MapColors,
): Shape[] {
  return lines.map((line) => ({
    shape: 'path',
    d: linePath(line, places) ?? '',
    'stroke-width': line.kind === 'branch' ? 3 : 1.4,
    ...(line.kind === 'branch' || line.citing === active
      ? { stroke: colors.older }
      : { stroke: colors.newer, 'stroke-dasharray': '5 3' }),
  }));
}

/** A paper's mark as `style-sheet.ts` has Cytoscape draw it. */
export function paperShape({ looks }: MapModel, { id, x, y, radius: r }: PlacedNode, colors: MapColors): Shape {
  const { slot, isStub, isSystem } = looks.get(id)!;
  const color = colorOfSlot(colors, slot);
  const look: Look = isStub
    ? { fill: colors.canvas, stroke: color, 'stroke-width': 1.5 }
    : { fill: color, stroke: colors.canvas };
  return isSystem
    ? { shape: 'rect', x: x - r, y: y - r, width: 2 * r, height: 2 * r, 'data-paper': id, ...look }
    : { shape: 'circle', cx: x, cy: y, r, 'data-paper': id, ...look };
}

/** In pixels of the screen. Where it would not fit into the mark, the tick stands at its upper right. */
const leastTicked = 5;

function tick({ x, y, radius }: PlacedNode, zoom: number, colors: MapColors): Shape {
  const isInside = radius * zoom >= leastTicked;
  const [size, off] = [Math.max(radius, leastTicked / zoom) / 2, isInside ? 0 : radius + 1.5 / zoom];
  const d = `M${x + off - size} ${y - off}l${0.8 * size} ${0.8 * size}l${1.2 * size} ${-1.5 * size}`;
  return { shape: 'path', d, stroke: isInside ? colors.canvas : colors.text, 'stroke-width': 1.8 };
}
