import { expect, it } from 'vitest';
import { exportSelection } from '../../../../../graph/export/export-selection.ts';
import { openEngine } from '../../../../../graph/index.ts';
import {
  collectionInput,
  hasDemo,
  ingest,
  removeDemo,
  runInputs,
  viewOf,
  wantsDemo,
} from '../../../../../ingest/index.ts';
import { readBibliographyLine } from '../../../../../ingest/sources/bibliography/bibliography-line.ts';
import { bibliographyOf } from '../../../../../ingest/sources/bibliography/bibliography-source.ts';
import { contentsOf } from '../../../../support/library-contents.ts';
import { temporaryStores } from '../../../../support/temporary-store.ts';

const clocks = { title: 'Ordering events with logical clocks', authors: ['Ada Alfa'], year: 1978 };
const quorums = { title: 'Agreement through overlapping quorums', authors: ['Bo Bravo'], year: 1990 };
const leaders = { title: 'Replicated logs under a strong leader', authors: ['Cy Charlie'], year: 2014 };
const printed = (paper) => ({
  ...paper,
  raw: `${paper.authors}. ${paper.title}. Journal of Logs, 4(2):11-29, ${paper.year}.`,
});
const lines = [
  { key: 'quorums', ...quorums, venue: 'Journal of Logs', type: 'article-journal', references: [printed(clocks)] },
  { key: 'leaders', ...leaders, references: [printed(quorums)] },
];
const collection = bibliographyOf(
  lines.map((line) => readBibliographyLine(line, 'bundled')),
  { name: 'bundled' },
);
const listOf = (origin, { title }) => ({
  origin,
  name: origin,
  text: `# ${origin}\n\n## Papers\n\n- [${title}](https://example.org/p.pdf)\n`,
});

function addDemo(stores) {
  const inputs = ['bundled:demo', collectionInput('bundled')].map((name) => ({ name, contents: [] }));
  const request = async () => ({ lists: [listOf('bundled:demo', leaders)], collections: [collection], sources: [] });
  return runInputs(stores, inputs, request, { now: () => new Date() });
}

const addOwn = (stores, paper) =>
  ingest(stores, { lists: [listOf('posted:mine', paper)], collections: [], sources: [collection] });

it('removing the demo leaves what a home without it has; adding it again restores everything', async () => {
  const [stores, without] = [await temporaryStores(), await temporaryStores()];
  await addDemo(stores);
  for (const each of [stores, without]) await addOwn(each, quorums);
  const before = await contentsOf(stores);
  expect(await removeDemo(stores)).toMatchObject({ papers: 2, citations: 1 });
  expect(hasDemo(stores.library)).toBe(false);
  expect(await contentsOf(stores)).toEqual(await contentsOf(without));
  await addDemo(stores);
  expect(hasDemo(stores.library)).toBe(true);
  expect(await contentsOf(stores)).toEqual(before);
});

it("keeps a listed paper that only the demo's references know, as long as its list is there", async () => {
  const stores = await temporaryStores();
  await addDemo(stores);
  const [{ id }] = (await addOwn(stores, clocks)).lists;
  const [{ papers }] = stores.library.lists.entries(id);
  expect((await removeDemo(stores)).papers).toBe(1);
  expect(stores.library.lists.entries(id)).toMatchObject([{ status: 'matched', papers }]);
  expect((await addOwn(stores, clocks)).lists[0].matched).toBe(1);
  expect((await ingest(stores, { lists: [], collections: [], sources: [], removeLists: [id] })).papers).toBe(0);
});

it('removing the demo keeps the pages that its references gave a listed paper', async () => {
  const stores = await temporaryStores();
  await addDemo(stores);
  await addOwn(stores, quorums);
  const engine = openEngine({ store: stores.graph, library: viewOf(stores.library) });
  const exported = () => exportSelection(engine, { list: 'posted-mine' }, 'bibtex');
  const before = await exported();
  expect(before).toMatch(/^@\w+.*pages = \{11--29\}/s);
  for (const change of [removeDemo, addDemo, removeDemo]) {
    await change(stores);
    expect(await exported()).toBe(before);
  }
});

it('a start wants the demo in an empty home, but not beside own papers or after it was removed', async () => {
  const [stores, own] = [await temporaryStores(), await temporaryStores()];
  expect(wantsDemo(stores.library)).toBe(true);
  await addDemo(stores);
  expect(wantsDemo(stores.library)).toBe(true);
  expect((await removeDemo(stores)).papers).toBe(0);
  expect(wantsDemo(stores.library)).toBe(false);
  await addOwn(own, quorums);
  expect(wantsDemo(own.library)).toBe(false);
});
