/** The Cytoscape instance as this map wants it. */
import cytoscape, { type Core, type StylesheetJson } from 'cytoscape';

export function createCore(container: HTMLElement, style: StylesheetJson): Core {
  return cytoscape({
    container,
    style,
    layout: { name: 'preset' },
    boxSelectionEnabled: true,
    selectionType: 'additive',
    minZoom: 0.1,
    maxZoom: 8,
    pixelRatio: Math.min(devicePixelRatio, 1.5),
  });
}
