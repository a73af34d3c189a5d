import { expect, it } from 'vitest';
import { placeDecisions } from '../../../../../ingest/library/decisions/decisions-place.ts';
import { itemKey } from '../../../../../ingest/read/entry/item-key.ts';
import { bbl } from '../../../../../ingest/read/latex/bbl.ts';

it('finds the line of a decision that was made when a publisher was read as the venue', async () => {
  await bbl.load?.();
  const { items } = bbl.read(
    String.raw`\bibitem{a} A. Berg, Tides and salt (Harbor University Press of Northern Norway, Oslo, 1990).
\bibitem{b} J. Vik, Mixing in shallow estuaries, Coastal Engineering 32 (2014) 584.`,
    { name: 'paper.bbl' },
  );
  const former = itemKey('A. Berg. Tides and salt. Harbor University Press of Northern Norway, 1990.', null);
  const decisions = { entries: new Map([[former, { notAPaper: true }]]), placeOf: () => 'paper.bbl.stemma.json' };
  const { moved } = placeDecisions(decisions as never, items);
  expect(moved.get(former)).toEqual({ key: items[0]!.key, text: 'A. Berg. Tides and salt. 1990.' });
});
