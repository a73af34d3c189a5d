/** Questions about what to read. */
import { z } from 'zod';
import { comparison } from '../answers/comparison.ts';
import { maxIncluded, maxSkipped, notIn, studyTime, subjectName, wholeNumber } from '../answers/parameters.ts';
import { type PrerequisitesQuery, prerequisites, similar } from '../answers/reading.ts';
import { plan } from '../answers/study.ts';
import { aroundNeed } from '../engine/needs.ts';
import { type CompareQuery, compareSubjects } from '../engine/queries/compare/compare.ts';
import { similarTo } from '../engine/queries/similar.ts';
import { type PlanQuery, planFor } from '../engine/queries/study/plan.ts';
import { prerequisitesOf } from '../engine/queries/study/prerequisites.ts';
import { sayQuestion } from '../questions/say-question.ts';
import { defineQuestion } from './definition.ts';
import { leftOut, limit } from './parameters.ts';

const relatedLimit = 10;

export const prerequisitesQuestion = defineQuestion({
  summary: 'What to read before a paper or topic, best first, and why',
  parameters: {
    of: subjectName,
    limit: limit(),
    related: wholeNumber(0, 200).default(relatedLimit).describe('Related papers in the JSON answer at most'),
    notIn,
  },
  answer: prerequisites,
  defaults: { limit: 12, relatedLimit },
  run: async (store, loaded, { except = [], ...query }: PrerequisitesQuery & { except?: readonly string[] }) => {
    const owned = new Set(except);
    // Ask for extra papers to replace those left out, but at most 100: each costs time, and low ranks are no prerequisites.
    const found = await prerequisitesOf(store, loaded, { ...query, limit: query.limit + Math.min(owned.size, 100) });
    const others = <T extends { paper: { id: string } }>(items: readonly T[]) =>
      items.filter(({ paper }) => !owned.has(paper.id));
    const prerequisites = others(found.prerequisites).slice(0, query.limit);
    return { ...found, query: { ...found.query, ...query }, prerequisites, related: others(found.related) };
  },
  needs: ({ of }) => aroundNeed([of], ['prerequisites']),
  resolve: async ({ of, limit, related, notIn }, { subject, engine }) => ({
    of: await subject(of),
    limit,
    relatedLimit: related,
    ...(await leftOut(engine, notIn)),
  }),
  roots: ({ roots }) => roots,
  papers: ({ prerequisites }) => prerequisites,
  say: (input, of) => sayQuestion({ ...input, ask: 'prerequisites', of }),
  http: '/api/prerequisites?of=Raft',
  command: { arguments: ['of'], examples: ['Raft', 'consensus'] },
});

export const planQuestion = defineQuestion({
  summary: 'What to read to understand a paper, a topic or a whole list, in stages and weeks, with hours and reasons',
  parameters: {
    of: subjectName,
    ...studyTime,
    include: z.array(subjectName).max(maxIncluded).default([]).describe('Papers that the plan must contain'),
    skip: z.array(subjectName).max(maxSkipped).default([]).describe('Papers to leave out; others take their place'),
  },
  answer: plan,
  defaults: {},
  run: async (store, loaded, query: PlanQuery, { systems, topicQuestions: questions, withOpening }) =>
    withOpening(await planFor(store, loaded, query, { systems: await systems(), questions }), [query.of]),
  needs: ({ of, include = [] }) => aroundNeed([of, ...include], ['stages', 'basis', 'left']),
  resolve: async ({ of, include, skip, ...query }, { subject }) => {
    const all = (names: readonly string[]) => Promise.all(names.map((name) => subject(name)));
    return { ...query, of: await subject(of), include: await all(include), skip: await all(skip) };
  },
  papers: ({ stages }) => stages.flatMap(({ papers }) => papers),
  say: (input, of, ...named) =>
    sayQuestion({ ...input, ask: 'plan', of, include: named.slice(0, input.include.length) }),
  http: '/api/plan?of=Raft&weeks=4&hours=5',
  command: {
    arguments: ['of'],
    examples: [
      'Raft --weeks 4 --hours 5',
      '"my list" --weeks 12 --include Raft',
      'consensus --known read.txt',
      'Raft --weeks 4 --format ics --output raft.ics',
      'Raft --format obsidian --output ~/vault/Raft',
    ],
  },
});

export const compareQuestion = defineQuestion({
  summary: 'What two papers, topics or systems rest on, where they part, what builds on them, which to read first',
  parameters: {
    of: subjectName,
    and: subjectName.describe('The other one'),
    limit: limit('Papers in each part'),
  },
  answer: comparison,
  defaults: { limit: 6 },
  run: async (store, loaded, query: CompareQuery, { systems, withOpening }) =>
    withOpening(await compareSubjects(store, loaded, await systems(), query), [query.of, query.and]),
  needs: ({ of, and }) =>
    aroundNeed([of, and], ['common', 'buildOnBoth', 'onlyFirst', 'onlySecond', 'totals', 'toRead']),
  resolve: async ({ of, and, limit }, { subject }) => ({ of: await subject(of), and: await subject(and), limit }),
  papers: ({ papers, common, restsOnlyFirst, restsOnlySecond, buildOnBoth, onlyFirst, onlySecond }) =>
    [papers, common, restsOnlyFirst, restsOnlySecond, buildOnBoth, onlyFirst, onlySecond].flat(),
  say: (_, of, and) => sayQuestion({ ask: 'compare', of, and }),
  http: '/api/compare?of=Paxos&and=Raft',
  command: { arguments: ['of', 'and'], examples: ['Paxos Raft'] },
  tool: { names: { of: 'first', and: 'second' } },
});

export const similarQuestion = defineQuestion({
  summary: 'Papers that are cited together with it, and cite the same papers',
  parameters: { of: subjectName, limit: limit(), notIn },
  answer: similar,
  defaults: { limit: 20 },
  run: similarTo,
  needs: ({ of }) => aroundNeed([of], ['papers']),
  resolve: async ({ of, notIn, ...query }, { subject, engine }) => ({
    ...query,
    ...(await leftOut(engine, notIn)),
    of: await subject(of),
  }),
  roots: ({ root }) => [root],
  papers: ({ papers }) => papers,
  say: (input, of) => sayQuestion({ ...input, ask: 'similar', of }),
  http: '/api/similar?of=Paxos',
  command: { arguments: ['of'], defaults: { limit: 15 }, examples: ['Dynamo', '"stream processing"'] },
});
