/** How Cytoscape draws papers and edges. Nothing here depends on the pointer: restyling thousands of papers takes too long for that. */
import type { StylesheetJson } from 'cytoscape';
import { colorOfSlot, type MapColors } from './colors.ts';

export const dotOpacity = 0.6;

export function styleSheet(colors: MapColors): StylesheetJson {
  return [
    {
      selector: 'node',
      style: {
        width: 'data(size)',
        height: 'data(size)',
        'background-color': colors.other,
        'border-width': 1,
        'border-color': colors.canvas,
        'overlay-opacity': 0,
      },
    },
    ...colors.slots.map((_, slot) => ({
      selector: `node[slot = ${slot}]`,
      style: { 'background-color': colorOfSlot(colors, slot) },
    })),
    {
      selector: 'node.stub',
      style: { 'background-color': colors.canvas, 'border-color': colors.other, 'border-width': 1.5 },
    },
    ...colors.slots.map((_, slot) => ({
      selector: `node.stub[slot = ${slot}]`,
      style: { 'background-color': colors.canvas, 'border-color': colorOfSlot(colors, slot) },
    })),
    { selector: 'node.system', style: { shape: 'round-rectangle' } },
    { selector: 'node.dot', style: { 'background-opacity': dotOpacity, 'border-width': 0 } },
    { selector: 'node.dim', style: { opacity: 0.22 } },
    {
      selector: 'edge',
      style: {
        width: 1,
        'curve-style': 'haystack',
        'line-color': colors.other,
        'target-arrow-color': colors.other,
        'line-opacity': 'data(opacity)',
        events: 'no',
      },
    },
    { selector: 'edge.arrow', style: { 'curve-style': 'straight', 'target-arrow-shape': 'vee', 'arrow-scale': 0.9 } },
    ...colors.slots.map((color, slot) => ({
      selector: `edge[slot = ${slot}]`,
      style: { 'line-color': color, 'target-arrow-color': color },
    })),
    {
      selector: 'core',
      style: {
        'outside-texture-bg-opacity': 0,
        'active-bg-opacity': 0,
        'selection-box-color': colors.accent,
        'selection-box-opacity': 0.15,
        'selection-box-border-width': 1,
        'selection-box-border-color': colors.accent,
      },
    },
  ] as StylesheetJson;
}
