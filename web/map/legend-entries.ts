/** What the marks, lines and colors of a picture mean: the same on the page and in saved images. Pure. */
import { isThemed } from '../layouts/scene.ts';
import type { LaneName, MapModel } from './map-model.ts';

export interface LegendEntry {
  /** The sample before the words; null: they begin with their own sign. */
  readonly mark: 'dot' | 'square' | 'hollow' | 'line' | null;
  readonly words: string;
}

const lineMeanings = {
  link: 'To the paper it builds on most',
  arc: 'Descent',
  branch: 'From the paper it most likely comes from',
  theme: 'From the nearest drawn paper that it descends from',
  edge: 'Citation',
  arrow: 'Citation, pointing at the cited paper',
} as const;

export function legendEntries(model: MapModel): LegendEntry[] {
  const { lines, nodes } = model.scene;
  const all = isThemed(model) ? nodes.map(({ id }) => model.looks.get(id)!) : [...model.looks.values()];
  const entries: (LegendEntry | false)[] = [
    { mark: 'dot', words: 'Paper, larger the more it is cited' },
    all.some(({ isSystem }) => isSystem) && { mark: 'square', words: 'System that people run' },
    lines[0] !== undefined && { mark: 'line', words: lineMeanings[isThemed(model) ? 'theme' : lines[0].kind] },
    all.some(({ isListed }) => isListed) && { mark: null, words: '★ On a reading list' },
    all.some(({ isStub }) => isStub) && { mark: 'hollow', words: 'Known only from citations' },
  ];
  return entries.filter((entry) => entry !== false);
}

/** The clusters that have a paper in the picture, the most frequent first. Empty where lanes name the colors. */
export function colorEntries(model: MapModel): LaneName[] {
  const { kind, looks, laneNames } = model;
  // Without clusters there is only the lane of all papers.
  if (kind === 'field' || isThemed(model) || laneNames.size === 1) return [];
  const papersOf = (slot: number | null) => [...looks.values()].filter((look) => look.slot === slot).length;
  const others = [...laneNames.values()].filter(({ slot }) => slot === null);
  return [...laneNames.values()]
    .filter(({ slot }) => slot !== null)
    .concat(others.length > 1 ? { name: 'Other clusters', slot: null } : others)
    .filter(({ slot }) => papersOf(slot) > 0)
    .sort((a, b) => papersOf(b.slot) - papersOf(a.slot));
}
