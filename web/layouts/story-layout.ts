/** Places a story from top to bottom, one paper a row. The main path is one straight line; each key route has a lane beside it. */

import { clamp } from '../../graph/model/clamp.ts';
import { type Point, roundedPath } from './rounded-path.ts';

export interface StoryInput {
  /** Oldest first. `height` is that of the row's text. */
  readonly rows: readonly { readonly id: string; readonly height: number }[];
  readonly main: readonly string[];
  /** Those of the main path, then one for each other paper, which joins it to a paper before it in this order. */
  readonly links: readonly { readonly citing: string; readonly cited: string }[];
}

export interface StoryScene {
  readonly marks: ReadonlyMap<string, Point>;
  readonly lines: readonly { readonly path: string; readonly isMain: boolean }[];
  readonly height: number;
}

const margin = 22;
const minGap = 12;
const maxGap = 30;

/** Returns each paper's lane; the main path has lane 0. No two lines share a lane in any row. */
export function storyLanes(ids: readonly string[], { main, links }: Omit<StoryInput, 'rows'>): Map<string, number> {
  const lanes = new Map(main.map((id) => [id, 0]));
  const taken: { readonly lane: number; readonly top: number; readonly bottom: number }[] = [];
  for (const { citing, cited } of links) {
    const paper = [citing, cited].find((id) => !lanes.has(id));
    if (paper === undefined) continue;
    const [top, bottom] = [ids.indexOf(cited), ids.indexOf(citing)];
    let lane = 1;
    while (taken.some((other) => other.lane === lane && other.top <= bottom && top <= other.bottom)) lane++;
    taken.push({ lane, top, bottom });
    lanes.set(paper, lane);
  }
  return lanes;
}

/** @param xOf the position of a paper's lane */
export function storyLayout(
  { rows, main, links }: StoryInput,
  xOf: (id: string) => number,
  height: number,
): StoryScene {
  const spare = height - 2 * margin - rows.reduce((sum, row) => sum + row.height, 0);
  const gap = clamp(Math.floor(spare / rows.length), minGap, maxGap);
  const marks = new Map<string, Point>();
  let y = margin + gap / 2;
  for (const row of rows) {
    marks.set(row.id, { x: xOf(row.id), y });
    y += row.height + gap;
  }
  const joined = new Set(main);
  const lines = links.map(({ citing, cited }) => {
    const isMain = joined.has(citing) && joined.has(cited);
    const [from, to] = (joined.has(cited) ? [cited, citing] : [citing, cited]).map((id) => marks.get(id)!) as [
      Point,
      Point,
    ];
    joined.add(citing).add(cited);
    return { isMain, path: roundedPath([from, { x: to.x, y: from.y }, to], 10) };
  });
  return { marks, lines, height: y - gap + margin / 2 };
}
