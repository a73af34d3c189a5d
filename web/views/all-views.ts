/** The views of all questions, and before them the network, which can show the answer of any. */
import { Stage } from '../map/stage.tsx';
import { onDemand } from '../panels/on-demand.tsx';
import { networkKind } from '../questions/network.ts';
import { type View, views } from './views.ts';

const Panel = onDemand(async () => (await import('./network/panel.tsx')).NetworkPanel);
const kinds = views.map(({ kind }) => kind);
const kind = networkKind(kinds, async (...asked) =>
  (await import('./network/load-network.ts')).loadNetwork(kinds, ...asked),
);

export const allViews: readonly View[] = [{ kind, Panel, Picture: Stage } as unknown as View, ...views];
