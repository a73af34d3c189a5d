/** A route for each question of the catalog, and the routes that ask one of them about papers given by id. */

import { z } from 'zod';
import { inputSchema, type QuestionDefinition, questionContext, type Shape } from '../../graph/catalog/definition.ts';
import { questions } from '../../graph/catalog/questions.ts';
import { entriesOf } from '../../graph/export/entries.ts';
import { exportPlan, planFormatInfo, planFormats, plannedIds } from '../../graph/export/export-plan.ts';
import type { LineageDirection } from '../../graph/index.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { TextReply } from '../http/send-text.ts';
import { graphQuery, paperParams } from '../schemas/parameters.ts';

function described(question: QuestionDefinition, parameters: Shape = question.parameters) {
  const { summary, http, answer } = question;
  const query = inputSchema({ ...question, parameters });
  return {
    method: 'get',
    path: http.split('?')[0]!,
    summary,
    example: http,
    heavy: true,
    isKept: true,
    query,
    response: answer,
  } as const;
}

function without({ parameters }: QuestionDefinition, ...names: string[]): Shape {
  return Object.fromEntries(Object.entries(parameters).filter(([name]) => !names.includes(name)));
}

function byName(question: QuestionDefinition, input: Record<string, unknown>, { engine, signal }: RouteContext) {
  return question.handle(input, questionContext(engine, signal));
}

/** Takes `of` for ids: one that the graph lacks is not found, and never read as a name. */
function byId(question: QuestionDefinition, input: Record<string, unknown>, { engine, signal }: RouteContext) {
  const papers = [input.of].flat().map(String);
  return question.handle(input, { engine, signal, subject: async () => ({ kind: 'paper', text: '', papers }) });
}

function paperRoute(
  name: string,
  question: QuestionDefinition,
  ask: typeof byId,
  fixed: { direction?: LineageDirection } = {},
): AnyRoute {
  return route({
    ...described(question, without(question, 'of', ...Object.keys(fixed))),
    path: `/api/papers/{id}/${name}`,
    example: `/api/papers/10.1145%2F279227.279229/${name}`,
    params: paperParams,
    handle: ({ params, query }, context) => ask(question, { ...query, ...fixed, of: params.id }, context),
  });
}

const { plan, ...others } = questions;
const planFormat = z.enum(planFormats).default('json').describe('Markdown, a calendar or BibTeX come as a file');

const planRoute = route({
  ...described(plan, { ...plan.parameters, format: planFormat }),
  files: planFormats.filter((format) => format !== 'json').map((format) => planFormatInfo[format].mediaType),
  handle: async ({ query: { format: wanted, ...input } }, { engine, signal }) => {
    const answer = await plan.handle(input, questionContext(engine, signal));
    const format = planFormat.parse(wanted);
    if (format === 'json') return answer;
    const text = await exportPlan(answer, format, await entriesOf(engine, plannedIds(answer)), new Date());
    const { mediaType, extension } = planFormatInfo[format];
    return new TextReply(text, mediaType, `reading-plan.${extension}`);
  },
});

export const questionRoutes: readonly AnyRoute[] = [
  ...Object.values(others).map((question) =>
    route({ ...described(question), handle: ({ query }, context) => byName(question, query, context) }),
  ),
  planRoute,
  paperRoute('ancestors', { ...questions.lineage, summary: 'What it builds on, toward older papers' }, byId, {
    direction: 'ancestors',
  }),
  paperRoute('descendants', { ...questions.lineage, summary: 'What builds on it, toward newer papers' }, byId, {
    direction: 'descendants',
  }),
  paperRoute('stemma', questions.tree, byId),
  paperRoute('prerequisites', questions.prerequisites, byName),
  paperRoute('similar', questions.similar, byName),
  route({
    ...described(questions.tree, { ...graphQuery.shape, ...without(questions.tree, 'of') }),
    path: '/api/stemma',
    summary: 'The family tree of several papers',
    example: '/api/stemma?id=10.1145/279227.279229&id=10.1145/359545.359563&depth=1',
    handle: ({ query: { id, ...input } }, context) => byId(questions.tree, { ...input, of: id }, context),
  }),
];
