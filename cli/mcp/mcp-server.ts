/** The graph for assistants, by the Model Context Protocol: the questions of the catalog, search, questions in words, exports. */
import { McpServer } from '@modelcontextprotocol/server';
import { z } from 'zod';
import { comparedLists } from '../../graph/answers/list.ts';
import { paperPage } from '../../graph/answers/paper.ts';
import { questionText } from '../../graph/answers/parameters.ts';
import { papersOf } from '../../graph/catalog/answer-question.ts';
import { inputSchema, questionContext, withOwnNames } from '../../graph/catalog/definition.ts';
import { type QuestionName, questionNames, questions } from '../../graph/catalog/questions.ts';
import { exportFormats } from '../../graph/export/export-formats.ts';
import { exportSelection, type Selection } from '../../graph/export/export-selection.ts';
import { answerOf, ask, describePaper, type Engine, listed, parseIdentifier, type Subject } from '../../graph/index.ts';
import { hasWords } from '../../graph/model/paper-search.ts';
import { comparedInWords } from '../commands/compare-lists.ts';
import { type AnyAnswer, answerInWords, answerNotes, namedTexts, type View } from '../text/answer-text.ts';
import { thinTopicNotes } from '../text/completeness-note.ts';
import { withWholeTitles } from '../text/paper-lines.ts';
import { outcome, outcomeOf, replied, type Told } from './outcome.ts';

const instructions = `Answers come from a local citation graph, with evidence: what a paper takes from another, and who says so.
Say where an answer is incomplete. "none-in-this-graph" does not mean that there is none; "not-known" means that this graph cannot tell.`;

const readOnly = { readOnlyHint: true, openWorldHint: false };

export function createMcpServer(engine: Engine, version: string): McpServer {
  const server = new McpServer({ name: 'stemma', version }, { instructions });
  for (const name of questionNames) addQuestion(server, engine, name);
  addAsk(server, engine);
  addSearch(server, engine);
  addCompareLists(server, engine);
  addExport(server, engine);
  return server;
}

function addQuestion<N extends QuestionName>(server: McpServer, engine: Engine, name: N): void {
  const question = questions[name];
  const config = {
    title: question.summary.split(',')[0]!,
    description: `${question.summary}.`,
    inputSchema: inputSchema(question, question.tool),
    outputSchema: outcome(question.answer),
    annotations: readOnly,
  };
  server.registerTool(name, config, async (given, { mcpReq: { signal } }) =>
    replied(async () => {
      const input = withOwnNames(given, question.tool);
      const subjects: Subject[] = [];
      const answer = await question.handle(
        input,
        questionContext(engine, signal, (_, [meant]) => subjects.push(meant)),
      );
      // Without columns a tree is an outline, which has the titles.
      const view = { of: subjects[0], limit: Number.POSITIVE_INFINITY, list: withWholeTitles, columns: 0, all: true };
      const text = [...thinTopicNotes(subjects), namedTexts[name](answer, view)].join('\n\n');
      return told(question.say(input, ...subjects), answer, question.papers(answer), text, view);
    }),
  );
}

function addAsk(server: McpServer, engine: Engine): void {
  const config = {
    title: 'A question in words',
    description:
      'Answers a question in plain English, such as "who shaped consensus" or "papers like Raft since 2015", when no other tool fits.',
    inputSchema: z.strictObject({ question: questionText }),
    outputSchema: outcome(z.looseObject({}).describe('As the tool or route of this kind of question gives it')),
    annotations: readOnly,
  };
  server.registerTool('ask', config, async ({ question }, { mcpReq: { signal } }) =>
    replied(async () => {
      const answered = answerOf(await ask(engine, question, { thisYear: new Date().getFullYear(), signal }));
      const next = answered.next === undefined ? '' : `\n\nAlso asked, and not answered here:${listed(answered.next)}`;
      const format =
        answered.export === undefined ? '' : `\n\nFor ${answered.export}, pass the same words to the export tool.`;
      const { said, answer, question: typed } = answered;
      const text = answerInWords(answered, withWholeTitles) + next + format;
      return told(said, answer, papersOf(typed.ask).papers(answer), text, typed);
    }),
  );
}

function addSearch(server: McpServer, engine: Engine): void {
  const config = {
    title: 'Find papers',
    description: 'Papers by words of a title, name, author, venue or year, or by an identifier, best first.',
    inputSchema: z.strictObject({
      query: z.string().trim().min(1).max(500),
      limit: z.int().min(1).max(50).default(10),
    }),
    outputSchema: outcome(paperPage),
    annotations: readOnly,
  };
  server.registerTool('search', config, async ({ query, limit }) =>
    replied(async () => {
      const found = await engine.search(query, limit);
      // The search also gives papers that have only some of the words. They are no answer.
      const isIdentifier = parseIdentifier(query) !== null;
      const items = found.filter((paper) => isIdentifier || paper.id === query || hasWords(paper, query));
      if (items.length > 0) {
        const text = items.map((paper) => `${paper.id}  ${describePaper(paper)}`).join('\n');
        return { text, outcome: { status: 'answered', answer: { items, next: null } } };
      }
      const alike = found.slice(0, 3).map(describePaper);
      const near = alike.length === 0 ? '' : ` Some of its words are in: ${alike.join('; ')}.`;
      const why = `No paper of this graph matches "${query}". It may exist all the same.${near}`;
      return { text: why, outcome: { status: 'none-in-this-graph', why } };
    }),
  );
}

function addCompareLists(server: McpServer, engine: Engine): void {
  const name = z
    .string()
    .trim()
    .min(1)
    .max(500)
    .describe('The id or title of a reading list; a wrong one gives their ids');
  const config = {
    title: 'Two reading lists beside each other',
    description: 'What two reading lists share, what only one names, and what both rest on and neither names.',
    inputSchema: z.strictObject({ first: name, second: name }),
    outputSchema: outcome(comparedLists),
    annotations: readOnly,
  };
  server.registerTool('compare-lists', config, async ({ first, second }) =>
    replied(async () => {
      const answer = await engine.compareLists({ lists: [first, second] });
      return { text: comparedInWords(answer), outcome: { status: 'answered', answer } };
    }),
  );
}

function addExport(server: McpServer, engine: Engine): void {
  const config = {
    title: 'Export papers',
    description: 'Papers as a bibliography, table or graph: by name, those of an answer, or those of a reading list.',
    inputSchema: z
      .strictObject({
        papers: z.array(z.string().max(500)).min(1).max(500).optional().describe('Names, titles or identifiers'),
        question: z.string().max(2000).optional().describe('In words: the papers of its answer'),
        list: z.string().max(500).optional().describe('The id of a reading list'),
        format: z.enum(exportFormats).default('bibtex'),
      })
      .refine(
        ({ papers, question, list }) => [papers, question, list].filter((each) => each !== undefined).length === 1,
        {
          error: 'Give one of `papers`, `question` and `list`.',
        },
      ),
    outputSchema: outcome(z.strictObject({ text: z.string() })),
    annotations: readOnly,
  };
  server.registerTool('export', config, async ({ papers, question, list = '', format }, { mcpReq: { signal } }) =>
    replied(async () => {
      const selection: Selection =
        papers !== undefined
          ? { papers }
          : question !== undefined
            ? { question, thisYear: new Date().getFullYear() }
            : { list };
      const text = await exportSelection(engine, selection, format, signal);
      return { text, outcome: { status: 'answered', answer: { text } } };
    }),
  );
}

function told(
  said: string,
  answer: AnyAnswer,
  found: readonly unknown[],
  text: string,
  view: Pick<View, 'of' | 'limit'>,
): Told {
  const notes = answerNotes(answer, view, (papers) => `a higher \`limit\`, or "top ${papers}" in words, shows more`);
  const result = outcomeOf(said, answer, found, notes);
  const words = result.status === 'answered' ? text : `${result.status}: ${result.why}`;
  return { text: [said, words, notes ?? ''].filter((part) => part !== '').join('\n\n'), outcome: result };
}
