/** A picture that the page draws as SVG, as one that needs no style sheet: what its classes say stands in its attributes. */
import type { LaneName } from '../map/map-model.ts';
import type { Framed } from './draw-picture.ts';
import { Markup, readable } from './markup.ts';

const styles = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linejoin',
  'paint-order',
  'opacity',
  'font-size',
  'font-weight',
  'font-style',
  'text-anchor',
] as const;

export interface CopiedDrawing extends Framed {
  /** The words under the picture. */
  readonly legend: string;
  readonly clusters: readonly LaneName[];
}

/** The drawing on the stage; null while there is none. */
export function copyDrawing(): CopiedDrawing | null {
  const svg = document.querySelector<SVGSVGElement>('.drawing svg');
  if (svg === null) return null;
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll('*');
  for (const [at, shape] of svg.querySelectorAll('*').entries()) {
    const computed = getComputedStyle(shape);
    for (const name of styles) copies[at]!.setAttribute(name, computed.getPropertyValue(name));
    copies[at]!.removeAttribute('class');
  }
  return {
    width: svg.width.baseVal.value,
    height: svg.height.baseVal.value,
    content: new Markup(readable(new XMLSerializer().serializeToString(copy))),
    legend: document.querySelector('.drawing-legend > span')?.textContent ?? '',
    clusters: [...document.querySelectorAll<HTMLElement>('.drawing-colors > span')].map(({ dataset, textContent }) => {
      return { slot: Number(dataset.slot), name: textContent };
    }),
  };
}
