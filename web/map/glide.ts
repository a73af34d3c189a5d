/** Lets marks move to their places when the subjects come after the picture: who looks at a paper does not lose it. */
import type { Core } from 'cytoscape';
import { clamp } from '../../graph/model/clamp.ts';
import type { Point } from '../layouts/rounded-path.ts';

const duration = 450;
/** More of them would move in jerks. */
const mostPapers = 1000;

/**
 * @param from where they were
 * @returns ends it at once; null when nothing has to move
 */
export function glide(cy: Core, from: ReadonlyMap<string, Point>, done: () => void): (() => void) | null {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches || cy.nodes().length > mostPapers) return null;
  const moves = cy
    .nodes()
    .toArray()
    .flatMap((node) => {
      const [start, end] = [from.get(node.id()), { ...node.position() }];
      return start === undefined || (start.x === end.x && start.y === end.y) ? [] : [{ node, start, end }];
    });
  if (moves.length === 0) return null;
  const place = (share: number) =>
    cy.batch(() => {
      for (const { node, start, end } of moves) {
        node.position({ x: start.x + (end.x - start.x) * share, y: start.y + (end.y - start.y) * share });
      }
    });
  const begin = performance.now();
  let frame = 0;
  const step = (now: number) => {
    const passed = clamp((now - begin) / duration, 0, 1);
    place(passed * passed * (3 - 2 * passed));
    if (passed < 1) frame = requestAnimationFrame(step);
    else done();
  };
  place(0);
  frame = requestAnimationFrame(step);
  return () => {
    cancelAnimationFrame(frame);
    place(1);
    done();
  };
}
