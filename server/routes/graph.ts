/** The graph between some papers, and papers in the formats of other tools. */
import type { z } from 'zod';
import { subgraph } from '../../graph/answers/paper.ts';
import { type ExportFormat, exportFormats, formatInfo } from '../../graph/export/export-formats.ts';
import { exportSelection, type Selection } from '../../graph/export/export-selection.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { TextReply } from '../http/send-text.ts';
import { exportBody, exportQuery, graphBody, graphQuery } from '../schemas/parameters.ts';

const files = [...new Set(exportFormats.map((format) => formatInfo[format].mediaType))];

async function exported(
  { engine, signal }: RouteContext,
  selection: Selection,
  format: ExportFormat,
): Promise<TextReply> {
  const { mediaType, extension } = formatInfo[format];
  return new TextReply(await exportSelection(engine, selection, format, signal), mediaType, `stemma.${extension}`);
}

function selectionOf({ id, ask, list }: z.output<typeof exportQuery>): Selection {
  if (ask !== undefined) return { question: ask, thisYear: new Date().getFullYear() };
  return list === undefined ? { papers: id } : { list };
}

export const graphRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/graph',
    summary: 'Some papers and every citation among them',
    example: '/api/graph?id=10.1145/279227.279229&id=10.1145/359545.359563',
    heavy: true,
    query: graphQuery,
    response: subgraph,
    handle: ({ query }, { engine }) => engine.subgraph(query.id),
  }),
  route({
    method: 'post',
    path: '/api/graph',
    summary: 'The same, for more ids than an address holds',
    heavy: true,
    body: graphBody,
    response: subgraph,
    handle: ({ body }, { engine }) => engine.subgraph(body.ids),
  }),
  route({
    method: 'get',
    path: '/api/export',
    summary: 'Papers for reference managers, spreadsheets and graph tools: by name, of an answer or of a list',
    example: '/api/export?ask=what%20builds%20on%20Paxos&format=graphml',
    heavy: true,
    query: exportQuery,
    files,
    handle: ({ query }, context) => exported(context, { ...selectionOf(query), notIn: query.notIn }, query.format),
  }),
  route({
    method: 'post',
    path: '/api/export',
    summary: 'The same, for more ids than an address holds',
    heavy: true,
    body: exportBody,
    files,
    handle: ({ body }, context) => exported(context, { papers: body.ids, notIn: body.notIn }, body.format),
  }),
];
