/** What the marks, lines and colors of a picture mean: the same on the page and in saved images. Pure. */
import type { LaneName, MapModel } from './map-model.ts';

export interface LegendEntry {
  /** The sample before the words; null: they begin with their own sign. */
  readonly mark: 'dot' | 'square' | 'hollow' | 'line' | null;
  readonly words: string;
}

const lineMeanings = {
  link: 'To the paper it builds on most',
  branch: 'From the paper it most likely comes from',
  edge: 'Citation',
  arrow: 'Citation, pointing at the cited paper',
} as const;

export function legendEntries({ looks, scene: { lines } }: MapModel): LegendEntry[] {
  const all = [...looks.values()];
  const entries: (LegendEntry | false)[] = [
    { mark: 'dot', words: 'Paper, larger the more it is cited' },
    all.some(({ isSystem }) => isSystem) && { mark: 'square', words: 'System that people run' },
    lines[0] !== undefined && { mark: 'line', words: lineMeanings[lines[0].kind] },
    all.some(({ isListed }) => isListed) && { mark: null, words: '★ On a reading list' },
    all.some(({ isStub }) => isStub) && { mark: 'hollow', words: 'Known only from citations' },
  ];
  return entries.filter((entry) => entry !== false);
}

/** The clusters that have a paper in the picture, the most frequent first. Empty in the field, whose lanes name them. */
export function colorEntries({ kind, looks, laneNames }: MapModel): LaneName[] {
  // Without clusters there is only the lane of all papers.
  if (kind === 'field' || laneNames.size === 1) return [];
  const papersOf = (slot: number | null) => [...looks.values()].filter((look) => look.slot === slot).length;
  return [...laneNames.values()]
    .filter(({ slot }) => papersOf(slot) > 0)
    .sort((a, b) => papersOf(b.slot) - papersOf(a.slot));
}
