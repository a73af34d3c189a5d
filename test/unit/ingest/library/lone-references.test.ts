/** The short way through a merge must store what the general way stores. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { LoneReferences } from '../../../../ingest/library/evidence/lone-references.ts';
import type { Stores } from '../../../../ingest/library/stores.ts';
import { followLibrary } from '../../../../ingest/pipeline/follow-library.ts';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import { readWosReference } from '../../../../ingest/read/cited/wos-reference.ts';
import { toForm } from '../../../../ingest/works/forms/forms.ts';
import { describeCorpus } from '../../../support/corpus.ts';
import { record } from '../../../support/evidence.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { seed } from '../../../support/seed.ts';
import { collect, storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryStores } from '../../../support/temporary-store.ts';

/** Runs a history both ways, and compares all that is stored. @returns how many references took the short way */
async function bothWays(history: (stores: Stores) => Promise<void>) {
  const run = async () => {
    const stores = await temporaryStores();
    await history(stores);
    const papers = await collect(stores.graph.allPapers());
    const ids = papers.map(({ id }) => id);
    const names = { papers, formerKeys: stores.library.keys.formerOf(ids), ...stores.library.papers.connected(ids) };
    return { stores, contents: await contentsOf(stores), names };
  };
  const written = vi.spyOn(LoneReferences.prototype, 'write');
  const short = await run();
  const lone = written.mock.results.reduce((sum, { value }) => sum + value.strings.size, 0);
  written.mockRestore();
  const never = vi.spyOn(LoneReferences, 'areWorthFinding').mockReturnValue(false);
  const general = await run().finally(() => never.mockRestore());
  expect(short.contents).toEqual(general.contents);
  expect(short.names.papers).toEqual(general.names.papers);
  expect(short.names.formerKeys).toEqual(general.names.formerKeys);
  expect(short.names.aliases).toEqual(general.names.aliases);
  return { ...short, lone };
}

const list = (name: string, text: string, decisions?: object) => ({
  origin: `/lists/${name}.txt`,
  name: `${name}.txt`,
  text: text.startsWith('PT ') ? `FN Clarivate Analytics Web of Science\nVR 1.0\n${text}EF\n` : text,
  ...(decisions && { decisions: JSON.stringify({ version: 1, list: name, entries: {}, ...decisions }) }),
});
const add = (stores: Stores, ...lists: ReturnType<typeof list>[]) =>
  ingest(stores, { lists, collections: [], sources: [] });
const inTurn =
  (...lists: ReturnType<typeof list>[]) =>
  async (stores: Stores) => {
    for (const one of lists) await add(stores, one);
  };

describeCorpus('a real export in two files', (path) => {
  it('gives the same papers, citations and aliases both ways, together and in either order', async () => {
    const [head, ...records] = readFileSync(path('brought/public/wos-plain.txt'), 'utf8').split(/^(?=PT )/m);
    const [a, b] = [records.slice(0, 25), records.slice(25)].map((half, at) => list(`f${at}`, head + half.join('')));
    const together = await bothWays(async (stores) => void (await add(stores, a, b)));
    expect(together.lone / together.contents.references.length).toBeGreaterThan(0.75);
    for (const order of [inTurn(a, b), inTurn(b, a)]) {
      const { contents, lone } = await bothWays(order);
      expect(contents).toEqual(together.contents);
      expect(lone / contents.references.length).toBeGreaterThan(0.75);
    }
  });
});

const holm = 'Holm E, 2001, COAST LETT, V12, P45';
const park = 'Park C, 1987, J SNAIL, V3, P10, DOI 10.1234/limpets';
const citing = (name: string, ...cited: string[]) =>
  `PT J\nAF Smith, Ann\nTI A survey of ${name} snails\nSO GENE\nCR ${cited.join('\n   ')}\nPY 2010\nDI 10.1234/${name}\nER\n`;
const referenceOf = (text: string, record = '', order = 1) => ({ ...readWosReference(text), record, order });
const idOf = (text: string) => toForm(referenceOf(text), 1).titleId;
const first = list('first', citing('coastal', holm, park));

it.each([
  ['prints it with a DOI', citing('alpine', `${holm}, DOI 10.1234/salt`), 'doi:10.1234/salt'],
  ['prints it without its page', citing('alpine', 'Holm E, 2001, COAST LETT, V12'), undefined],
  [
    'has its record',
    'PT J\nAF Holm, Eva\nTI Salt, ice and peat\nSO COASTAL LETTERS\nPY 2001\nVL 12\nBP 45\nDI 10.1234/salt\nER\n',
    'doi:10.1234/salt',
  ],
])('a lone reference is merged when a later file %s', async (_, text, id) => {
  const { stores, contents, lone } = await bothWays(inTurn(first, list('later', text)));
  const paper = stores.library.papers.find([idOf(holm)]).get(idOf(holm));
  expect(lone).toBe(2);
  expect(contents.papers).toHaveLength(text.includes('CR ') ? 4 : 3);
  if (id !== undefined) expect(paper.id).toBe(id);
  expect(contents.citations.filter(({ cited }) => cited === paper.id)).toHaveLength(text.includes('CR ') ? 2 : 1);
});

it('a lone reference that is cited again counts twice when it meets another', async () => {
  const [early, late] = ['Burt R, 1992, STRUCTURAL HOLES', 'Burt R, 1995, STRUCTURAL HOLES'];
  const lists = [late, late, early].map((text, at) => list(`f${at}`, citing(`n${at}`, text)));
  const { contents, lone } = await bothWays(inTurn(...lists));
  expect(lone).toBe(2);
  expect(contents.papers.filter(({ status }) => status === 'stub')).toMatchObject([{ year: 1995 }]);
});

it.each(['before', 'after'])('a decision made %s their ingest joins two lone references', async (when) => {
  const decided = list('notes', '- Snails of the world', { same: [[idOf(holm), 'doi:10.1234/limpets']] });
  const { stores, lone } = await bothWays(when === 'before' ? inTurn(decided, first) : inTurn(first, decided));
  expect(lone).toBe(when === 'before' ? 0 : 2);
  expect(stores.library.papers.find([idOf(holm)]).get(idOf(holm)).id).toBe('doi:10.1234/limpets');
});

const texts = [
  holm,
  holm.toUpperCase(),
  `${holm}, DOI 10.1234/salt`,
  'Holm E, 2001, COAST LETT, V12',
  'Holm E, 2001, COAST LETT, V13, P7',
  'Holm E, 2001, MUD RES, V2, P9',
  park,
  park.replace('limpets', 'limpet'),
  'DOI 10.1234/limpets',
  'Burt R, 1992, STRUCTURAL HOLES',
  'Burt R, 1995, STRUCTURAL HOLES',
  '[Anonymous], 1992, PEAT',
  'Lee K, 2005, TIDAL SCI, V1, P2, DOI 10.1234/tides',
  '...',
];
const ids = ['doi:10.1234/salt', 'doi:10.1234/tides', 'doi:10.1234/limpets', ...texts.map(idOf)];
const anyId = fc.constantFrom(...ids);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ by: fc.nat(7), cites: fc.subarray(texts, { maxLength: 4 }) }) },
  { weight: 2, arbitrary: fc.record({ removed: fc.nat(7) }) },
  fc.record({ same: fc.uniqueArray(anyId, { minLength: 2, maxLength: 2 }) }),
  fc.record({ imported: anyId }),
);

it('any history of records, removals, decisions and imports gives the same both ways', async () => {
  let lone = 0;
  const property = fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 14 }), async (steps) => {
    const result = await bothWays(async ({ library, graph }) => {
      const decided = { same: [], different: [] };
      for (const { by, cites, removed, same, imported } of steps) {
        const change = { records: [], references: [], decided };
        if (cites !== undefined) {
          const own = record(`r${by}`, { title: `Snails, part ${by}`, authors: ['Ann Smith'], year: 2010 });
          const references = cites.map((text, at) => referenceOf(text, own.key, at + 1));
          library.evidence.write({ ...change, records: [own], references, whole: [own.key] });
        } else if (removed !== undefined) library.evidence.write({ ...change, removed: [`test:r${removed}`] });
        else if (same !== undefined) {
          decided.same.push(same);
          library.evidence.write({ ...change, decidedIds: same });
        } else {
          library.imports.write(imported, 'ready', storedPaper(imported));
          library.notes.note({ papers: [imported] });
        }
        await followLibrary(library, graph);
      }
    });
    lone += result.lone;
  });
  await fc.assert(property, { seed, numRuns: 30 });
  expect(lone).toBeGreaterThan(40);
});
