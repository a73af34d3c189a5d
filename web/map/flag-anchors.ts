/** The flags of a map of landmarks at one zoom level. Zooming in makes room, which the next best papers take. */
import { FreePlaces } from '../layouts/free-places.ts';
import { flagLine, flagOffset } from '../layouts/landmark-layout.ts';
import { wrapText } from '../layouts/wrap-text.ts';
import type { LabelAnchor, MapModel, NodeLook } from './map-model.ts';
import type { MeasureText } from './shapes.ts';

/** In pixels: the widest title of a flag. */
const titleWidth = 184;
/** How many of a lane's other papers are tried for a flag. It is multiplied by the rows of flags and the square of the zoom. */
const tries = 6;

export function flagWidth({ label, title }: NodeLook, measure: MeasureText, size: number): number {
  return Math.max(measure(label, size, true), Math.min(titleWidth, measure(title, size)));
}

export function flagAnchors(
  { scene, looks }: MapModel,
  measure: MeasureText,
  size: number,
  zoom: number,
): LabelAnchor[] {
  const { titleLines, gutter } = scene.flags!;
  const lines = titleLines + Number(zoom >= 1.5);
  const height = (lines + 1) * flagLine + 2;
  const taken = new FreePlaces();
  const importance = (id: string) => looks.get(id)!.importance;
  return scene.lanes.flatMap(({ top, bottom, flagRoom }) => {
    const rows = Math.max(1, Math.floor(((flagRoom!.bottom - flagRoom!.top) * zoom) / height));
    const own = scene.nodes.filter(({ y }) => y > top && y < bottom);
    const dots = own
      .filter(({ labelSide }) => labelSide === 'auto')
      .sort((a, b) => importance(b.id) - importance(a.id));
    const more = dots.slice(0, Math.max(0, tries * (rows * zoom ** 2 - 1)));
    return [...own.filter(({ labelSide }) => labelSide !== 'auto'), ...more].flatMap((node): LabelAnchor[] => {
      const look = looks.get(node.id)!;
      const width = flagWidth(look, measure, size);
      const [x, foot, floor] = [node.x * zoom, (node.y - node.radius) * zoom, flagRoom!.bottom * zoom];
      for (let row = 1; row <= rows; row++) {
        const y = floor - row * height;
        const pole = { left: x - 1, right: x + 1, top: y, bottom: floor };
        if (!taken.isFree(pole)) return [];
        for (const side of node.labelSide === 'left' ? (['left'] as const) : (['right', 'left'] as const)) {
          const left = side === 'left' ? x - flagOffset - width : x;
          const box = { left: left - 3, right: left + flagOffset + width + 3, top: y, bottom: y + height };
          if (left < gutter * zoom || box.right - 3 > scene.width * zoom || !taken.isFree(box)) continue;
          taken.take(pole);
          taken.take(box);
          const title = wrapText(look.title, width, (text) => measure(text, size), lines);
          const start = {
            x: x + (side === 'left' ? -flagOffset : flagOffset),
            y: y + 1 + (lines - title.length + 0.5) * flagLine,
          };
          return [{ id: node.id, ...start, side, flag: { x, foot, title } }];
        }
      }
      return [];
    });
  });
}
