/** The tools that use the network. They may add to the graph, and never remove anything. */
import type { McpServer, ServerContext } from '@modelcontextprotocol/server';
import { z } from 'zod';
import { checkFile, toCheckResult } from '../../app/check.ts';
import type { Config } from '../../app/config.ts';
import {
  expandPapers,
  fetchCitedTitles,
  ingestInputs,
  isIncomplete,
  type Noted,
  updatePapers,
} from '../../app/grow.ts';
import { openOnline } from '../../app/online.ts';
import { expandOptions, maxTitles } from '../../graph/answers/growth.ts';
import { type Engine, namedPaper } from '../../graph/index.ts';
import { findingKinds, type IngestOptions, type IngestReport, type Stores } from '../../ingest/index.ts';
import { checkInWords } from '../text/check-text.ts';
import { describeExpansion, describeTitles, describeUpdate } from '../text/growth-text.ts';
import { describeReport } from '../text/report.ts';
import { outcome, replied, type Told } from './outcome.ts';

const shared = {
  outputSchema: outcome(z.looseObject({}).describe('As the command of the same name prints it with --json')),
  annotations: { readOnlyHint: false, destructiveHint: false, openWorldHint: true },
};

export function addGrowthTools(server: McpServer, engine: Engine, config: Config, stores: Stores): void {
  const expand = {
    ...shared,
    title: 'Fetch more around a paper',
    description:
      'Adds papers that cite a paper of this graph, its references, or without options both. Use it when an answer says that only some are here, then ask again.',
    inputSchema: expandOptions.extend({
      paper: z.string().trim().min(1).max(500).describe('Name, title or identifier'),
    }),
  };
  server.registerTool('expand', expand, ({ paper, ...options }, context) =>
    replied(async () => {
      const { id } = await namedPaper(engine, paper);
      const report = await expandPapers(config, stores, [id], { ...options, ...hooksOf(context) });
      return told(report, describeExpansion(report));
    }),
  );
  const topic = {
    ...shared,
    title: 'Fetch a topic',
    description:
      'Searches the literature for a topic that this graph lacks, and adds its papers, their foundations and recent work. Takes up to half a minute; then ask again. If the words have several meanings, it names narrower topics instead.',
    inputSchema: z.strictObject({
      topic: z.string().trim().min(1).max(150).describe('A few words in English, such as "optimal transport"'),
    }),
  };
  server.registerTool('fetch_topic', topic, ({ topic: words }, context) =>
    replied(async () => {
      const report = await ingestInputs(config, stores, [`topic: ${words}`], {
        ...hooksOf(context),
        bundledLookup: false,
      });
      return told(report, describeReport(report).trimEnd());
    }),
  );
  const titles = {
    ...shared,
    title: 'Fetch missing titles',
    description: 'Fetches the titles of works that an answer shows only as references (`titleStatus`). Then ask again.',
    inputSchema: z.strictObject({
      papers: z.array(z.string().trim().min(1).max(500)).min(1).max(maxTitles).describe('Labels or identifiers'),
    }),
  };
  server.registerTool('fetch_titles', titles, ({ papers: names }, context) =>
    replied(async () => {
      const papers = await Promise.all(names.map(async (name) => (await namedPaper(engine, name)).id));
      const report = await fetchCitedTitles(config, stores, { papers, ...hooksOf(context) });
      return told(report, describeTitles(report));
    }),
  );
  const check = {
    ...shared,
    annotations: { readOnlyHint: true, openWorldHint: true },
    title: 'Verify references',
    description:
      'Compares the title, authors, year, venue and identifier of each reference with the records of the sources, and reports retractions. Use it before you give references to the user. Stores nothing. "Not found" does not prove that a work does not exist, and "not checked" is no confirmation.',
    inputSchema: z.strictObject({
      text: z.string().min(1).describe('BibTeX, RIS, CSL-JSON, a Markdown list, or one reference on each line'),
      name: z.string().min(1).max(200).default('references').describe('The name of the file, for the patch'),
    }),
  };
  server.registerTool('check', check, (list, context) =>
    replied(async () => {
      const online = openOnline(config, {});
      const kinds = findingKinds.filter((kind) => kind !== 'missing');
      const how = { ...hooksOf(context), online, home: config.home, kinds, links: false };
      const { file } = await checkFile(stores, list, how).finally(() => online.open.close());
      const answer = toCheckResult(file, online);
      const isKnown = file.summary.notChecked === 0 || file.findings.length + file.summary.confirmed > 0;
      const text = checkInWords(file) + answer.notes.join('\n');
      return { text, outcome: { status: isKnown ? 'answered' : 'not-known', answer } };
    }),
  );
  const update = {
    ...shared,
    title: 'Check for new citing papers',
    description: "Fetches and lists the papers that have cited the user's listed papers since the last check.",
    inputSchema: z.strictObject({}),
  };
  server.registerTool('update', update, (_, context) =>
    replied(async () => {
      const report = await updatePapers(config, stores, hooksOf(context));
      return told(report, describeUpdate(report));
    }),
  );
}

/** Reports the stages to a client that asked for progress. */
function hooksOf({ mcpReq }: ServerContext): Required<IngestOptions> {
  const progressToken = mcpReq._meta?.progressToken;
  let progress = 0;
  return {
    signal: mcpReq.signal,
    onEvent: (event) => {
      if (progressToken === undefined || event.type !== 'stage') return;
      const params = { progressToken, progress: ++progress, message: event.stage };
      // A client that has left misses nothing.
      mcpReq.notify({ method: 'notifications/progress', params }).catch(() => {});
    },
  };
}

function told(report: Noted<IngestReport>, text: string): Told {
  const status = isIncomplete(report) && report.changed.citations === 0 ? 'not-known' : 'answered';
  const why = isIncomplete(report) ? { why: report.notes.join(' ') } : {};
  return { text: [text, ...report.notes].join('\n'), outcome: { status, ...why, answer: report } };
}
