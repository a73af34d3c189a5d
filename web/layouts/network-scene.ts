/** Fits the places of a network to the stage, and gives each citation its line. */
import type { Point } from './rounded-path.ts';
import type { PlacedLine, Scene, StageSize } from './scene.ts';

export interface NetworkNode extends Point {
  readonly id: string;
  readonly citations: number;
}

/** In square pixels. On a smaller stage the picture is larger than the stage, and zoomed out. */
const minArea = 2400;
/** A few papers stay together instead of going to the corners. */
const maxArea = 30_000;
const margin = { x: 56, y: 24 };
/** In mean gaps along an axis: adding one to each gap opens crowded parts, and limiting gaps pulls in outliers. */
const evenGap = 0.7;
const maxGap = 8;
/** More arrowheads would hide the papers. */
const maxArrows = 400;

export function networkScene(
  nodes: readonly NetworkNode[],
  citations: readonly Pick<PlacedLine, 'citing' | 'cited'>[],
  stage: StageSize,
): Scene {
  const scaleFor = (area: number) => Math.sqrt((nodes.length * area) / (stage.width * stage.height));
  const scale = Math.max(1, scaleFor(minArea));
  const [width, height] = [stage.width * scale, stage.height * scale];
  const used = Math.min(1, scaleFor(maxArea));
  const along = (axis: keyof Point, extent: number) =>
    shares(nodes.map((node) => node[axis])).map(
      (share) => extent / 2 + (share - 0.5) * used * (extent - 2 * margin[axis]),
    );
  const [xs, ys] = [along('x', width), along('y', height)];
  const kind = citations.length > maxArrows ? 'edge' : 'arrow';
  return {
    nodes: nodes.map(({ id, citations: cited }, at) => {
      return { id, x: xs[at]!, y: ys[at]!, radius: Math.min(13, 3.5 + 0.75 * Math.sqrt(cited)), labelSide: 'around' };
    }),
    lines: citations.map(({ citing, cited }) => ({ citing, cited, kind, parent: null })),
    years: [],
    lanes: [],
    undated: [],
    width,
    height,
  };
}

/** Maps values into [0, 1], keeping their order. */
function shares(values: readonly number[]): number[] {
  const sorted = [...values].sort((a, b) => a - b);
  const meanGap = (sorted.at(-1)! - sorted[0]!) / (values.length - 1);
  if (!(meanGap > 0)) return values.map(() => 0.5);
  const moved = [0];
  for (let at = 1; at < sorted.length; at++) {
    moved.push(moved[at - 1]! + evenGap + Math.min(maxGap, (sorted[at]! - sorted[at - 1]!) / meanGap));
  }
  return values.map((value) => moved[sorted.indexOf(value)]! / moved.at(-1)!);
}
