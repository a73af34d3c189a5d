/** What lies under the pointer: a mark, a label and which part of it, or the branch of a tree. */
import { branchPoints, childOf, endsOf } from '../layouts/line-path.ts';
import type { Point } from '../layouts/rounded-path.ts';
import type { PlacedLine, PlacedNode } from '../layouts/scene.ts';
import type { DrawnLabel } from './labels-layer.ts';
import type { Viewport } from './shapes.ts';

export interface Hit {
  readonly id: string;
  /** On the "+12" behind a label. */
  readonly isOnSuffix: boolean;
}

/** How near to a mark one has to point, in pixels of the screen. */
const reach = 12;

type Pan = Pick<Viewport, 'zoom' | 'panX' | 'panY'>;

/** @param at in pixels of the stage. A mark goes before a label, a label before a mark that is only near. */
export function hitAt(at: Point, nodes: readonly PlacedNode[], labels: readonly DrawnLabel[], pan: Pan): Hit | null {
  const { x, y } = at;
  const label = labels.find((each) => x >= each.left && x <= each.right && y >= each.top && y <= each.bottom);
  const near = nearestNode(at, nodes, pan);
  if (near !== null && (label === undefined || near.distance <= 0)) return { id: near.id, isOnSuffix: false };
  if (label === undefined) return null;
  return { id: label.id, isOnSuffix: x >= label.suffixLeft && label.suffixRight > label.suffixLeft };
}

/** How near to a branch, in pixels of the screen. */
const branchReach = 5;

/**
 * The paper to which the branch under the pointer leads. Where branches share their way, the one that has the shortest way
 * to go.
 */
export function branchAt(
  { x, y }: Point,
  lines: readonly PlacedLine[],
  places: ReadonlyMap<string, PlacedNode>,
  { zoom, panX, panY }: Pan,
): string | null {
  const at = { x: (x - panX) / zoom, y: (y - panY) / zoom };
  let best: { readonly id: string; readonly left: number } | null = null;
  for (const line of lines) {
    const ends = line.kind === 'branch' ? endsOf(line, places) : null;
    const left = ends === null ? null : wayLeft(at, branchPoints(...ends), branchReach / zoom);
    if (left !== null && (best === null || left < best.left)) best = { id: childOf(line), left };
  }
  return best?.id ?? null;
}

/** From the point to the end of a way of level and upright pieces; null when it is not on the way. */
function wayLeft(at: Point, way: readonly Point[], most: number): number | null {
  let left = 0;
  for (let piece = way.length - 1; piece > 0; piece--) {
    const [from, to] = [way[piece - 1]!, way[piece]!];
    const x = Math.max(Math.min(from.x, to.x), Math.min(Math.max(from.x, to.x), at.x));
    const y = Math.max(Math.min(from.y, to.y), Math.min(Math.max(from.y, to.y), at.y));
    if (Math.hypot(at.x - x, at.y - y) <= most) return left + Math.abs(to.x - x) + Math.abs(to.y - y);
    left += Math.abs(to.x - from.x) + Math.abs(to.y - from.y);
  }
  return null;
}

function nearestNode({ x, y }: Point, nodes: readonly PlacedNode[], { zoom, panX, panY }: Pan) {
  let nearest: { readonly id: string; readonly distance: number } | null = null;
  for (const node of nodes) {
    const distance = Math.hypot(node.x * zoom + panX - x, node.y * zoom + panY - y) - node.radius * zoom;
    if (distance <= Math.max(0, reach - node.radius * zoom) && (nearest === null || distance < nearest.distance)) {
      nearest = { id: node.id, distance };
    }
  }
  return nearest;
}
