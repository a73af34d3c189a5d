/** Prints the engines beside each other, with the machine that they ran on. */
import type { Dataset } from './data/datasets.ts';
import { engineNames, isMissing } from './engine-report.ts';
import { loadSentence, type Machine } from './machine.ts';
import type { Measurements } from './measurements.ts';

export interface Results {
  readonly measurements: Measurements;
  readonly datasets: readonly Dataset[];
  readonly machine: Machine;
  readonly loads: readonly number[];
  readonly disagreements: readonly string[];
  readonly quick: boolean;
}

/** Everything as Markdown, which reads well in a terminal too. */
export function toMarkdown(results: Results): string {
  const { datasets, machine, loads, disagreements } = results;
  const graphs = datasets.map(
    ({ name, title, papers, citations }) =>
      `- ${name}: ${title}, ${papers.toLocaleString('en-US')} papers, ${citations.toLocaleString('en-US')} citations`,
  );
  return [
    `${machine.date}, ${machine.processor}, ${machine.cores} processors, ${machine.memoryGb} GB, Node ${machine.node}${results.quick ? ', quick run' : ''}. ${loadSentence(loads)}`,
    'CPU time of the whole process in milliseconds, medians. Graphs:',
    graphs.join('\n'),
    engineLines(results),
    ...datasets.map(({ name }) => `## Engines on ${name}\n\n${engineTable(results, name)}`),
    '## Agreement',
    disagreements.length === 0
      ? 'All engines give the same answers, and those published of hep-th where it was there.'
      : disagreements.map((each) => `- DISAGREE: ${each}`).join('\n'),
  ].join('\n\n');
}

function engineLines({ measurements }: Results): string {
  const seen = new Map<string, string>();
  for (const { outcome } of measurements.all()) {
    const told = isMissing(outcome) ? `missing: ${outcome.missing}` : outcome.version;
    if (!seen.has(outcome.engine) || !isMissing(outcome)) seen.set(outcome.engine, told);
  }
  return [...seen].map(([engine, told]) => `- ${engine}: ${told}`).join('\n');
}

function engineTable({ measurements }: Results, dataset: Dataset['name']): string {
  const engines = engineNames.filter((engine) => measurements.report(dataset, engine) !== undefined);
  const operations = new Set(
    engines.flatMap((engine) => Object.keys(measurements.report(dataset, engine)?.operations ?? {})),
  );
  const cell = (engine: (typeof engines)[number], operation: string): string => {
    const found = measurements.report(dataset, engine)?.operations[operation];
    if (found === undefined) return '';
    const own = measurements.time(dataset, 'stemma', operation);
    const ratio = engine === 'stemma' || own === undefined ? '' : ` [${short(own / found.cpuMs)}]`;
    return `${short(found.cpuMs)} (${short(found.leastMs)})${ratio}${found.by === undefined ? '' : ` ${found.by}`}`;
  };
  const lines = [...operations].map((operation) => [operation, ...engines.map((engine) => cell(engine, operation))]);
  const figures = engines.flatMap((engine) =>
    Object.entries(measurements.report(dataset, engine)?.figures ?? {}).map(
      ([name, value]) => `${engine} ${name} ${short(value)}`,
    ),
  );
  if (engines.length === 0) return 'Not measured.';
  return `Median (minimum) [Stemma's time divided by this engine's].\n\n${table(['operation', ...engines], lines)}\n\nFigures: ${figures.join(', ')}.`;
}

function table(head: readonly string[], lines: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) => Math.max(title.length, ...lines.map((line) => line[column]!.length)));
  const row = (cells: readonly string[]): string =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |`;
  return [row(head), row(widths.map((width) => '-'.repeat(width))), ...lines.map(row)].join('\n');
}

/** Three significant digits; whole numbers from 100. */
function short(value: number): string {
  return String(Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}
