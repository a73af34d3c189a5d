import { describe, expect, it, vi } from 'vitest';
import { Connection } from '../../../../graph/sqlite/connection.ts';
import { type Decision, withDecision } from '../../../../ingest/library/decisions/decisions-edit.ts';
import { ListRows } from '../../../../ingest/library/lists/list-rows.ts';
import type { Stores } from '../../../../ingest/library/stores.ts';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import type { ListText } from '../../../../ingest/pipeline/list-input.ts';
import { settle } from '../../../../ingest/pipeline/review/settle.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { wosExport } from '../../../support/made-exports.ts';
import { temporaryStores } from '../../../support/temporary-store.ts';

const words = 'survival capture marked animals density estimating spatial models birds closed open heterogeneity'.split(
  ' ',
);
const listOf = (name: string, text: string): ListText => ({ origin: `/lists/${name}`, name, text });
const exported = listOf('field.txt', wosExport(30, 6, [words]));
const dois = listOf('dois.md', Array.from({ length: 30 }, (_, n) => `- https://doi.org/10.1234/n${n}\n`).join(''));
const none = { collections: [], sources: [] };

async function storesWith(...lists: (ListText & { decisions?: string })[]): Promise<Stores> {
  const stores = await temporaryStores();
  await ingest(stores, { ...none, lists });
  return stores;
}

/** Decisions on the third and the fifth line of the only list. */
function decisionsOn({ library }: Stores) {
  const [id] = library.lists.ids() as [string];
  const [first, , third, , fifth] = library.lists.entries(id);
  const decisions: Decision[] = [
    { kind: 'not-a-paper', key: third!.key, text: third!.text },
    { kind: 'papers', key: fifth!.key, text: fifth!.text, papers: first!.papers },
  ];
  const json = decisions.reduce<string | null>((file, one) => withDecision(file, id, one, '2026-01-31'), null)!;
  return { id, json, read: async () => ({ path: 'decisions.json', json }) };
}

/** What was read whole, and how many lines and papers the graph was given, while `change` ran. */
async function costOf({ graph }: Stores, change: () => Promise<unknown>) {
  const [texts, applied] = [vi.spyOn(ListRows.prototype, 'some'), vi.spyOn(graph, 'apply')];
  await change();
  const changes = applied.mock.calls.map(([one]) => one);
  const cost = {
    textsRead: texts.mock.calls.flat(2),
    wholeLists: changes.flatMap(({ lists = [] }) => lists.map(({ list }) => list.id)),
    lines: changes.flatMap(({ lines = [] }) => lines.map(({ position }) => position)),
  };
  for (const spy of [texts, applied]) spy.mockRestore();
  return cost;
}

/** As a release without stored items left it. */
function dropItems({ library }: Stores): void {
  const connection = new Connection(library.location);
  connection.exec('UPDATE list_lines SET item = NULL, prints = 0');
  connection.close();
}

describe('a decision', () => {
  it.each([exported, dois])('on $name changes only its lines, and gives what an ingest gives', async (list) => {
    const stores = await storesWith(list);
    const { id, json, read } = decisionsOn(stores);
    expect(await costOf(stores, () => settle(stores, id, read))).toEqual({
      textsRead: [],
      wholeLists: [],
      lines: [2, 4],
    });
    const fresh = await storesWith({ ...list, decisions: json });
    const ingestedAgain = await storesWith(list);
    await ingest(ingestedAgain, { ...none, lists: [{ ...list, decisions: json }] });
    expect(await contentsOf(stores)).toEqual(await contentsOf(ingestedAgain));
    expect(await stores.graph.lists()).toEqual(await fresh.graph.lists());
    const printed = ({ library }: Stores) => library.papers.printedBy(`list:${list.origin}`);
    expect(printed(stores)).toEqual(printed(fresh));
  });

  it('on a list of an earlier release reads its text once', async () => {
    const stores = await storesWith(exported);
    dropItems(stores);
    const { id, json, read } = decisionsOn(stores);
    expect(await settle(stores, id, read)).toHaveLength(2);
    expect(stores.library.lists.hasItems(id)).toBe(true);
    expect(await contentsOf(stores)).toEqual(await contentsOf(await storesWith({ ...exported, decisions: json })));
  });

  it('that must be quick stores nothing when a long text would have to be read', async () => {
    const stores = await storesWith({ ...dois, text: `${dois.text}\n<!-- ${'x '.repeat(60_000)} -->\n` });
    dropItems(stores);
    const { id, read } = decisionsOn(stores);
    const before = await contentsOf(stores);
    expect(await settle(stores, id, read, { onlyQuick: true })).toBeNull();
    expect(await contentsOf(stores)).toEqual(before);
    expect(await settle(stores, id, read)).toHaveLength(2);
  });
});

it('a new list changes only the lines of other lists whose papers it changes', async () => {
  const entry = '@article{a, title={Marked Snails of the Alps}, author={Ann Smith}, year=2001, doi={10.1234/alps}}';
  const titles = listOf('titles.md', `${dois.text}- [Marked Snails of the Alps](https://example.org/a.pdf)\n`);
  const stores = await storesWith(titles);
  const added = listOf('new.bib', entry);
  const cost = await costOf(stores, () => ingest(stores, { ...none, lists: [added] }));
  expect(cost).toEqual({ textsRead: [], wholeLists: ['new'], lines: [30] });
  expect(await contentsOf(stores)).toEqual(await contentsOf(await storesWith(titles, added)));
});
