/**
 * The way of a line between two papers, the same on the map, in saved pictures and under the pointer.
 *
 * A branch of a tree goes down from the parent, then level to the child.
 * In the field a link runs level behind the names of the older paper's row and bends where it
 * arrives: many lines from one paper share most of their way and look like one.
 */
import { type Point, roundedPath } from './rounded-path.ts';
import type { PlacedLine, PlacedNode } from './scene.ts';

const cornerRadius = 6;
/** Of the bend between neighbouring rows. */
const shortestBend = 26;
/** How much further it reaches for each pixel up or down. */
const slope = 0.7;

/** The paper at the lower end: the one that is shown under the other, or the newer of two. */
export function childOf({ citing, cited, parent }: PlacedLine): string {
  return parent === citing ? cited : citing;
}

/** The paper at the upper end, whose color the line has: lines from one paper share their way. */
export function parentOf({ cited, parent }: PlacedLine): string {
  return parent ?? cited;
}

/** As data of an SVG path; null when one of both is not drawn. */
export function linePath(line: PlacedLine, places: ReadonlyMap<string, PlacedNode>): string | null {
  const ends = endsOf(line, places);
  if (ends === null) return null;
  if (line.kind === 'branch') return roundedPath(branchPoints(...ends), cornerRadius);
  if (line.kind === 'arc') return arcPath(...ends);
  return line.kind === 'link' ? linkPath(...ends) : straightPath(...ends, line.kind === 'arrow');
}

/** From the rim of the cited paper to the citing one. */
function straightPath(cited: PlacedNode, citing: Point, hasHead: boolean): string {
  const angle = Math.atan2(citing.y - cited.y, citing.x - cited.x);
  const at = (distance: number, turn = 0) =>
    `${(cited.x + distance * Math.cos(angle + turn)).toFixed(1)} ${(cited.y + distance * Math.sin(angle + turn)).toFixed(1)}`;
  const [tip, back] = [at(cited.radius + 1), cited.radius + 7];
  const head = hasHead ? `M${at(back, -3 / back)}L${tip}L${at(back, 3 / back)}` : '';
  return `M${tip}L${citing.x.toFixed(1)} ${citing.y.toFixed(1)}${head}`;
}

/** The corners of a branch. */
export function branchPoints(from: Point, to: Point): readonly Point[] {
  if (from.y === to.y) return [from, to];
  return [from, { x: from.x, y: to.y }, to];
}

export function endsOf(line: PlacedLine, places: ReadonlyMap<string, PlacedNode>): [PlacedNode, PlacedNode] | null {
  const [from, to] = [places.get(parentOf(line)), places.get(childOf(line))];
  return from === undefined || to === undefined ? null : [from, to];
}

/** Longer arcs sag further, so that one passes under the marks between its ends. */
function arcPath(from: Point, to: Point): string {
  const across = to.x - from.x;
  const low = from.y + Math.min(10, Math.abs(across) / 16);
  return `M${from.x} ${from.y}C${from.x + across / 8} ${low} ${to.x - across / 8} ${low} ${to.x} ${to.y}`;
}

function linkPath(from: Point, to: Point): string {
  const across = to.x - from.x;
  const reach = Math.min(Math.abs(across), shortestBend + slope * Math.abs(to.y - from.y)) * Math.sign(across);
  const [x1, y1, bend, middle, x2, y2] = [from.x, from.y, to.x - reach, to.x - reach / 2, to.x, to.y].map((value) =>
    value.toFixed(1),
  );
  return `M${x1} ${y1}H${bend}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`;
}
