/** Assembles the library from the parts that the commands and the server use. */
import { z } from 'zod';
import { questionText } from '../graph/answers/parameters.ts';
import { type Question, question as typedQuestion } from '../graph/answers/question.ts';
import { inputSchema, questionContext } from '../graph/catalog/definition.ts';
import { questionNames, questions } from '../graph/catalog/questions.ts';
import { parseExportFormat } from '../graph/export/export-formats.ts';
import { exportSelection, type Selection } from '../graph/export/export-selection.ts';
import { type Answered, answerOf, ask, askTyped, namedPaper, type QuestionOf, StemmaError } from '../graph/index.ts';
import type { IngestReport, Stores } from '../ingest/index.ts';
import { type Config, readConfig } from './config.ts';
import { expandPapers, isIncomplete, type Noted } from './grow.ts';
import { holdEngine } from './held-engine.ts';
import { executePlan, listsPlan } from './ingest-plan.ts';
import { describeOnline, openOnline } from './online.ts';
import { workspaceInUse } from './session.ts';
import type { CallOptions, ExportRequest, IngestOptions, Report, Stemma, StemmaOptions } from './stemma.ts';
import { createWorkspace, listWorkspaces, workspaceName } from './workspaces.ts';

/** Opens a workspace. Close it when you are done. */
export async function openStemma(options: StemmaOptions = {}): Promise<Stemma> {
  const config = await configFor(options);
  const held = await holdEngine(config);

  function answer<A extends Question['ask']>(
    question: string | QuestionOf<A>,
    call?: CallOptions,
  ): Promise<Answered<A>>;
  async function answer(question: string | Question, call: CallOptions = {}): Promise<Answered> {
    const { engine } = await held.current();
    if (typeof question !== 'string') return askTyped(engine, checked(typedQuestion, question), call.signal);
    return answerOf(await ask(engine, checked(questionText, question), { thisYear: thisYear(), ...call }));
  }

  return {
    ingest: async (inputs, how = {}) => {
      const { stores } = await held.current();
      return reportOf(stores, await ingestInputs(config, stores, namesIn(inputs), how));
    },
    expand: async (papers, how) => {
      const { stores, engine } = await held.current();
      const ids = await Promise.all(namesIn(papers).map(async (name) => (await namedPaper(engine, name)).id));
      return reportOf(stores, await expandPapers(config, stores, ids, how));
    },
    ask: answer,
    query: async (name, input, { signal } = {}) => {
      checked(z.enum(questionNames), name);
      const { engine } = await held.current();
      return questions[name].handle(checked(inputSchema(questions[name]), input), questionContext(engine, signal));
    },
    export: async (request, { signal } = {}) =>
      exportSelection(
        (await held.current()).engine,
        selectionOf(request),
        parseExportFormat(request.format ?? 'bibtex'),
        signal,
      ),
    close: held.close,
  };
}

async function configFor({ home, workspace, store, offline }: StemmaOptions): Promise<Config> {
  const given = {
    STEMMA_HOME: home,
    STEMMA_WORKSPACE: workspace,
    STEMMA_STORE: store,
    STEMMA_OFFLINE: offline?.toString(),
  };
  const config = readConfig({
    ...process.env,
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
  });
  if (workspace !== undefined && !listWorkspaces(config).includes(workspaceName(workspace)))
    await createWorkspace(config, workspace);
  return workspaceInUse(config, store);
}

async function ingestInputs(
  config: Config,
  stores: Stores,
  inputs: readonly string[],
  options: IngestOptions,
): Promise<Noted<IngestReport>> {
  const { depth, citations, sources, signal = new AbortController().signal } = options;
  const online = openOnline(config, {
    ...(sources === undefined ? {} : { sources }),
    ...(depth === undefined ? {} : { depth: String(depth) }),
    ...(citations === undefined ? {} : { citations: String(citations) }),
  });
  try {
    const plan = await listsPlan(inputs, { bibliographies: [], names: true, online });
    const report = (await executePlan(stores, plan, { always: true, home: config.home, onEvent: () => {}, signal }))!;
    return { ...report, notes: describeOnline(report.online, online) };
  } finally {
    await online.open.close();
  }
}

async function reportOf({ graph }: Stores, report: Noted<IngestReport>): Promise<Report> {
  const lists = report.lists.map(({ needsYou: _, ...list }) => list);
  return {
    lists,
    graph: await graph.size(),
    complete: !isIncomplete(report),
    notes: report.notes,
    ...(report.changedKeys && { changedKeys: report.changedKeys }),
  };
}

function selectionOf(request: ExportRequest): Selection {
  if ('ask' in request) return { question: request.ask, thisYear: thisYear() };
  return 'list' in request ? { list: request.list } : { papers: checked(z.array(z.string()), request.ids) };
}

const thisYear = (): number => new Date().getFullYear();
const namesIn = (given: string | readonly string[]): string[] =>
  checked(z.array(z.string().min(1)).min(1), [given].flat());

function checked<S extends z.ZodType>(schema: S, value: unknown): z.output<S> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw new StemmaError('bad-input', z.prettifyError(result.error));
}
