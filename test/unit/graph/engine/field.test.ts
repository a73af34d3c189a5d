import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Engine, type FieldAnswer, openEngine } from '../../../../graph/index.ts';
import { distinctYears, storeOf } from './scope-graphs.ts';
import { storedPaper, storeWith } from './small-graph.ts';

/** Every citation leads to an older paper: lineage sets none aside. */
const inTime = distinctYears.map(({ years, pairs }) => ({
  years,
  pairs: pairs.filter(([citing, cited]) => years[citing]! > years[cited]!),
}));

/** Whether a chain of at least two other citations leads from citing to cited, by trying them all. */
function isImplied({ citations }: FieldAnswer, citing: string, cited: string): boolean {
  const reached = new Set<string>();
  const waiting = citations.filter((each) => each.citing === citing && each.cited !== cited).map((each) => each.cited);
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    if (reached.has(at)) continue;
    reached.add(at);
    waiting.push(...citations.filter((each) => each.citing === at).map((each) => each.cited));
  }
  return reached.has(cited);
}

describe('the field', () => {
  it('calls a citation essential exactly when no chain of others leads the same way', async () => {
    await fc.assert(
      fc.asyncProperty(inTime, fc.integer({ min: 1, max: 12 }), async (model, limit) => {
        const engine: Engine = openEngine({ store: await storeOf(model) });
        const field = await engine.field({ limit });
        for (const { citing, cited, essential } of field.citations) {
          expect(essential).toBe(!isImplied(field, citing, cited));
        }
        await engine.close();
      }),
      { numRuns: 25 },
    );
  });

  it('gives recent years their share, although only older papers are cited', async () => {
    const yearOf = (at: number) => (at < 140 ? 1990 + (at % 20) : 2020 + (at % 6));
    const papers = Array.from({ length: 200 }, (_, at) => storedPaper({ id: `title:p${at}`, year: yearOf(at) }));
    const citations = papers.slice(0, 140).map(({ id }) => ({ citing: 'title:p199', cited: id, sources: ['test'] }));
    citations.push({ citing: 'title:p198', cited: 'title:p139', sources: ['test'] });
    const engine = openEngine({ store: await storeWith({ papers, citations }) });
    const shown = (await engine.field({ limit: 40 })).papers.map(({ paper }) => paper);
    await engine.close();
    expect([shown.length, shown.filter(({ year }) => year >= 2020).length]).toEqual([40, 12]);
    expect(shown.map(({ id }) => id)).toContain('title:p139');
  });

  it('shows what several papers of a small collection cite, and of a large one its own papers alone', async () => {
    const shownOf = async (count: number) => {
      const own = Array.from({ length: count }, (_, at) => storedPaper({ id: `title:own${at}`, year: 2010 }));
      const stubs = ['once', 'twice'].map((name) => storedPaper({ id: `title:${name}`, year: 2000, status: 'stub' }));
      const cites = (citing: string, cited: string) => ({ citing, cited, sources: ['test'] });
      const citations = [
        cites('title:own0', 'title:once'),
        cites('title:own0', 'title:twice'),
        cites('title:own1', 'title:twice'),
      ];
      const engine = openEngine({ store: await storeWith({ papers: [...own, ...stubs], citations }) });
      const { papers, truncated } = await engine.field({ limit: 1000 });
      expect(truncated).toBeNull();
      return papers.filter(({ paper }) => paper.status === 'stub').map(({ paper }) => paper.id);
    };
    expect(await shownOf(3)).toEqual(['title:twice']);
    expect(await shownOf(100)).toEqual([]);
  });

  it('shows the most cited, and says how many it leaves out', async () => {
    await fc.assert(
      fc.asyncProperty(inTime, async (model) => {
        const engine = openEngine({ store: await storeOf(model) });
        const all = await engine.field({ limit: 1000 });
        const some = await engine.field({ limit: 3 });
        const least = Math.min(...some.papers.map(({ paper }) => paper.counts.citations));
        const shown = new Set(some.papers.map(({ paper }) => paper.id));
        for (const { paper } of all.papers)
          if (!shown.has(paper.id)) expect(paper.counts.citations).toBeLessThanOrEqual(least);
        expect(all.truncated).toBeNull();
        if (all.papers.length > 3) expect(some.truncated).toMatchObject({ shown: 3, total: all.papers.length });
        await engine.close();
      }),
      { numRuns: 15 },
    );
  });
});
