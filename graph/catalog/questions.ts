/** Every question that can be asked by name. `CONTRIBUTING.md` shows how to add one. */
import { z } from 'zod';
import {
  authorsDefaults,
  clustersDefaults,
  compareDefaults,
  lineageDefaults,
  mainPathDefaults,
  pathsDefaults,
  prerequisitesDefaults,
  similarDefaults,
  stemmaDefaults,
  storyDefaults,
} from '../answers/bounds.ts';
import { clusters } from '../answers/clusters.ts';
import { authors, comparison, systems } from '../answers/comparison.ts';
import { lineage, stemma } from '../answers/lineage.ts';
import {
  aboutWords,
  maxIncluded,
  maxSkipped,
  paperIds,
  steps,
  studyTime,
  subjectName,
  wholeNumber,
  years,
} from '../answers/parameters.ts';
import { mainPath, paths } from '../answers/paths.ts';
import { prerequisites, similar } from '../answers/reading.ts';
import { story } from '../answers/story.ts';
import { plan, type Subject } from '../answers/study.ts';
import { clusterSubject } from '../engine/names/cluster-subject.ts';
import { typicalPaper } from '../engine/names/topic-papers.ts';
import { searchPathMethods } from '../lineage/main-path/search-path-count.ts';
import type { LineageDirection } from '../model/citation.ts';
import { treeRoots } from '../model/tree-roots.ts';
import { sayQuestion } from '../questions/say-question.ts';
import { defineQuestion, type QuestionDefinition } from './definition.ts';
import { mostCitedQuestion } from './most-cited.ts';
import { limit, yearsInOrder } from './parameters.ts';

const stubs = z.boolean().default(false).describe('Include papers that are known only from citations');

const walk = {
  of: subjectName,
  direction: z
    .enum(['descendants', 'ancestors'])
    .default('descendants')
    .describe('What builds on it (descendants), or what it builds on (ancestors)'),
  depth: z
    .union([z.literal('all'), steps], { error: `must be a whole number from 1 to ${steps.maxValue}, or "all"` })
    .default(lineageDefaults.depth)
    .describe('Citations to follow, or "all"'),
  ...years,
  about: aboutWords,
};

function sayWalk({ direction, depth, ...rest }: { direction: LineageDirection; depth: number | 'all' }, of: Subject) {
  return sayQuestion({ ...rest, ask: direction, of, ...(depth === 'all' ? {} : { depth }) });
}

const definitions = {
  lineage: defineQuestion({
    summary:
      'Every paper that builds on it, or that it builds on, within some steps, and what each takes from the other',
    parameters: { ...walk, limit: limit(lineageDefaults.limit) },
    conflict: yearsInOrder,
    answer: lineage,
    handle: async ({ of, ...query }, { engine, subject, signal }) =>
      engine.lineage({ ...query, ids: treeRoots(await subject(of), query.direction) }, signal),
    say: sayWalk,
    http: '/api/lineage?of=Paxos&depth=1',
    command: { arguments: ['of'], examples: ['Paxos --depth 1 --from 2010'] },
    tool: { defaults: { depth: 1, limit: 20 } },
  }),
  tree: defineQuestion({
    summary: 'What builds on it, or what it builds on, as a family tree without the papers that cite only in passing',
    parameters: {
      ...walk,
      limit: limit(stemmaDefaults.limit),
      open: paperIds.default([]).describe('Papers whose branches are shown whole, beyond the limit'),
      passing: z.boolean().default(false).describe('Also show papers that cite, or are cited, only in passing'),
    },
    conflict: yearsInOrder,
    answer: stemma,
    handle: async ({ of, ...query }, { engine, subject, signal }) =>
      engine.stemma({ ...query, ids: treeRoots(await subject(of), query.direction) }, signal),
    say: sayWalk,
    http: '/api/tree?of=Paxos',
    command: { arguments: ['of'], examples: ['Paxos --depth 1', 'Raft --up', 'Dynamo --about "key-value stores"'] },
  }),
  prerequisites: defineQuestion({
    summary: 'What to read before a paper or topic, best first, and why',
    parameters: {
      of: subjectName,
      limit: limit(prerequisitesDefaults.limit),
      related: wholeNumber(0, 200)
        .default(prerequisitesDefaults.relatedLimit)
        .describe('Related papers in the JSON answer at most'),
    },
    answer: prerequisites,
    handle: async ({ of, limit, related }, { engine, subject, signal }) =>
      engine.prerequisites({ of: await subject(of), limit, relatedLimit: related }, signal),
    say: ({ limit }, of) => sayQuestion({ ask: 'prerequisites', of, limit }),
    http: '/api/prerequisites?of=Raft',
    command: { arguments: ['of'], examples: ['Raft', 'consensus'] },
  }),
  plan: defineQuestion({
    summary: 'What to read to understand a paper, a topic or a whole list, in stages and weeks, with hours and reasons',
    parameters: {
      of: subjectName,
      ...studyTime,
      include: z.array(subjectName).max(maxIncluded).default([]).describe('Papers that the plan must contain'),
      skip: z.array(subjectName).max(maxSkipped).default([]).describe('Papers to leave out; others take their place'),
    },
    answer: plan,
    handle: async ({ of, include, skip, ...input }, { engine, subject, signal }) => {
      const all = (names: readonly string[]) => Promise.all(names.map((name) => subject(name)));
      return engine.plan(
        { ...input, of: await subject(of), include: await all(include), skip: await all(skip) },
        signal,
      );
    },
    say: (input, of, ...named) =>
      sayQuestion({ ...input, ask: 'plan', of, include: named.slice(0, input.include.length) }),
    http: '/api/plan?of=Raft&weeks=4&hours=5',
    command: {
      arguments: ['of'],
      examples: [
        'Raft --weeks 4 --hours 5',
        '"my list" --weeks 12 --include Raft',
        'consensus --known read.txt',
        'Raft --weeks 4 --format ics > raft.ics',
        'Raft --format obsidian --output ~/vault/Raft',
      ],
    },
  }),
  'most-cited': mostCitedQuestion,
  path: defineQuestion({
    summary: 'How one paper led to another, and what each step took from the one before',
    parameters: {
      from: subjectName,
      to: subjectName.describe('The other one, older or newer'),
      limit: wholeNumber(1, 99).default(pathsDefaults.limit).describe('Chains at most'),
    },
    answer: paths,
    handle: async ({ from, to, limit }, { engine, subject, signal }) =>
      engine.paths({ from: typicalPaper(await subject(from)), to: typicalPaper(await subject(to)), limit }, signal),
    say: (_, of, and) => sayQuestion({ ask: 'path', of, and }),
    http: '/api/paths?from=10.1145/279227.279229&to=10.1145/359545.359563',
    command: { arguments: ['from', 'to'], defaults: { limit: 3 }, examples: ['"Lamport clocks" Spanner'] },
    tool: { names: { from: 'older', to: 'newer' } },
  }),
  'main-path': defineQuestion({
    summary: 'The chain of citations that most search paths run through, and the key routes beside it',
    parameters: {
      from: subjectName.exactOptional().describe('With `to`: only the chains between these two papers'),
      to: subjectName.exactOptional().describe('The other end'),
      id: paperIds.default([]).describe('Only these papers; otherwise all that have a record of their own'),
      stubs,
      weights: z
        .enum(searchPathMethods)
        .default(mainPathDefaults.weights)
        .describe(`How search paths are counted: ${searchPathMethods.join(', ')}`),
      routes: wholeNumber(1, 100).default(mainPathDefaults.routes).describe('Key routes at most'),
    },
    conflict: ({ id, from, to }) => {
      if ((from === undefined) !== (to === undefined))
        return { parameter: 'from', message: 'needs `to`, and `to` needs it' };
      return id.length > 0 && from !== undefined
        ? { parameter: 'id', message: 'fits either `id` or `from` and `to`' }
        : null;
    },
    answer: mainPath,
    handle: async ({ id: ids, from, to, ...query }, { engine, subject, signal }) => {
      if (from === undefined || to === undefined) return engine.mainPath({ ...query, ids }, signal);
      const between = [typicalPaper(await subject(from)), typicalPaper(await subject(to))] as const;
      return engine.mainPath({ ...query, between }, signal);
    },
    say: (_, ...ends) =>
      `What is the main path${ends.map(({ text }, at) => ` ${at === 0 ? 'from' : 'to'} ${text}`).join('')}?`,
    http: '/api/main-path?routes=5',
    command: { arguments: ['from', 'to'], examples: ['--routes 3', '"Lamport clocks" Spanner'] },
  }),
  story: defineQuestion({
    summary:
      'How a topic, a cluster or the whole field developed, in about a dozen papers with the reason for each step',
    parameters: {
      of: subjectName.default('the whole field'),
      cluster: subjectName.exactOptional().describe('In place of a subject: the name or number of a cluster'),
      limit: wholeNumber(2, 40).default(storyDefaults.limit).describe('Papers at most'),
    },
    answer: story,
    handle: async ({ of, cluster, limit }, { engine, subject, signal }) =>
      engine.story(
        { of: await (cluster === undefined ? subject(of) : clusterSubject(engine, cluster, signal)), limit },
        signal,
      ),
    say: ({ cluster }, of?: Subject) =>
      of === undefined ? `How did the cluster ${cluster} develop?` : sayQuestion({ ask: 'story', of }),
    http: '/api/story?of=Paxos',
    command: { arguments: ['of'], examples: ['consensus', '--cluster transactions --limit 20'] },
  }),
  compare: defineQuestion({
    summary: 'What two papers, topics or systems rest on, where they part, what builds on them, which to read first',
    parameters: {
      of: subjectName,
      and: subjectName.describe('The other one'),
      limit: limit(compareDefaults.limit, 'Papers in each part'),
    },
    answer: comparison,
    handle: async ({ of, and, limit }, { engine, subject, signal }) =>
      engine.compare({ of: await subject(of), and: await subject(and), limit }, signal),
    say: (_, of, and) => sayQuestion({ ask: 'compare', of, and }),
    http: '/api/compare?of=Paxos&and=Raft',
    command: { arguments: ['of', 'and'], examples: ['Paxos Raft'] },
    tool: { names: { of: 'first', and: 'second' } },
  }),
  systems: defineQuestion({
    summary: 'Software that was built on a paper, topic or system, with sources',
    parameters: { of: subjectName },
    answer: systems,
    handle: async ({ of }, { engine, subject, signal }) => engine.systems(await subject(of), signal),
    say: (_, of) => sayQuestion({ ask: 'systems', of }),
    http: '/api/systems?of=Paxos',
    command: { arguments: ['of'], examples: ['Dynamo', 'CAP'] },
  }),
  authors: defineQuestion({
    summary: 'Who shaped a topic, and with which papers',
    parameters: { of: subjectName, limit: limit(authorsDefaults.limit, 'Authors') },
    answer: authors,
    handle: async ({ of, limit }, { engine, subject, signal }) =>
      engine.authors({ of: await subject(of), limit }, signal),
    say: (_, of) => sayQuestion({ ask: 'authors', of }),
    http: '/api/authors?of=Paxos',
    command: { arguments: ['of'], examples: ['consensus'] },
  }),
  topics: defineQuestion({
    summary: 'The clusters of the graph, or of one topic, with their names and key papers',
    parameters: {
      of: subjectName
        .exactOptional()
        .describe('A topic, section, author or paper to divide; without it the whole graph'),
      resolution: z
        .number({ error: 'must be a number from 0.2 to 5' })
        .min(0.2)
        .max(5)
        .default(clustersDefaults.resolution)
        .describe('Higher gives more, smaller clusters'),
      seed: wholeNumber(1, 1_000_000).default(clustersDefaults.seed).describe('The same seed gives the same clusters'),
      runs: wholeNumber(1, 20).default(clustersDefaults.runs).describe('Seeds tried; the best is given'),
      smallest: wholeNumber(1, 1000)
        .default(clustersDefaults.smallest)
        .describe('Smaller clusters are counted, not shown'),
      stubs,
    },
    answer: clusters,
    handle: async ({ of, ...query }, { engine, subject, signal }) =>
      engine.clusters(of === undefined ? query : { ...query, of: await subject(of) }, signal),
    say: (_, of?: Subject) => sayQuestion({ ask: 'subjects', ...(of === undefined ? {} : { of }) }),
    http: '/api/clusters?resolution=1.5',
    command: { arguments: ['of'], examples: ['--resolution 1.5', 'consensus'] },
  }),
  similar: defineQuestion({
    summary: 'Papers that are cited together with it, and cite the same papers',
    parameters: { of: subjectName, limit: limit(similarDefaults.limit) },
    answer: similar,
    handle: async ({ of, limit }, { engine, subject, signal }) =>
      engine.similar({ of: await subject(of), limit }, signal),
    say: ({ limit }, of) => sayQuestion({ ask: 'similar', of, limit }),
    http: '/api/similar?of=Paxos',
    command: { arguments: ['of'], defaults: { limit: 15 }, examples: ['Dynamo', '"stream processing"'] },
  }),
};

type Definitions = typeof definitions;
export type QuestionName = keyof Definitions;
export type QuestionInputs = { [N in QuestionName]: z.input<z.ZodObject<Definitions[N]['parameters']>> };
export type QuestionAnswers = { [N in QuestionName]: Awaited<ReturnType<Definitions[N]['handle']>> };

/** A handler takes what `inputSchema` of its definition has parsed. */
export const questions: {
  readonly [N in QuestionName]: QuestionDefinition<Record<string, unknown>, QuestionAnswers[N]>;
} = definitions;

export const questionNames = Object.keys(definitions) as readonly QuestionName[];
