/** Random sequences of `apply`, compared with the few lines that define it. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { isStemmaError } from '../../../graph/model/errors.ts';
import type { ChangeCounts, GraphChanges, GraphStore } from '../../../graph/store/graph-store.ts';
import { byCodePoints, citation, collect, storedPaper, topologyById } from '../../support/store-fixtures.ts';
import type { Current } from './harness.ts';

interface Model {
  readonly papers: Map<string, string>;
  /** `citing cited` → sources */
  readonly citations: Map<string, string>;
  readonly aliases: Map<string, string>;
}

const ids = ['a', 'b', 'é', '\u{1f980}', 'Z'];
const id = fc.constantFrom(...ids);
const aliasText = fc.constantFrom('x', 'y', ...ids.slice(0, 2));
const some = <T>(item: fc.Arbitrary<T>, maxLength: number) => fc.array(item, { maxLength });
const changesArbitrary: fc.Arbitrary<GraphChanges> = fc.record(
  {
    removePapers: some(id, 2),
    moves: some(fc.record({ from: id, to: id }), 1),
    whole: some(id, 2),
    papers: some(
      fc.tuple(id, fc.constantFrom('one', 'two')).map(([of, title]) => storedPaper(of, { title })),
      4,
    ),
    aliases: some(fc.record({ alias: aliasText, paper: id }), 1),
    citations: some(
      fc
        .tuple(id, id, fc.constantFrom(['s2'], ['dblp', 's2']))
        .map(([citing, cited, sources]) => citation(citing, cited, sources)),
      5,
    ),
  },
  { requiredKeys: [] },
);

class Counter {
  created = 0;
  updated = 0;
  removed = 0;
  unchanged = 0;

  put(rows: Map<string, string>, key: string, value: string): void {
    const before = rows.get(key);
    if (before === undefined) this.created++;
    else if (before === value) this.unchanged++;
    else this.updated++;
    rows.set(key, value);
  }

  counts(): ChangeCounts {
    return { created: this.created, updated: this.updated, removed: this.removed, unchanged: this.unchanged };
  }
}

/** A paper under another id: renamed, or joined with the one that is there. */
function moveInModel({ papers, citations, aliases }: Model, { from, to }: { from: string; to: string }): void {
  const title = papers.get(from);
  if (title === undefined || from === to) return;
  const isJoined = papers.has(to);
  papers.delete(from);
  if (!isJoined) papers.set(to, title);
  aliases.delete(to);
  for (const [alias, target] of [...aliases]) {
    if (target !== from) continue;
    if (isJoined) aliases.delete(alias);
    else aliases.set(alias, to);
  }
  for (const [key, sources] of [...citations]) {
    const ends = key.split(' ');
    if (!ends.includes(from)) continue;
    citations.delete(key);
    const [citing = '', cited = ''] = ends.map((end): string => (end === from ? to : end));
    // A paper may cite itself in a store, but not because it was joined with another.
    if (isJoined && citing === cited) continue;
    const others = citations.get(`${citing} ${cited}`)?.split(',') ?? [];
    citations.set(`${citing} ${cited}`, [...new Set([...sources.split(','), ...others])].sort().join());
  }
}

/** The definition of `apply`: the new model with its counts, or undefined for `bad-input`. */
function applyToModel(before: Model, changes: GraphChanges) {
  const model = {
    papers: new Map(before.papers),
    citations: new Map<string, string>(before.citations),
    aliases: new Map(before.aliases),
  };
  const papers = new Counter();
  const citations = new Counter();
  const removeCitation = (key: string) => {
    if (model.citations.delete(key)) citations.removed++;
  };
  for (const move of changes.moves ?? []) moveInModel(model, move);
  for (const paper of changes.removePapers ?? []) {
    if (!model.papers.delete(paper)) continue;
    papers.removed++;
    for (const key of [...model.citations.keys()]) if (key.split(' ').includes(paper)) removeCitation(key);
    for (const [alias, target] of [...model.aliases]) if (target === paper) model.aliases.delete(alias);
  }
  for (const [key, title] of new Map((changes.papers ?? []).map((paper) => [paper.id, paper.title]))) {
    papers.put(model.papers, key, title);
    model.aliases.delete(key);
  }
  const whole = new Set((changes.whole ?? []).filter((paper) => model.papers.has(paper)));
  const given = new Set((changes.aliases ?? []).map(({ alias }) => alias));
  for (const [alias, target] of [...model.aliases])
    if (whole.has(target) && !given.has(alias)) model.aliases.delete(alias);
  for (const { alias, paper } of changes.aliases ?? []) {
    if (!model.papers.has(paper) || model.papers.has(alias)) return undefined;
    model.aliases.set(alias, paper);
  }
  const wanted = (changes.citations ?? []).map(
    (row) => [`${row.citing} ${row.cited}`, row.sources.join()] as [string, string],
  );
  for (const [key, sources] of new Map(wanted)) {
    if (!key.split(' ').every((end) => model.papers.has(end))) return undefined;
    citations.put(model.citations, key, sources);
  }
  const kept = new Set(wanted.map(([key]) => key));
  for (const key of [...model.citations.keys()])
    if (whole.has(key.split(' ')[0]!) && !kept.has(key)) removeCitation(key);
  return { model, papers: papers.counts(), citations: citations.counts() };
}

async function observe(store: GraphStore): Promise<Model> {
  const papers = (await collect(store.allPapers())).map((paper) => [paper.id, paper.title] as const);
  const citations = (await collect(store.allCitations())).map(
    (row) => [`${row.citing} ${row.cited}`, row.sources.join()] as const,
  );
  const aliases = (
    await Promise.all(
      papers.map(async ([paper]) => (await store.aliasesOf(paper)).map((alias) => [alias, paper] as const)),
    )
  ).flat();
  return { papers: new Map(papers), citations: new Map(citations), aliases: new Map(aliases) };
}

async function checkDerived(store: GraphStore, model: Model): Promise<void> {
  const pairs = [...model.citations.keys()].map((key) => key.split(' ') as [string, string]);
  const topology = await topologyById(store);
  const found = await store.papers(ids);
  expect([...topology.keys()].sort()).toEqual([...model.papers.keys()].sort());
  for (const paper of model.papers.keys()) {
    const references = pairs.filter(([citing]) => citing === paper).map(([, cited]) => cited);
    const citations = pairs.filter(([, cited]) => cited === paper).length;
    expect(topology.get(paper)).toEqual(references.sort());
    expect(found.get(paper)?.counts).toEqual({ references: references.length, citations });
  }
  const sources: Record<string, number> = {};
  for (const text of model.citations.values())
    for (const name of text.split(',')) sources[name] = (sources[name] ?? 0) + 1;
  expect(await store.stats()).toMatchObject({ papers: model.papers.size, citations: pairs.length, sources });
  const titled = [...model.papers].filter(([, title]) => title === 'one').map(([paper]) => paper);
  const cited = (paper: string) => found.get(paper)?.counts.citations ?? 0;
  expect(await store.searchCandidates(['one'], { mode: 'all', limit: 99 })).toEqual(
    titled.sort((a, b) => cited(b) - cited(a) || byCodePoints(a, b)),
  );
}

export function modelContract(use: Current, runs: number): void {
  it('refuses a citation of a paper that the same call renames and removes', async () => {
    const { store } = use();
    await store.apply({ papers: [storedPaper('a'), storedPaper('b')] });
    const citations = [{ citing: 'a', cited: 'c', sources: ['s2'] }];
    const applied = store.apply({ moves: [{ from: 'b', to: 'c' }], removePapers: ['c'], citations });
    await expect(applied).rejects.toMatchObject({ code: 'bad-input' });
  });

  it('does what its definition says in any sequence of calls', async () => {
    const { store } = use();
    await fc.assert(
      fc.asyncProperty(fc.array(changesArbitrary, { minLength: 2, maxLength: 8 }), async (calls) => {
        await store.apply({ removePapers: ids });
        let model: Model = { papers: new Map(), citations: new Map(), aliases: new Map() };
        for (const changes of calls) {
          const before = await store.version();
          const expected = applyToModel(model, changes);
          const result = await store.apply(changes).catch((error: unknown) => {
            if (isStemmaError(error) && error.code === 'bad-input') return undefined;
            throw error;
          });
          expect(result === undefined).toBe(expected === undefined);
          if (result === undefined || expected === undefined) {
            expect(await store.version()).toBe(before);
            continue;
          }
          expect({ papers: result.papers, citations: result.citations }).toEqual({
            papers: expected.papers,
            citations: expected.citations,
          });
          const same = JSON.stringify(sorted(model)) === JSON.stringify(sorted(expected.model));
          if (!same) expect(result.version).toBeGreaterThan(before);
          else if (changes.removePapers === undefined && changes.moves === undefined && changes.whole === undefined)
            expect(result.version).toBe(before);
          model = expected.model;
          expect(sorted(await observe(store))).toEqual(sorted(model));
        }
        await checkDerived(store, model);
      }),
      { numRuns: runs },
    );
  });
}

function sorted(model: Model): [string, string][][] {
  return [model.papers, model.citations, model.aliases].map((rows) => [...rows].sort(([a], [b]) => byCodePoints(a, b)));
}
