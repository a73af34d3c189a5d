/** Questions that give an overview of a topic or of the whole graph. */
import { z } from 'zod';
import { type ClustersQuery, clusters } from '../answers/clusters.ts';
import { authors, systems } from '../answers/comparison.ts';
import { mostCited, workType } from '../answers/most-cited.ts';
import { notIn, subjectName, wholeNumber, years } from '../answers/parameters.ts';
import { story } from '../answers/story.ts';
import type { Subject } from '../answers/study.ts';
import { clusterSubject } from '../engine/names/cluster-subject.ts';
import { aroundNeed } from '../engine/needs.ts';
import { authorsOf } from '../engine/queries/authors.ts';
import { mostCitedOf } from '../engine/queries/most-cited.ts';
import { type StoryQuery, storyOf } from '../engine/queries/story.ts';
import { systemsBuiltOn } from '../engine/queries/systems.ts';
import { sayQuestion } from '../questions/say-question.ts';
import { defineQuestion, runQuery } from './definition.ts';
import { leftOut, limit, stubs, yearsInOrder } from './parameters.ts';

export const mostCitedQuestion = defineQuestion({
  summary:
    'The most cited works, in the whole graph or by the papers of a topic, also books and works without a record',
  parameters: {
    of: subjectName.exactOptional().describe('A topic, list, paper or author; without it the whole graph'),
    limit: limit('Works'),
    sort: z.enum(['citations', 'year']).describe('The order in which they are shown: citations, year'),
    type: workType.exactOptional(),
    ...years,
    notIn,
  },
  conflict: yearsInOrder,
  answer: mostCited,
  defaults: { limit: 20, sort: 'citations' },
  run: mostCitedOf,
  needs: ({ of }) =>
    of === undefined
      ? { whole: 'The most cited works are counted in the whole graph; name a topic or paper to have its own.' }
      : aroundNeed([of], ['items']),
  resolve: async ({ of, notIn, ...query }, { subject, engine }) => ({
    ...query,
    ...(await leftOut(engine, notIn)),
    ...(of !== undefined && { of: await subject(of) }),
  }),
  papers: ({ items }) => items,
  say: ({ of: _, sort: __, ...query }, of?: Subject) => sayQuestion({ ...query, ask: 'most-cited', ...(of && { of }) }),
  http: '/api/most-cited?of=consensus&limit=10',
  command: { arguments: ['of'], examples: ['--limit 50', 'consensus --sort year', 'transactions --type book'] },
});

export const topicsQuestion = defineQuestion({
  summary: 'The clusters of the graph, or of one topic, with their names and key papers',
  parameters: {
    of: subjectName.exactOptional().describe('A topic, section, author or paper to divide; without it the whole graph'),
    resolution: z
      .number({ error: 'must be a number from 0.2 to 5' })
      .min(0.2)
      .max(5)
      .describe('Higher gives more, smaller clusters'),
    seed: wholeNumber(1, 1_000_000).describe('The same seed gives the same clusters'),
    runs: wholeNumber(1, 20).describe('Seeds tried; the best is given'),
    smallest: wholeNumber(1, 1000).describe('Smaller clusters are counted, not shown'),
    stubs,
  },
  answer: clusters,
  defaults: { resolution: 1, seed: 1, runs: 3, smallest: 5, stubs: false },
  run: (_store, loaded, query: ClustersQuery, { clusters, signal }) => clusters(loaded, query, signal),
  needs: () => ({ whole: 'Clusters divide the whole graph.' }),
  resolve: async ({ of, ...query }, { subject }) => (of === undefined ? query : { ...query, of: await subject(of) }),
  papers: ({ clusters }) => clusters.flatMap(({ members }) => members),
  say: (_, of?: Subject) => sayQuestion({ ask: 'subjects', ...(of === undefined ? {} : { of }) }),
  http: '/api/clusters?resolution=1.5',
  command: { arguments: ['of'], examples: ['--resolution 1.5', 'consensus'] },
});

export const storyQuestion = defineQuestion({
  summary: 'How a topic, a cluster or the whole field developed, in about a dozen papers with the reason for each step',
  parameters: {
    of: subjectName.default('the whole field'),
    cluster: subjectName.exactOptional().describe('In place of a subject: the name or number of a cluster'),
    limit: wholeNumber(2, 40).describe('Papers at most'),
    ...years,
  },
  conflict: yearsInOrder,
  answer: story,
  defaults: { limit: 12 },
  run: async (store, loaded, query: StoryQuery, { concepts, withOpening }) => {
    const landmarks = (await (await concepts()).called(query.of.text))?.ids ?? [];
    return withOpening(await storyOf(store, loaded, query, landmarks), [query.of]);
  },
  needs: ({ of }) => aroundNeed([of], ['papers', 'main', 'steps']),
  resolve: async ({ of, cluster, ...query }, { engine, subject, signal }) =>
    cluster === undefined
      ? { of: await subject(of), ...query }
      : { of: clusterSubject(await runQuery(engine, topicsQuestion, {}, signal), cluster), ...query },
  papers: ({ papers }) => papers,
  say: ({ cluster, limit: _, of: __, ...span }, of?: Subject) =>
    of === undefined ? `How did the cluster ${cluster} develop?` : sayQuestion({ ask: 'story', of, ...span }),
  http: '/api/story?of=Paxos',
  command: { arguments: ['of'], examples: ['consensus', '--cluster transactions --limit 20'] },
});

export const systemsQuestion = defineQuestion({
  summary: 'Software that was built on a paper, topic or system, with sources',
  parameters: { of: subjectName },
  answer: systems,
  defaults: {},
  run: async (store, _loaded, of: Subject, { systems, withOpening }) =>
    withOpening(await systemsBuiltOn(store, await systems(), of), [of]),
  needs: (of) => aroundNeed([of], []),
  resolve: ({ of }, { subject }) => subject(of),
  papers: ({ of, items }) => [...of.papers, ...items.flatMap(({ paper }) => paper ?? [])],
  say: (_, of) => sayQuestion({ ask: 'systems', of }),
  http: '/api/systems?of=Paxos',
  command: { arguments: ['of'], examples: ['Dynamo', 'CAP'] },
});

export const authorsQuestion = defineQuestion({
  summary: 'Who shaped a topic, and with which papers',
  parameters: { of: subjectName, limit: limit('Authors') },
  answer: authors,
  defaults: { limit: 10 },
  run: authorsOf,
  needs: ({ of }) => aroundNeed([of], ['items']),
  resolve: async ({ of, ...query }, { subject }) => ({ ...query, of: await subject(of) }),
  papers: ({ items }) => items.flatMap(({ papers }) => papers),
  say: (_, of) => sayQuestion({ ask: 'authors', of }),
  http: '/api/authors?of=Paxos',
  command: { arguments: ['of'], examples: ['consensus'] },
});
