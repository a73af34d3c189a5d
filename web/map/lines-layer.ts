/** The lines under the papers: what each builds on most in the field, the branches of a family tree. */
import { childOf, linePath, parentOf } from '../layouts/line-path.ts';
import type { PlacedNode } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import type { Viewport } from './labels-layer.ts';
import type { MapModel } from './map-model.ts';

type Places = ReadonlyMap<string, PlacedNode>;

/** All lines that look the same, drawn at once. */
interface Strand {
  readonly slot: number | null;
  readonly isDim: boolean;
  readonly path: Path2D;
}

const strandsOf = new WeakMap<MapModel, readonly Strand[]>();

export function drawLines(
  context: CanvasRenderingContext2D,
  model: MapModel,
  places: Places,
  viewport: Viewport,
  colors: MapColors,
): void {
  // Cytoscape draws the edges of a network.
  if (model.kind === 'network') return;
  let strands = strandsOf.get(model);
  if (strands === undefined) {
    strands = strandsIn(model, places);
    strandsOf.set(model, strands);
  }
  const isTree = model.kind !== 'field';
  const alpha = isTree ? 0.62 : fieldLineOpacity(model.scene.lines.length);
  withZoom(context, viewport, () => {
    context.lineWidth = (isTree ? 1.4 : 1) / viewport.zoom;
    for (const { slot, isDim, path } of strands) {
      context.globalAlpha = isDim ? 0.1 : alpha;
      context.strokeStyle = colorOfSlot(colors, slot);
      context.stroke(path);
    }
  });
  context.globalAlpha = 1;
}

/** Draws in the coordinates of the model. */
export function withZoom(context: CanvasRenderingContext2D, { zoom, panX, panY }: Viewport, draw: () => void): void {
  context.save();
  context.translate(panX, panY);
  context.scale(zoom, zoom);
  draw();
  context.restore();
}

/** Many lines are a fog unless each is lighter. */
export function fieldLineOpacity(lines: number): number {
  return Math.min(0.5, Math.max(0.25, 150 / Math.max(1, lines)));
}

export function edgeOpacity(edges: number): number {
  return Math.min(0.55, Math.max(0.1, 6 / Math.sqrt(edges)));
}

function strandsIn({ scene, looks, highlighted }: MapModel, places: Places): Strand[] {
  const strands = new Map<string, Strand>();
  for (const line of scene.lines) {
    const child = childOf(line);
    const path = linePath(line, places);
    if (path === null) continue;
    const slot = looks.get(parentOf(line))?.slot ?? null;
    const isDim = highlighted !== null && !highlighted.has(child);
    const key = `${slot} ${isDim}`;
    let strand = strands.get(key);
    if (strand === undefined) {
      strand = { slot, isDim, path: new Path2D() };
      strands.set(key, strand);
    }
    strand.path.addPath(new Path2D(path));
  }
  return [...strands.values()];
}
