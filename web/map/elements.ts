/** From the map's model to Cytoscape's elements: the papers, and the edges of a network. Other lines have their own canvas. */
import type { ElementDefinition } from 'cytoscape';
import { edgeOpacity } from './lines-layer.ts';
import type { MapModel } from './map-model.ts';

export function elementsOf({ kind, scene, looks, highlighted }: MapModel): ElementDefinition[] {
  const nodes = scene.nodes.map(({ id, x, y, radius }): ElementDefinition => {
    const look = looks.get(id);
    const classes = [
      look?.isStub ? 'stub' : '',
      look?.isDot ? 'dot' : '',
      look?.isSystem ? 'system' : '',
      highlighted === null || highlighted.has(id) ? '' : 'dim',
    ].filter((name) => name !== '');
    return { group: 'nodes', data: { id, size: radius * 2, slot: look?.slot ?? -1 }, position: { x, y }, classes };
  });
  if (kind !== 'network') return nodes;
  const opacity = edgeOpacity(scene.lines.length);
  const edges = scene.lines.map(({ citing, cited, kind: classes }, at): ElementDefinition => {
    const data = { id: `edge ${at}`, source: citing, target: cited, slot: looks.get(cited)?.slot ?? -1, opacity };
    return { group: 'edges', data, classes };
  });
  return [...nodes, ...edges];
}
