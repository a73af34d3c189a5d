/** Questions that follow citations: what came from a paper, and by which steps. */
import { z } from 'zod';
import { lineage, stemma } from '../answers/lineage.ts';
import { aboutWords, notIn, paperIds, steps, subjectName, wholeNumber, years } from '../answers/parameters.ts';
import { type MainPathQuery, mainPath, paths } from '../answers/paths.ts';
import type { Subject } from '../answers/study.ts';
import { typicalPaper } from '../engine/names/topic-papers.ts';
import { chainNeed, collectionNeed, walkNeed } from '../engine/needs.ts';
import { type AskedLineage, lineageOf } from '../engine/queries/lineage.ts';
import { mainPathOf } from '../engine/queries/main-path.ts';
import { pathsBetween } from '../engine/queries/paths.ts';
import { type StemmaQuery, stemmaOf } from '../engine/queries/stemma.ts';
import { searchPathMethods } from '../lineage/main-path/search-path-count.ts';
import type { LineageDirection } from '../model/citation.ts';
import { treeRoots } from '../model/tree-roots.ts';
import { sayQuestion } from '../questions/say-question.ts';
import { defineQuestion } from './definition.ts';
import { leftOut, limit, stubs, yearsInOrder } from './parameters.ts';

const walk = {
  of: subjectName,
  direction: z
    .enum(['descendants', 'ancestors'])
    .default('descendants')
    .describe('What builds on it (descendants), or what it builds on (ancestors)'),
  depth: z
    .union([z.literal('all'), steps], { error: `must be a whole number from 1 to ${steps.maxValue}, or "all"` })
    .describe('Citations to follow, or "all"'),
  ...years,
  about: aboutWords,
};

function sayWalk({ direction, depth, ...rest }: { direction: LineageDirection; depth: number | 'all' }, of: Subject) {
  return sayQuestion({ ...rest, ask: direction, of, ...(depth === 'all' ? {} : { depth }) });
}

export const lineageQuestion = defineQuestion({
  summary: 'Every paper that builds on it, or that it builds on, within some steps, and what each takes from the other',
  parameters: { ...walk, limit: limit(), notIn },
  conflict: yearsInOrder,
  answer: lineage,
  defaults: { depth: 2, limit: 300 },
  run: (store, loaded, query: AskedLineage, { systems }) => lineageOf(store, loaded, query, systems),
  needs: walkNeed,
  resolve: async ({ of, notIn, ...query }, { subject, engine }) => ({
    ...query,
    ...(await leftOut(engine, notIn)),
    ids: treeRoots(await subject(of), query.direction),
  }),
  roots: ({ roots }) => roots,
  papers: ({ papers }) => papers,
  say: sayWalk,
  http: '/api/lineage?of=Paxos&depth=1',
  command: { arguments: ['of'], examples: ['Paxos --depth 1 --from 2010'] },
  tool: { defaults: { depth: 1, limit: 20 } },
});

export const treeQuestion = defineQuestion({
  summary: 'What builds on it, or what it builds on, as a family tree without the papers that cite only in passing',
  parameters: {
    ...walk,
    limit: limit(),
    themedLimit: limit().optional().describe('The limit for a tree that is cut and opens with its themes'),
    open: paperIds.describe('Papers whose branches are shown whole, beyond the limit'),
    passing: z.boolean().describe('Also show papers that cite, or are cited, only in passing'),
  },
  conflict: yearsInOrder,
  answer: stemma,
  // A tree can show about 90 papers with every one named.
  defaults: { depth: 2, limit: 90, open: [], passing: false },
  run: (store, loaded, query: StemmaQuery, { systems }) => stemmaOf(store, loaded, query, systems),
  needs: walkNeed,
  resolve: async ({ of, ...query }, { subject }) => ({ ...query, ids: treeRoots(await subject(of), query.direction) }),
  roots: ({ roots }) => roots,
  papers: ({ papers }) => papers,
  say: sayWalk,
  http: '/api/tree?of=Paxos',
  command: { arguments: ['of'], examples: ['Paxos --depth 1', 'Raft --up', 'Dynamo --about "key-value stores"'] },
});

export const pathQuestion = defineQuestion({
  summary: 'How one paper led to another, and what each step took from the one before',
  parameters: {
    from: subjectName,
    to: subjectName.describe('The other one, older or newer'),
    limit: wholeNumber(1, 99).describe('Chains at most'),
  },
  answer: paths,
  defaults: { limit: 5 },
  run: pathsBetween,
  needs: chainNeed,
  resolve: async ({ from, to, limit }, { subject }) => ({
    from: typicalPaper(await subject(from)),
    to: typicalPaper(await subject(to)),
    limit,
  }),
  papers: ({ paths }) => paths.flat(),
  say: (_, of, and) => sayQuestion({ ask: 'path', of, and }),
  http: '/api/paths?from=10.1145/279227.279229&to=10.1145/359545.359563',
  command: { arguments: ['from', 'to'], defaults: { limit: 3 }, examples: ['"Lamport clocks" Spanner'] },
  tool: { names: { from: 'older', to: 'newer' } },
});

export const mainPathQuestion = defineQuestion({
  summary: 'The chain of citations that most search paths run through, and the key routes beside it',
  parameters: {
    from: subjectName.exactOptional().describe('With `to`: only the chains between these two papers'),
    to: subjectName.exactOptional().describe('The other end'),
    id: paperIds.default([]).describe('Only these papers; otherwise all that have a record of their own'),
    stubs,
    weights: z.enum(searchPathMethods).describe(`How search paths are counted: ${searchPathMethods.join(', ')}`),
    routes: wholeNumber(1, 100).describe('Key routes at most'),
  },
  conflict: ({ id, from, to }) => {
    if ((from === undefined) !== (to === undefined))
      return { parameter: 'from', message: 'needs `to`, and `to` needs it' };
    return id.length > 0 && from !== undefined
      ? { parameter: 'id', message: 'fits either `id` or `from` and `to`' }
      : null;
  },
  answer: mainPath,
  defaults: { ids: [], stubs: false, weights: 'spc', routes: 10 },
  run: (store, loaded, query: MainPathQuery, { cached, signal }) =>
    query.ids.length === 0 && query.between === undefined
      ? cached(['main-path', query], (abandoned) => mainPathOf(store, loaded, query, abandoned))
      : mainPathOf(store, loaded, query, signal),
  needs: ({ ids, between }) => {
    if (between !== undefined) return { whole: 'The main path between two papers counts every chain between them.' };
    if (ids.length > 0) return collectionNeed(ids);
    return { whole: 'The main path runs through the whole graph; name the papers of a collection to have theirs.' };
  },
  resolve: async ({ id: ids, from, to, ...query }, { subject }) =>
    from === undefined || to === undefined
      ? { ...query, ids }
      : { ...query, between: [typicalPaper(await subject(from)), typicalPaper(await subject(to))] as const },
  papers: ({ papers }) => papers,
  say: (_, ...ends) =>
    `What is the main path${ends.map(({ text }, at) => ` ${at === 0 ? 'from' : 'to'} ${text}`).join('')}?`,
  http: '/api/main-path?routes=5',
  command: { arguments: ['from', 'to'], examples: ['--routes 3', '"Lamport clocks" Spanner'] },
});
