import { describe, expect, it } from 'vitest';
import { GraphHolder } from '../../../../graph/engine/memory/graph-holder.ts';
import { groupNames, headingOf } from '../../../../graph/engine/queries/clusters/group-names.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';
import { storeWith } from './small-graph.ts';

/** Each group is a list of titles, or of fields. The other papers are the rest of the field. */
async function fieldOf(groups, others = [], citations = []) {
  const fields = (paper) => (typeof paper === 'string' ? { title: paper } : paper);
  const papers = [...groups, others].flatMap((group, at) =>
    group.map((paper, place) => storedPaper(`x:${at}-${place}`, { year: 2000 + 10 * at + place, ...fields(paper) })),
  );
  const store = await storeWith({ papers, citations });
  const holder = new GraphHolder(store, undefined, { maxCitations: 1000 });
  const loaded = await holder.consistently({ whole: 'names' }, async (graph) => graph);
  const numbers = groups.map((group, at) => group.map((_, place) => loaded.graph.ids.numberOf(`x:${at}-${place}`)));
  return [store, loaded, await loaded.facts([]), numbers] as const;
}
const termsOf = async (...field) => groupNames(...(await fieldOf(...field)));
const many = (count: number, title: string) => Array.from({ length: count }, (_, at) => `${title} in ${1900 + at}`);
const logic = many(4, 'Modal logic');

describe('the name of a group', () => {
  it('fits the abstracts of most papers rather than the titles of two', async () => {
    const titles = ['Polar bears at sea', 'Polar bears on land', 'Sea ice and penguins', 'Sea ice and seals'];
    const group = [...titles, 'Petrels', 'Walruses', 'Krill'].map((title, at) => ({
      title,
      abstract: at < 2 ? 'They hunt.' : 'They depend on sea ice.',
    }));
    expect((await termsOf([group, logic]))[0][0]).toBe('sea ice');
  });

  it('is no phrase that the whole field uses', async () => {
    const group = [...many(3, 'Tag loss in capture-recapture'), 'Capture-recapture'];
    expect((await termsOf([group, logic], many(30, 'Capture-recapture')))[0]).toEqual(['tag loss']);
  });

  it('is no keyword that only indexers use', async () => {
    const print = { more: { keywords: 'Problem solving' } };
    const group = [...many(3, 'Vehicle routing'), 'Trucks'].map((title) => ({ title, print }));
    expect((await termsOf([group, logic]))[0]).toEqual(['vehicle routing']);
  });

  it('is the long form of an acronym, and is not given to another group as the acronym', async () => {
    const long = many(3, 'Notes on optical coherence tomography (OCT)');
    const groups = [
      [...long, ...many(3, 'Retinas in OCT')],
      [...many(3, 'Notes on OCT'), ...many(2, 'Glaucoma')],
      logic,
    ];
    const [first, second] = await termsOf(groups, many(30, 'Other things'));
    expect([first, second]).toEqual([['optical coherence tomography'], ['glaucoma']]);
  });

  it('is no piece of a phrase that most of its titles have', async () => {
    const group = [
      ...many(3, 'Time series forecasting'),
      ...many(3, 'Time-series forecasting'),
      'On series forecasting',
    ];
    expect((await termsOf([group, logic]))[0]).toEqual(['time series forecasting']);
  });

  it('capitalizes both names of a pair, though the second is in the dictionary', async () => {
    expect((await termsOf([many(3, 'On Ginzburg-Landau Vortices'), logic]))[0]).toEqual(['Ginzburg-Landau vortices']);
  });
});

it.each([
  [['camera traps', 'tigers'], 'Camera traps and tigers'],
  [['time and clocks', 'replication'], 'Time and clocks, replication'],
  [['mRNA vaccines'], 'mRNA vaccines'],
])('writes %j as the heading "%s"', (terms, heading) => {
  expect(headingOf(terms)).toBe(heading);
});
