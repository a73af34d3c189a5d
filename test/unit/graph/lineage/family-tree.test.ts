import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stemmaRows } from '../../../../graph/layout/stemma-rows.ts';
import type { CitationGraph } from '../../../../graph/lineage/arrays/citation-graph.ts';
import { Descent } from '../../../../graph/lineage/descent/descent.ts';
import { familyTree } from '../../../../graph/lineage/descent/family-tree.ts';
import { cutTree } from '../../../../graph/lineage/descent/family-tree-cut.ts';
import { CitationStrength } from '../../../../graph/lineage/facts/citation-strength.ts';
import { titleWords } from '../../../../graph/lineage/facts/title-words.ts';
import { traverse } from '../../../../graph/lineage/paths/traversal.ts';
import { type Drawing, draw, numberOf, randomDrawing, referenceSets } from '../../../support/graphs.ts';

const bothWays = fc.constantFrom('descendants' as const, 'ancestors' as const);
const unknown = -32768;

/** Titles that share words in threes, so that likeness of titles takes part. */
const factsOf = (graph: CitationGraph) => ({
  titles: titleWords([...graph.ids].map((_, paper) => `subject${paper % 3} paper${paper}`)),
});

describe('familyTree', () => {
  it('hangs each paper from that reference of the answer from which it most likely comes', () => {
    fc.assert(
      fc.property(randomDrawing({ maxPapers: 16, density: 4 }), fc.nat(), (drawing, pick) => {
        const { graph } = draw(drawing);
        const facts = factsOf(graph);
        const root = pick % graph.paperCount;
        const { papers } = traverse(graph, [root], 'descendants');
        const references = referenceSets(graph, 'lineage');
        const tree = familyTree(graph, facts, [root], papers, 'descendants');
        expect(tree.map(({ paper }) => paper)).toEqual([...papers]);
        const reached = new Map([[root, 1]]);
        for (const { paper, parent, score } of [...tree].sort((a, b) => a.paper - b.paper)) {
          const descent = new Descent(graph, facts, paper);
          const worth = (other: number): number => descent.from(other).total - 2 * (1 - reached.get(other)!);
          const candidates = [root, ...papers].filter((other) => references[paper]!.has(other));
          expect(candidates).toContain(parent);
          expect(worth(parent!)).toBe(Math.max(...candidates.map(worth)));
          reached.set(paper, score!.certainty * reached.get(parent!)!);
        }
      }),
      { numRuns: 200 },
    );
  });

  it('hangs each ancestor from a paper of the answer that cites it', () => {
    fc.assert(
      fc.property(randomDrawing({ maxPapers: 16, density: 4 }), fc.nat(), (drawing, pick) => {
        const { graph } = draw(drawing);
        const root = pick % graph.paperCount;
        const { papers } = traverse(graph, [root], 'ancestors');
        const references = referenceSets(graph, 'lineage');
        for (const { paper, parent } of familyTree(graph, factsOf(graph), [root], papers, 'ancestors')) {
          expect([root, ...papers]).toContain(parent);
          expect(references[parent!]!.has(paper)).toBe(true);
        }
      }),
      { numRuns: 200 },
    );
  });

  it('believes what a paper states to extend rather than what its title resembles', () => {
    const { graph } = draw({
      papers: { paxos: 1998, twin: 2000, raft: 2014 },
      citations: [
        ['twin', 'paxos'],
        ['raft', 'paxos'],
        ['raft', 'twin'],
      ],
    });
    const [paxos, twin, raft] = ['paxos', 'twin', 'raft'].map((id) => numberOf(graph, id)) as [number, number, number];
    const named: Record<string, string> = { paxos: 'The Part-Time Parliament', twin: 'Understandable Consensus' };
    const titles = titleWords([...graph.ids].map((id) => named[id] ?? 'In Search of Understandable Consensus'));
    const parentOfRaft = (strength: CitationStrength) =>
      familyTree(graph, { titles, strength }, [paxos], [twin, raft], 'descendants')[1]!.parent;
    const strength = new CitationStrength(graph);
    expect(parentOfRaft(strength)).toBe(twin);
    strength.set(raft, paxos, { how: 'extends' });
    expect(parentOfRaft(strength)).toBe(paxos);
  });

  describe('of papers that say what they take', () => {
    const { graph } = draw({
      papers: { old: 1980, other: 1990, root: 2000, rival: 2001, heir: 2005, user: 2006, guest: 2007, late: 2010 },
      citations: [
        ...['old', 'other'].map((id) => ['root', id] as const),
        ...['heir', 'user', 'guest'].map((id) => [id, 'root'] as const),
        ['rival', 'other'],
        ['guest', 'rival'],
        ['guest', 'heir'],
        ['late', 'user'],
        ['late', 'guest'],
      ],
    });
    const at = (id: string) => numberOf(graph, id);
    const strength = new CitationStrength(graph);
    strength.set(at('heir'), at('root'), { mentions: 3, how: 'extends' });
    strength.set(at('user'), at('root'), { mentions: 3, how: 'uses' });
    strength.set(at('guest'), at('rival'), { mentions: 3, how: 'builds-on' });
    strength.set(at('guest'), at('root'), { mentions: 1 });
    strength.set(at('guest'), at('heir'), { mentions: 2, how: 'compares' });
    const treeOf = (direction: 'ancestors' | 'descendants') => {
      const { papers } = traverse(graph, [at('root')], direction);
      const tree = familyTree(graph, { ...factsOf(graph), strength }, [at('root')], papers, direction);
      return Object.fromEntries(tree.map(({ paper, parent }) => [graph.ids.at(paper), graph.ids.at(parent!)]));
    };

    it('leaves out what comes from elsewhere, with all that builds on it, and ends at what only uses the root', () => {
      expect(treeOf('descendants')).toEqual({ heir: 'root', user: 'root' });
    });

    it('takes a paper that uses the root and mentions it once only if that is in its introduction', () => {
      strength.set(at('user'), at('root'), { mentions: 1, where: ['design'] });
      expect(treeOf('descendants')).toEqual({ heir: 'root' });
      strength.set(at('user'), at('root'), { mentions: 1, where: ['introduction'] });
      expect(treeOf('descendants')).toEqual({ heir: 'root', user: 'root' });
    });

    it('has what the root speaks of again and again, and not what it names once', () => {
      strength.set(at('root'), at('old'), { mentions: 3 });
      strength.set(at('root'), at('other'), { mentions: 1 });
      expect(treeOf('ancestors')).toEqual({ old: 'root' });
    });
  });

  it('makes a tree that can be drawn', () => {
    fc.assert(
      fc.property(randomDrawing({ maxPapers: 16 }), fc.nat(), bothWays, (drawing, pick, direction) => {
        const { graph } = draw(drawing);
        const root = pick % graph.paperCount;
        const tree = familyTree(graph, factsOf(graph), [root], traverse(graph, [root], direction).papers, direction);
        const year = (paper: number): number | null => (graph.years[paper] === unknown ? null : graph.years[paper]!);
        const papers = [{ paper: root, parent: null }, ...tree].map(({ paper, parent }) => ({
          id: graph.ids.at(paper),
          parent: parent === null ? null : graph.ids.at(parent),
          year: year(paper),
        }));
        const rows = stemmaRows({ direction, papers }, new Map(papers.map(({ id }) => [id, 8])));
        expect(rows.papers.length + rows.undated.length).toBe(papers.length);
        expect(rows.papers.find(({ id }) => id === graph.ids.at(root))!.row).toBe(0);
      }),
      { numRuns: 150 },
    );
  });

  const shared: Drawing = {
    // late cites root and mid; it shares three references with mid and none with root
    papers: { x: 1980, y: 1981, z: 1982, root: 1990, mid: 1999, late: 2001 },
    citations: [
      ...['x', 'y', 'z', 'root'].flatMap((id) => [['mid', id] as const, ['late', id] as const]),
      ['late', 'mid'],
    ],
  };

  it('hangs a paper from its kin rather than from the root', () => {
    const { graph } = draw(shared);
    const [root, mid, late] = ['root', 'mid', 'late'].map((id) => numberOf(graph, id));
    const tree = familyTree(graph, factsOf(graph), [root!], [mid!, late!], 'descendants');
    expect(tree.map(({ parent }) => parent)).toEqual([root, mid]);
  });

  it('gives no parent to a paper whose way to the root was filtered out', () => {
    const { graph } = draw({
      papers: { a: 1990, b: 1995, c: 2000 },
      citations: [
        ['b', 'a'],
        ['c', 'b'],
      ],
    });
    const tree = familyTree(graph, factsOf(graph), [numberOf(graph, 'a')], [numberOf(graph, 'c')], 'descendants');
    expect(tree).toEqual([{ paper: numberOf(graph, 'c'), parent: null, score: null }]);
  });
});

describe('cutTree', () => {
  it('keeps whole branches up to the root, and counts what hangs below each cut', () => {
    fc.assert(
      fc.property(
        randomDrawing({ maxPapers: 20 }),
        fc.nat(),
        fc.nat(12),
        bothWays,
        (drawing, pick, limit, direction) => {
          const { graph } = draw(drawing);
          const root = pick % graph.paperCount;
          const tree = familyTree(graph, factsOf(graph), [root], traverse(graph, [root], direction).papers, direction);
          const { papers, hidden } = cutTree(graph, tree, limit);
          const kept = new Set([root, ...papers.map(({ paper }) => paper)]);
          expect(papers.length).toBe(Math.min(limit, tree.length));
          for (const { parent } of papers) expect(kept.has(parent!)).toBe(true);
          const cut = [...hidden.values()].reduce((sum, count) => sum + count, 0);
          expect(cut).toBe(tree.length - papers.length);
          for (const paper of hidden.keys()) expect(kept.has(paper)).toBe(true);
        },
      ),
      { numRuns: 200 },
    );
  });

  it('shows exactly what it had counted below a paper when that is opened', () => {
    fc.assert(
      fc.property(
        randomDrawing({ maxPapers: 20 }),
        fc.nat(),
        fc.nat(6),
        bothWays,
        (drawing, pick, limit, direction) => {
          const { graph } = draw(drawing);
          const root = pick % graph.paperCount;
          const tree = familyTree(graph, factsOf(graph), [root], traverse(graph, [root], direction).papers, direction);
          const before = cutTree(graph, tree, limit);
          for (const [opened, count] of before.hidden) {
            const after = cutTree(graph, tree, limit, new Set([opened]));
            expect(after.papers.length).toBe(before.papers.length + count);
            expect(after.hidden.get(opened)).toBeUndefined();
            expect(after.papers).toEqual(expect.arrayContaining([...before.papers]));
          }
        },
      ),
      { numRuns: 100 },
    );
  });

  it('hides what hangs from a paper that only uses the root, however much it is cited', () => {
    const { graph } = draw({
      papers: { root: 1990, user: 1995, heir: 1996, a: 2000, b: 2001, c: 2002, grandchild: 2003 },
      citations: [
        ['user', 'root'],
        ['heir', 'root'],
        ['a', 'user'],
        ['b', 'user'],
        ['b', 'a'],
        ['c', 'user'],
        ['c', 'a'],
        ['grandchild', 'heir'],
      ],
    });
    const at = (id: string) => numberOf(graph, id);
    const strength = new CitationStrength(graph);
    strength.set(at('user'), at('root'), { mentions: 1, how: 'uses' });
    strength.set(at('heir'), at('root'), { mentions: 5, how: 'extends' });
    const facts = { ...factsOf(graph), strength };
    const papers = traverse(graph, [at('root')], 'descendants').papers;
    const tree = familyTree(graph, facts, [at('root')], papers, 'descendants');
    const kept = cutTree(graph, tree, 3).papers.map(({ paper }) => graph.ids.at(paper));
    expect(kept).toEqual(expect.arrayContaining(['heir', 'grandchild']));
    expect(kept).not.toContain('a');
  });

  it('prefers the papers most cited within the answer', () => {
    const { graph } = draw({
      papers: { root: 1990, hub: 1995, lone: 1996, c: 2000, d: 2001 },
      citations: [
        ['hub', 'root'],
        ['lone', 'root'],
        ['c', 'hub'],
        ['d', 'hub'],
      ],
    });
    const root = numberOf(graph, 'root');
    const tree = familyTree(
      graph,
      factsOf(graph),
      [root],
      traverse(graph, [root], 'descendants').papers,
      'descendants',
    );
    const { papers, hidden } = cutTree(graph, tree, 1);
    expect(papers.map(({ paper }) => graph.ids.at(paper))).toEqual(['hub']);
    expect(Object.fromEntries([...hidden].map(([paper, count]) => [graph.ids.at(paper), count]))).toEqual({
      hub: 2,
      root: 1,
    });
  });
});
