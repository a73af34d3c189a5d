/** Assembles the library from the parts that the commands and the server use. */
import { z } from 'zod';
import { paperLimit, questionText } from '../graph/answers/parameters.ts';
import { type Question, question as typedQuestion } from '../graph/answers/question.ts';
import { inputSchema, questionContext, sayMeanings } from '../graph/catalog/definition.ts';
import { questionNames, questions } from '../graph/catalog/questions.ts';
import { parseExportFormat } from '../graph/export/export-formats.ts';
import { exportSelection, type Selection } from '../graph/export/export-selection.ts';
import { type Answered, answerOf, ask, askTyped, namedPaper, type QuestionOf, StemmaError } from '../graph/index.ts';
import { findingKinds, type IngestEvent, type IngestReport, type Stores } from '../ingest/index.ts';
import { checkFile, toCheckResult } from './check.ts';
import { type Config, readConfig } from './config.ts';
import { expandPapers, ingestInputs, isIncomplete, type Noted } from './grow.ts';
import { holdEngine } from './held-engine.ts';
import { withOnline } from './online.ts';
import { workspaceInUse } from './session.ts';
import type {
  AmbiguousName,
  AskResult,
  CallOptions,
  CheckOptions,
  CheckResult,
  ExportRequest,
  ProgressOptions,
  QuestionKind,
  Report,
  Stemma,
  StemmaOptions,
  TextInput,
} from './stemma.ts';
import { createWorkspace, listWorkspaces, workspaceName } from './workspaces.ts';

const name = z.string().min(1);
const listInput = z.union([name, z.strictObject({ name, text: z.string(), format: name.optional() })], {
  error: 'Expected a file, URL, identifier or title, or { name, text }',
});

/** Opens a workspace. Close it when you are done. */
export async function openStemma(options: StemmaOptions = {}): Promise<Stemma> {
  const config = await configFor(options);
  const held = await holdEngine(config);

  function hooksOf({
    signal = new AbortController().signal,
    onProgress = options.onProgress,
  }: CallOptions & ProgressOptions): Hooks {
    const onEvent = (event: IngestEvent) => {
      if (event.type !== 'stage') return;
      const { stage, done, total, secondsLeft = null } = event;
      onProgress?.({ stage, done, total, secondsLeft });
    };
    return { signal, onEvent };
  }

  function answer<A extends QuestionKind>(question: string | QuestionOf<A>, call?: CallOptions): Promise<AskResult<A>>;
  async function answer(
    question: string | Question,
    call: CallOptions = {},
  ): Promise<Answered & { kind: QuestionKind }> {
    const { engine } = await held.current();
    const answered =
      typeof question === 'string'
        ? answerOf(await ask(engine, checked(questionText, question), { thisYear: thisYear(), ...call }))
        : await askTyped(engine, checked(typedQuestion, question), call.signal);
    return { kind: answered.question.ask, ...answered };
  }

  return {
    ingest: async (inputs, how = {}) => {
      const { stores } = await held.current();
      const given = checked(z.array(listInput).min(1), [inputs].flat());
      const { depth, citations, sources } = how;
      return reportOf(
        stores,
        await ingestInputs(config, stores, given, { depth, citations, sources, ...hooksOf(how) }),
      );
    },
    expand: async (papers, how = {}) => {
      const { stores, engine } = await held.current();
      const names = checked(z.array(name).min(1), [papers].flat());
      const ids = await Promise.all(names.map(async (each) => (await namedPaper(engine, each)).id));
      return reportOf(stores, await expandPapers(config, stores, ids, { ...how, ...hooksOf(how) }));
    },
    ask: answer,
    query: async (question, input, { signal } = {}) => {
      checked(z.enum(questionNames), question);
      const { engine } = await held.current();
      const ambiguous: AmbiguousName[] = [];
      const context = questionContext(engine, signal, (name, [taken, ...others]) => {
        if (others.length > 0) ambiguous.push({ name, taken, others, message: sayMeanings(name, taken, others) });
      });
      const answer = await questions[question].handle(checked(inputSchema(questions[question]), input), context);
      return { ...answer, ...(ambiguous.length > 0 && { ambiguous }) };
    },
    search: async (words, { limit = 20, signal } = {}) => {
      signal?.throwIfAborted();
      const query = checked(z.object({ words: questionText, limit: paperLimit }), { words, limit });
      return (await held.current()).engine.search(query.words, query.limit);
    },
    lists: async () => (await held.current()).engine.lists(),
    check: async (list, how = {}) =>
      check(config, (await held.current()).stores, checked(listInput, list), how, hooksOf(how)),
    export: async (request, { signal } = {}) =>
      exportSelection(
        (await held.current()).engine,
        { ...selectionOf(request), notIn: checked(name.optional(), request.notIn) },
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

interface Hooks {
  readonly signal: AbortSignal;
  readonly onEvent: (event: IngestEvent) => void;
}

function check(
  config: Config,
  stores: Stores,
  list: string | TextInput,
  { only, links = true, keep }: CheckOptions,
  hooks: Hooks,
): Promise<CheckResult> {
  const kinds = checked(z.array(z.enum(findingKinds)).optional(), only);
  return withOnline(config, {}, async (online) => {
    const { file } = await checkFile(stores, list, { ...hooks, online, home: config.home, kinds, links, keep });
    return toCheckResult(file, online);
  });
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

function checked<S extends z.ZodType>(schema: S, value: unknown): z.output<S> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw new StemmaError('bad-input', z.prettifyError(result.error));
}
