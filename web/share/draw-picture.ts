/**
 * Writes the shapes of a map as SVG, with its title, a legend and its source. Pure, so that a saved picture, a printed one and
 * the file for people without Stemma are the same.
 */

import type { PlacedLine } from '../layouts/scene.ts';
import { type Measure, wrapText } from '../layouts/wrap-text.ts';
import { colorOfSlot, type MapColors } from '../map/colors.ts';
import { axisShapes, groundShapes, laneHeadings } from '../map/ground-layers.ts';
import { LabelsLayer } from '../map/labels-layer.ts';
import { colorEntries, legendEntries } from '../map/legend-entries.ts';
import { lineShapes } from '../map/lines-layer.ts';
import type { LaneName, MapModel } from '../map/map-model.ts';
import { paperShape, relationShapes } from '../map/marks-layer.ts';
import { baseline, fontFamily, type MeasureText, type Shape } from '../map/shapes.ts';
import { dotOpacity } from '../map/style-sheet.ts';
import { element, type Markup } from './markup.ts';

export interface PictureText {
  readonly title: string;
  /** Where it comes from, under the picture. */
  readonly source: string;
}

export interface Drawing {
  readonly colors: MapColors;
  readonly measure: MeasureText;
}

const side = 16;
const titleSize = 18;
const titleLine = 24;
const smallSize = 11;
const footLine = 16;

/** Everything in its natural size. */
export function drawPicture(model: MapModel, text: PictureText, drawing: Drawing): Markup {
  const { width, height } = model.scene;
  const content = element('g', {}, ...drawMap(model, drawing));
  return framed({ width: Math.max(width, 320), height, content }, legendOf(model, drawing.colors), text, drawing);
}

export interface Framed {
  readonly width: number;
  readonly height: number;
  /** With its upper left corner at 0 0. */
  readonly content: Markup;
}

/** A picture with its title above, and its legend and source below. */
export function framed(
  picture: Framed,
  legend: readonly LegendPart[],
  text: PictureText,
  { colors, measure }: Drawing,
): Markup {
  const width = Math.ceil(picture.width) + 2 * side;
  const titleWidth: Measure = (words) => measure(words, titleSize, true);
  const title = wrapText(text.title, width - 2 * side, titleWidth, 2);
  const top = side + title.length * titleLine + 4;
  const foot = drawFoot(legend, text.source, { colors, measure }, width - 2 * side);
  const height = Math.ceil(top + picture.height + 20 + foot.length * footLine);
  const bold = { 'font-size': titleSize, 'font-weight': 700, fill: colors.text };
  return element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      'font-family': fontFamily,
      role: 'img',
      'aria-label': text.title,
    },
    element('rect', { width, height, fill: colors.canvas }),
    ...title.map((line, at) => element('text', { x: side, y: side + titleSize + at * titleLine, ...bold }, line)),
    element('g', { transform: `translate(${side} ${top})` }, picture.content),
    ...foot.map((line, at) =>
      element('g', { transform: `translate(${side} ${top + picture.height + 22 + at * footLine})` }, ...line),
    ),
  );
}

/** The map alone, with its upper left corner at 0 0. */
export function drawMap(model: MapModel, { colors, measure }: Drawing): Markup[] {
  const { scene, looks, highlighted } = model;
  const view = { zoom: 1, panX: 0, panY: 0, width: scene.width, height: scene.height };
  const marks = scene.nodes.map((node) => {
    const { label, isDot, isRoot } = looks.get(node.id)!;
    const opacity =
      highlighted?.has(node.id) === false ? { opacity: 0.25 } : isDot && { opacity: dotOpacity, 'stroke-width': 0 };
    const ring = isRoot && { stroke: colors.accent, 'stroke-width': 3 };
    return toSvg({ ...paperShape(model, node, colors), ...opacity, ...ring }, element('title', {}, label));
  });
  const named = [
    ...new LabelsLayer(model, colors, measure).ordinary(view),
    ...laneHeadings(model, view, colors, measure),
  ];
  const under = [...groundShapes(model, view, colors), ...lineShapes(model, colors)];
  const over = [...named.flatMap(({ shapes }) => shapes), ...axisShapes(model, view, colors, measure)];
  return [...under.map((shape) => toSvg(shape)), ...marks, ...over.map((shape) => toSvg(shape))];
}

function toSvg(each: Shape, ...content: Markup[]): Markup {
  if (each.shape !== 'text') {
    const { shape, ...attributes } = each;
    return element(shape, { ...attributes, fill: each.fill ?? 'none' }, ...content);
  }
  const { shape, size, runs, y, ...attributes } = each;
  const spans = runs.map(({ text, fill, isBold }) =>
    element('tspan', { fill, 'font-weight': isBold ? 600 : undefined }, text),
  );
  return element(shape, { ...attributes, y: y + baseline * size, 'font-size': size }, ...spans);
}

interface LegendPart {
  /** 24 pixels wide, its middle 4 above the line; null: the words stand alone. */
  readonly mark: Markup | null;
  readonly words: string;
}

/** Legend and source, on as many lines as they need. */
function drawFoot(
  legend: readonly LegendPart[],
  source: string,
  { colors, measure }: Drawing,
  width: number,
): Markup[][] {
  const lines: Markup[][] = [[]];
  const widthOf: Measure = (words) => measure(words, smallSize, false);
  let x = 0;
  for (const { mark, words } of [...legend, { mark: null, words: source }]) {
    const start = mark === null ? 0 : 26;
    for (const [at, line] of wrapText(words, width - start, widthOf, 4).entries()) {
      if (x > 0 && (at > 0 || x + start + widthOf(line) > width)) {
        lines.push([]);
        x = 0;
      }
      if (mark !== null && at === 0) lines.at(-1)!.push(element('g', { transform: `translate(${x} 0)` }, mark));
      lines.at(-1)!.push(element('text', { x: x + start, y: 0, 'font-size': smallSize, fill: colors.muted }, line));
      x += start + widthOf(line) + 20;
    }
  }
  return lines;
}

function dot(attributes: Parameters<typeof element>[1]): Markup {
  return element('circle', { cx: 14, cy: -4, r: 4, ...attributes });
}

export function colorLegend(clusters: readonly LaneName[], colors: MapColors): LegendPart[] {
  return clusters.map(({ slot, name }) => ({ mark: dot({ fill: colorOfSlot(colors, slot) }), words: name }));
}

function legendOf(model: MapModel, colors: MapColors): LegendPart[] {
  const marks = {
    dot: dot({ fill: colors.muted }),
    square: element('rect', { x: 10, y: -8, width: 8, height: 8, rx: 1, fill: colors.muted }),
    hollow: dot({ fill: colors.canvas, stroke: colors.muted, 'stroke-width': 1.5 }),
    line: element('path', { d: 'M2 -4H22', stroke: colors.muted, 'stroke-width': 1.4 }),
  };
  return [
    ...colorLegend(colorEntries(model), colors),
    ...legendEntries(model).map(({ mark, words }) => ({ mark: mark === null ? null : marks[mark], words })),
  ];
}

/** Lines from one paper to papers that it cites, and dashed ones from papers that cite it; over everything else. */
export function drawRelations(
  { scene }: MapModel,
  id: string,
  citations: readonly Pick<PlacedLine, 'citing' | 'cited'>[],
  colors: MapColors,
): Markup[] {
  const places = new Map(scene.nodes.map((node) => [node.id, node]));
  const lines = citations.map(({ citing, cited }): PlacedLine => ({ citing, cited, kind: 'link', parent: null }));
  return relationShapes(lines, id, places, colors).map((shape) => toSvg(shape));
}
