/** Where the labels of a picture stand at one zoom level, and what is written in them. */
import { shorten } from '../../graph/model/shorten.ts';
import { placeLabels } from '../layouts/label-places.ts';
import { isThemed, isTree } from '../layouts/scene.ts';
import { labelOffset } from '../layouts/stemma-layout.ts';
import { minTitleRoom, roomInMap } from '../layouts/title-room.ts';
import type { MapColors } from './colors.ts';
import { flagAnchors } from './flag-anchors.ts';
import type { LabelAnchor, MapModel } from './map-model.ts';
import type { MeasureText, Run } from './shapes.ts';

export const fieldFontSize = 11;
/** Of the names of lanes: see `ground-layers.ts`. */
export const laneNameHeight = 15;
const laneNameMargin = 22;
const boldIsWider = 1.12;
/** In pixels, about. */
export const widthOfLetter = 6.5;
/** Maps and networks show titles from this zoom on, up to this length. */
const titles = { fromZoom: 1.5, maxLength: 70 } as const;

/** Returns the lines of a label, each from left to right: the name next to the mark, the title away from it, "12 more" last. */
export function labelRuns(
  model: MapModel,
  { id, side, note, flag }: LabelAnchor,
  isBold: boolean,
  colors: MapColors,
): Run[][] {
  const look = model.looks.get(id)!;
  const name = { text: look.label, fill: colors.text, isBold: isBold || look.isRoot || isThemed(model) };
  if (flag !== undefined)
    return [[{ ...name, isBold: true }], ...flag.title.map((text) => [{ text, fill: colors.muted }])];
  const title = { text: note ?? look.note, fill: colors.muted };
  const runs = [
    ...(side === 'left' && !look.beginsTitle ? [title, name] : [name, title]),
    { text: look.suffix, fill: colors.accent },
  ];
  return [runs.filter(({ text }) => text !== '').map((run, at) => (at === 0 ? run : { ...run, text: ` ${run.text}` }))];
}

function fieldPlaces(
  { scene, looks, laneNames }: MapModel,
  zoom: number,
  measure: (text: string) => number,
): LabelAnchor[] {
  const blocked = scene.lanes.map(({ cluster, top }) => {
    const right = measure(laneNames.get(cluster)?.name ?? '') * boldIsWider + laneNameMargin;
    return { left: 0, right, top: top * zoom, bottom: top * zoom + laneNameHeight - 1 };
  });
  const wishes = scene.nodes.map(({ id, x, y, radius, labelSide }) => {
    const { label, importance, isRoot } = looks.get(id)!;
    const wish = { id, x: x * zoom, y: y * zoom, radius: radius * zoom };
    // Names for which the layout kept room come first: zooming in adds names and takes none away.
    const width = measure(label) * (isRoot ? boldIsWider : 1) + 2;
    return { ...wish, width, side: labelSide, importance: isRoot ? Number.MAX_VALUE : importance };
  });
  const placed = placeLabels(wishes, {
    blocked,
    height: fieldFontSize + 3,
    bounds: {
      left: 2,
      right: scene.width * zoom - 2,
      top: (scene.lanes[0]?.top ?? 0) * zoom,
      bottom: scene.height * zoom,
    },
  });
  const anchors = placed.map((label): LabelAnchor => ({ ...label, side: 'right' }));
  if (zoom < titles.fromZoom) return anchors;
  const widths = new Map(wishes.map(({ id, width }) => [id, width]));
  const room = roomInMap(
    anchors.map(({ id, x, y }) => ({ left: x, right: x + widths.get(id)!, y })),
    wishes.map(({ x, y, radius }) => ({ left: x - radius, right: x + radius, y })),
    fieldFontSize + 3,
  );
  return anchors.map((anchor, at) => {
    const length = Math.min(titles.maxLength, Math.floor(room[at]! / widthOfLetter));
    return room[at]! < minTitleRoom ? anchor : { ...anchor, note: shorten(looks.get(anchor.id)!.title, length) };
  });
}

function treePlaces({ scene }: MapModel, zoom: number): LabelAnchor[] {
  return scene.nodes.map(({ id, x, y, radius, labelSide }) => {
    const off = (radius + labelOffset) * zoom;
    const isLeft = labelSide === 'left';
    return { id, x: x * zoom + (isLeft ? -off : off), y: y * zoom, side: isLeft ? 'left' : 'right' };
  });
}

/** Where the labels of a picture are, with nothing pointed at or selected. */
export function labelAnchors(model: MapModel, measure: MeasureText, zoom: number): readonly LabelAnchor[] {
  if (model.scene.flags !== undefined) return flagAnchors(model, measure, fieldFontSize, zoom);
  return isTree(model.kind)
    ? treePlaces(model, zoom)
    : fieldPlaces(model, zoom, (text) => measure(text, fieldFontSize));
}
