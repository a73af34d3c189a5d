/**
 * `npm run bench:answers`: how good answers are, by the protocol of the benchmarks, beside what is aimed at.
 * Trees and plans of the demo need no data; the rest needs the corpus' `benchmarks`, or `--data FOLDER` with such files.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readPapers, toTitledGraph } from './answers/benchmark-graph.ts';
import { openField, planTopics, type Syllabus } from './answers/field.ts';
import type { CpuTimes } from './answers/figures.ts';
import { hasFile, readLines } from './answers/files.ts';
import { measurePdfs } from './answers/from-pdfs.ts';
import { findSources, joinByTitle, type NamedSources, planSources } from './answers/named-sources.ts';
import {
  divideSurveys,
  findReadingLists,
  type ListFigures,
  type SubjectFigures,
  type Survey,
} from './answers/surveys.ts';
import { type DescentFigures, findDescent } from './answers/withheld.ts';
import { corpusFolder } from './data/corpus-path.ts';
import { load, loadSentence } from './machine.ts';

const usage = `usage: npm run bench:answers -- [--data FOLDER] [--json]
  --data FOLDER   measure on these files instead of the corpus' benchmarks; what is not there is left out
  --json          the rows as JSON and nothing else`;

const withoutGraph = 'reading lists are not measured, and sources are ranked without knowing what their papers cite';

/** What is lost without each file. */
const files: Readonly<Record<string, string>> = {
  'sources.jsonl': 'sources are not measured',
  'surveys.jsonl': 'reading lists and subjects are not measured',
  'graph-ids.txt': withoutGraph,
  'graph-citations.txt': withoutGraph,
  'graph-papers.tsv': withoutGraph,
  'syllabi.jsonl': 'the plans of topics are not measured',
};

interface Row {
  readonly question: string;
  readonly measure: string;
  readonly measured: number;
  readonly goal: number | null;
  readonly of: string;
}

async function main(): Promise<number> {
  const options = readOptions();
  if (options === null) return 2;
  const folder = options.data ?? join(corpusFolder, 'benchmarks');
  const missing = Object.keys(files).filter((name) => !hasFile(folder, name));
  const hasNone = missing.length === Object.keys(files).length;
  if (hasNone) console.error(`Only the demo is measured: the other figures need labels in ${folder}.`);
  for (const name of hasNone ? [] : missing) {
    console.error(`${join(folder, name)}[.gz] is missing: ${files[name]}.`);
  }
  const rows = [...(await onGraph(folder)), ...(await onField(folder))];
  console.log(options.json === true ? JSON.stringify(rows, null, 1) : toText(rows));
  return 0;
}

function readOptions() {
  try {
    return parseArgs({ options: { data: { type: 'string' }, json: { type: 'boolean' } } }).values;
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`);
    return null;
  }
}

async function onGraph(folder: string): Promise<Row[]> {
  const surveys = readLines<Survey>(folder, 'surveys.jsonl');
  const sources = readLines<NamedSources>(folder, 'sources.jsonl');
  const papers = readPapers(folder);
  const rows: Row[] = [];
  if (sources !== null) {
    const joined = joinByTitle(papers ?? [], sources);
    const ids = joined.papers.map(({ id }) => id);
    const found = findSources(toTitledGraph(joined.papers, 'off'), ids, joined.placed);
    const planned = await planSources(toTitledGraph(joined.papers, 'on'), ids, joined.placed);
    rows.push(
      row(
        'Which paper does this one come from?',
        'mean average precision',
        found.precision,
        0.33,
        `${found.papers} papers`,
      ),
      row("A paper's plan", 'named sources in it', planned, null, `${found.papers} papers`),
    );
  }
  if (surveys !== null) {
    const goals = { information: 0.35, rand: 0.27 };
    rows.push(...subjectRows('by the citations among them', divideSurveys(surveys), goals));
  }
  if (surveys !== null && papers !== null) {
    const around = toTitledGraph(papers, 'off');
    rows.push(...listRows(findReadingLists(around, surveys)));
    rows.push(...subjectRows('with the graph around', divideSurveys(surveys, around)));
  }
  return rows;
}

function listRows({ surveys, topic, fromTen, fromThree }: ListFigures): Row[] {
  const of = `${surveys} surveys`;
  const [words, ten] = ['Topic → reading list', 'Ten papers → the rest of the list'];
  return [
    row(words, 'precision of the first 20', topic.precision, 0.58, of),
    row(words, 'recall of the first 100', topic.recall, 0.26, of),
    ...cpuRows(words, topic.cpu, of),
    row(ten, 'precision of the first 20', fromTen.precision, 0.65, of),
    ...cpuRows(ten, fromTen.cpu, of),
    row('Three papers → the rest of the list', 'precision of the first 20', fromThree.precision, 0.5, of),
  ];
}

/** @param known what of the citations is used: the protocol allows those among the papers, a reader's graph has more */
function subjectRows(known: string, found: SubjectFigures, goals?: { information: number; rand: number }): Row[] {
  const question = `Subjects, ${known}`;
  const of = `${found.surveys} surveys`;
  return [
    row(question, 'adjusted mutual information', found.information, goals?.information ?? null, of),
    row(question, 'adjusted Rand index', found.rand, goals?.rand ?? null, of),
    row(question, `subjects (authors make ${found.sections.toFixed(1)})`, found.subjects, null, of),
  ];
}

async function onField(folder: string): Promise<Row[]> {
  const syllabi = readLines<Syllabus>(folder, 'syllabi.jsonl');
  const field = await openField();
  try {
    return [
      ...(syllabi === null ? [] : syllabusRows(await planTopics(field, syllabi))),
      ...descentRows('Descent, metadata only', await findDescent(field.engine.store, 'metadata')),
      ...descentRows('Descent, with mentions in the text', await findDescent(field.engine.store, 'mentions')),
      ...pdfRows(await measurePdfs(field, join(folder, '../pdfs'))),
    ];
  } finally {
    await field.close();
  }
}

function syllabusRows(found: Awaited<ReturnType<typeof planTopics>>): Row[] {
  const question = "A topic's plan against a teacher's";
  const of = `${found.topics} topics`;
  return [
    row(question, 'precision', found.precision, 0.71, of),
    row(question, 'recall', found.recall, 0.75, of),
    row(question, 'pairs in the same order', found.order, null, of),
    ...cpuRows(question, found.cpu, of),
  ];
}

function pdfRows(figures: Awaited<ReturnType<typeof measurePdfs>>): Row[] {
  if (figures === null) return [];
  return [
    row('A folder of PDFs', 'mutual citations found', figures.found, null, `${figures.expected} citations`),
    ...descentRows('A folder of PDFs, metadata alone', figures.metadata),
    ...descentRows('A folder of PDFs, with text', figures.text),
  ];
}

function descentRows(question: string, { links, inTree, asBranch, inPlan, planSize }: DescentFigures): Row[] {
  const of = `${links} model-labelled links`;
  return [
    row(question, "in the older paper's tree", inTree, null, of),
    row(question, 'as a branch of that tree', asBranch, null, of),
    row(question, "in the newer paper's plan", inPlan, 0.8, of),
    row(question, 'papers before the goal', planSize, null, of),
  ];
}

function row(question: string, measure: string, measured: number, goal: number | null, of: string): Row {
  return { question, measure, measured: Math.round(measured * 1000) / 1000, goal, of };
}

function cpuRows(question: string, cpu: CpuTimes, of: string): Row[] {
  return [
    { question, measure: 'CPU ms, median', measured: Math.round(cpu.quantile(0.5)), goal: 50, of },
    { question, measure: 'CPU ms, 95 % below', measured: Math.round(cpu.quantile(0.95)), goal: null, of },
  ];
}

function toText(rows: readonly Row[]): string {
  const lines = rows.map(({ question, measure, measured, goal, of }) => {
    const isTime = measure.startsWith('CPU');
    const met = goal === null ? '' : (isTime ? measured <= goal : measured >= goal) ? 'reached' : 'not reached';
    return [
      question.padEnd(42),
      measure.padEnd(32),
      String(measured).padStart(7),
      String(goal ?? '').padStart(6),
      met.padEnd(12),
      of,
    ].join(' ');
  });
  const head = ['question'.padEnd(42), 'measure'.padEnd(32), 'measured', ' goal'].join(' ');
  const hasTimes = rows.some(({ measure }) => measure.startsWith('CPU'));
  return [head, ...lines, ...(hasTimes ? ['', loadSentence([load()])] : [])].join('\n');
}

process.exitCode = await main();
