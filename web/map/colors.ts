/** The colors of the theme for canvases, which custom properties do not reach by themselves. */
import { slotColor, slotCount } from '../layouts/cluster-slots.ts';

const names = ['canvas', 'line', 'text', 'muted', 'accent', 'newer', 'older', 'other'] as const;
type Named = Readonly<Record<(typeof names)[number], string>>;
export type MapColors = Named & { readonly slots: readonly string[] };

export function readColors(element: Element): MapColors {
  const style = getComputedStyle(element);
  const color = (property: string) => style.getPropertyValue(property).trim();
  const named = Object.fromEntries(names.map((name) => [name, color(`--${name}`)])) as Named;
  return { ...named, slots: Array.from({ length: slotCount }, (_, slot) => color(slotColor(slot))) };
}

export function colorOfSlot(colors: MapColors, slot: number | null): string {
  return slot === null ? colors.other : (colors.slots[slot] ?? colors.other);
}
