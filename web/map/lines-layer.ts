/** The lines under the papers: what each builds on most in the field, the branches of a family tree, the edges of a network. */

import { clamp } from '../../graph/model/clamp.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { childOf, linePath, parentOf } from '../layouts/line-path.ts';
import { isTree } from '../layouts/scene.ts';
import { colorOfSlot, type MapColors } from './colors.ts';
import type { MapModel } from './map-model.ts';
import type { Shape } from './shapes.ts';

/** Returns one path for all lines that look the same, in the coordinates of the scene. */
export function lineShapes({ kind, scene, looks, highlighted }: MapModel, colors: MapColors): Shape[] {
  const places = new Map(scene.nodes.map((node) => [node.id, node]));
  const areFew = isTree(kind) || scene.flags !== undefined;
  const opacity = areFew ? 0.62 : (kind === 'network' ? edgeOpacity : fieldLineOpacity)(scene.lines.length);
  const lines = scene.lines.map((line) => ({
    d: linePath(line, places) ?? '',
    stroke: colorOfSlot(colors, looks.get(parentOf(line))?.slot ?? null),
    opacity: highlighted === null || highlighted.has(childOf(line)) ? opacity : 0.1,
  }));
  return [...groupBy(lines, (line) => `${line.stroke} ${line.opacity}`).values()].map((alike) => ({
    shape: 'path',
    'stroke-width': areFew ? 1.4 : 1,
    ...alike[0]!,
    d: alike.map(({ d }) => d).join(''),
  }));
}

/** Many lines are a fog unless each is lighter. */
function fieldLineOpacity(lines: number): number {
  return clamp(150 / Math.max(1, lines), 0.25, 0.5);
}

export function edgeOpacity(edges: number): number {
  return clamp(6 / Math.sqrt(edges), 0.1, 0.55);
}
