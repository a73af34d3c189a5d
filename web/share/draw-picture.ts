/**
 * The picture of a map as SVG, with its title, a legend and its source: what the map draws on canvases, once more as text.
 * Pure, so that a saved picture, a printed one and the file for people without Stemma are the same.
 */

import { linePath, parentOf } from '../layouts/line-path.ts';
import { isThemed, isTree, type PlacedLine } from '../layouts/scene.ts';
import type { Measure } from '../layouts/wrap-text.ts';
import { wrapText } from '../layouts/wrap-text.ts';
import { colorOfSlot, type MapColors } from '../map/colors.ts';
import { axisHeight, groundOf, markedYears } from '../map/ground-layers.ts';
import { fieldFontSize, labelAnchors, labelPieces } from '../map/label-anchors.ts';
import { fontFamily, treeFontSize } from '../map/labels-layer.ts';
import { laneHeading } from '../map/lane-headings.ts';
import { colorEntries, legendEntries } from '../map/legend-entries.ts';
import { edgeOpacity, fieldLineOpacity } from '../map/lines-layer.ts';
import type { LaneName, MapModel } from '../map/map-model.ts';
import { element, type Markup } from './markup.ts';

export interface PictureText {
  readonly title: string;
  /** Where it comes from, under the picture. */
  readonly source: string;
}

export interface Drawing {
  readonly colors: MapColors;
  /** The width of a text in a font of that size. */
  readonly measure: (text: string, size: number, isBold: boolean) => number;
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
  return [
    ...drawGround(model, colors),
    element('g', { fill: 'none' }, ...drawLines(model, colors)),
    ...drawMarks(model, colors),
    ...drawLabels(model, colors, measure),
  ];
}

function drawGround(model: MapModel, colors: MapColors): Markup[] {
  const { width, height, lanes, years } = model.scene;
  const bands = lanes.flatMap(({ top, bottom }, at) => {
    const ground = groundOf(model, at, colors);
    return ground === null ? [] : element('rect', { y: top, width, height: bottom - top, ...ground });
  });
  const marked = markedYears(years, 1, 0, width);
  const axis = marked.flatMap(({ year, x }) => [
    element('path', { d: `M${x} ${axisHeight}V${height}`, stroke: colors.line, opacity: 0.6 }),
    element(
      'text',
      {
        x: Math.min(width - 15, Math.max(15, x)),
        y: 16,
        'font-size': smallSize,
        'text-anchor': 'middle',
        fill: colors.muted,
      },
      String(year),
    ),
  ]);
  const names = lanes.flatMap((lane) => {
    const heading = laneHeading(model, lane);
    if (heading === null) return [];
    const [x, y] = [heading.left, lane.top + heading.top];
    const more = lane.hidden
      ? [element('tspan', { dx: 10, 'font-weight': 400, fill: colors.muted }, heading.action)]
      : [];
    const look = {
      'font-size': heading.size,
      'font-weight': 600,
      fill: colors.text,
      'data-lane': String(lane.cluster),
    };
    return [
      element('rect', { x, y: y + 2, width: 4, height: 11, fill: colorOfSlot(colors, heading.slot) }),
      element('text', { x: x + 9, y: y + 11.5, ...look }, heading.name, ...more),
    ];
  });
  return [...bands, ...axis, ...names];
}

function drawLines({ scene, looks, kind }: MapModel, colors: MapColors): Markup[] {
  const places = new Map(scene.nodes.map((node) => [node.id, node]));
  const opacity = (kind === 'network' ? edgeOpacity : fieldLineOpacity)(scene.lines.length);
  const look = isTree(kind) ? { 'stroke-width': 1.4, opacity: 0.65 } : { opacity };
  return scene.lines.flatMap((line) => {
    const d = linePath(line, places);
    if (d === null) return [];
    return [element('path', { d, stroke: colorOfSlot(colors, looks.get(parentOf(line))?.slot ?? null), ...look })];
  });
}

function opacityOf({ highlighted }: MapModel, id: string): { readonly opacity?: number } {
  return highlighted === null || highlighted.has(id) ? {} : { opacity: 0.25 };
}

function drawMarks(model: MapModel, colors: MapColors): Markup[] {
  const { scene, looks } = model;
  return scene.nodes.map(({ id, x, y, radius }) => {
    const { slot = null, isStub = false, isRoot = false, isSystem = false, label = id } = looks.get(id) ?? {};
    const color = colorOfSlot(colors, slot);
    const look = isRoot
      ? { fill: color, stroke: colors.accent, 'stroke-width': 3 }
      : isStub
        ? { fill: colors.canvas, stroke: color, 'stroke-width': 1.5 }
        : { fill: color, stroke: colors.canvas, 'stroke-width': 1 };
    const all = { 'data-paper': id, ...look, ...opacityOf(model, id) };
    const title = element('title', {}, label);
    const width = 2 * radius;
    return isSystem
      ? element('rect', { x: x - radius, y: y - radius, width, height: width, rx: 2, ...all }, title)
      : element('circle', { cx: x, cy: y, r: radius, ...all }, title);
  });
}

function drawLabels(model: MapModel, colors: MapColors, measure: Drawing['measure']): Markup[] {
  const isField = !isTree(model.kind);
  const size = isField ? fieldFontSize : treeFontSize;
  const anchors = labelAnchors(model, (text) => measure(text, size, false));
  return anchors.map((anchor) => {
    const { id, x, y } = anchor;
    const pieces = labelPieces(model, anchor, false);
    const width = pieces.reduce((sum, { text, isBold }) => sum + measure(text, size, isBold), 0);
    const left = anchor.side === 'left' ? x - width : x;
    const spans = pieces.map(({ text, color, isBold }) =>
      color === 'text' && !isBold
        ? text
        : element('tspan', color === 'text' ? { 'font-weight': 600 } : { fill: colors.muted }, text),
    );
    return element(
      'g',
      { 'data-paper': id, ...opacityOf(model, id) },
      // Lines end before a text instead of running through it.
      element('rect', {
        x: left - 1,
        y: y - size * 0.6,
        width: width + 3,
        height: size * 1.2,
        fill: colors.canvas,
        opacity: isField ? 0.8 : isThemed(model) ? 0 : 1,
      }),
      element('text', { x: left, y: y + size * 0.35, 'font-size': size, fill: colors.text }, ...spans),
    );
  });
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
  return citations.flatMap(({ citing, cited }) => {
    const d = linePath({ citing, cited, kind: 'link', parent: null }, places);
    if (d === null) return [];
    const look = citing === id ? { stroke: colors.older } : { stroke: colors.newer, 'stroke-dasharray': '4 3' };
    return [element('path', { d, fill: 'none', 'stroke-width': 1.2, opacity: 0.7, ...look })];
  });
}
