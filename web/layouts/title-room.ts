/** Finds the free room beside labels, where titles can stand without covering a paper, a label or a branch. */
import { endsOf } from './line-path.ts';
import type { Scene } from './scene.ts';

/** Less room than this holds too little of a title to be of use. */
export const minTitleRoom = 90;
const gap = 14;

/**
 * Returns how far each paper of a tree may write from the middle of its mark, on the side of its label.
 * @param labelWidth from the middle of the mark to the end of the label
 */
export function roomInTree({ nodes, lines, width }: Scene, labelWidth: (id: string) => number): Map<string, number> {
  const places = new Map(nodes.map((node) => [node.id, node]));
  const branches = lines.map((line) => endsOf(line, places)).filter((ends) => ends !== null);
  return new Map(
    nodes.map(({ id, x, y, labelSide }) => {
      const way = labelSide === 'left' ? -1 : 1;
      let room = way < 0 ? x : width - x;
      for (const other of nodes) {
        const distance = way * (other.x - x);
        if (other.y !== y || distance <= 0) continue;
        room = Math.min(room, distance - (other.labelSide === labelSide ? gap : labelWidth(other.id)));
      }
      for (const [from, to] of branches) {
        if (from.y < y && y <= to.y && way * (from.x - x) > 0) room = Math.min(room, way * (from.x - x));
      }
      return [id, room - gap];
    }),
  );
}

export interface Obstacle {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** Returns the room right of each label of a map, up to the next label or mark within `lineHeight` of its line. */
export function roomInMap(labels: readonly Obstacle[], marks: readonly Obstacle[], lineHeight: number): number[] {
  const byLine = new Map<number, Obstacle[]>();
  for (const each of [...labels, ...marks]) {
    const line = Math.floor(each.y / lineHeight);
    if (!byLine.has(line)) byLine.set(line, []);
    byLine.get(line)!.push(each);
  }
  return labels.map((label) => {
    const line = Math.floor(label.y / lineHeight);
    const ahead = [line - 1, line, line + 1]
      .flatMap((near) => byLine.get(near) ?? [])
      .filter(({ right, y }) => right > label.right && Math.abs(y - label.y) < lineHeight);
    return Math.min(...ahead.map(({ left }) => left - label.right)) - gap;
  });
}
