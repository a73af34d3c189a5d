/** `stemma plan`: what to read to understand a paper or topic, in stages and weeks, and why. */
import { readFile } from 'node:fs/promises';
import { printable } from '../../app/printable.ts';
import { describePaper, type Engine, type Plan, StemmaError } from '../../graph/index.ts';
import { writeWhole } from '../../ingest/index.ts';
import { type AskingOptions, subjectNamed, withEngine } from '../run/asking.ts';
import { writeNotes } from '../run/write-notes.ts';

export interface PlanCommandOptions extends AskingOptions {
  readonly weeks?: string;
  readonly hours?: string;
  readonly known?: string;
  readonly more?: string;
  readonly format?: string;
  readonly output?: string;
}

export async function planCommand(name: string, options: PlanCommandOptions): Promise<void> {
  const [weeks, hours, more] = [
    positive('weeks', options.weeks, /^\d{1,3}$/),
    positive('hours', options.hours, /^\d{1,3}(\.\d+)?$/),
    positive('more', options.more, /^\d{1,2}$/),
  ];
  const { exportPlan, planFormats, plannedIds } = await import('../../graph/export/export-plan.ts');
  const wanted = options.format ?? (options.json === true ? 'json' : undefined);
  const format = [...planFormats, 'obsidian' as const].find((each) => each === wanted);
  if (wanted !== format) {
    throw new StemmaError('wrong-use', `--format wants ${planFormats.join(', ')} or obsidian, not "${wanted}".`);
  }
  if (format === 'obsidian' && options.output === undefined) {
    throw new StemmaError('wrong-use', '--format obsidian writes notes: name their folder with --output.');
  }
  const lines = options.known === undefined ? [] : await knownLines(options.known);
  await withEngine(options, async (engine) => {
    const plan = await engine.plan({
      of: await subjectNamed(engine, name),
      known: await knownPapers(engine, lines),
      ...(weeks === undefined ? {} : { weeks }),
      ...(hours === undefined ? {} : { hours }),
      ...(more === undefined ? {} : { more }),
    });
    if (format === 'obsidian') return writePlanNotes(plan, options.output!);
    const text =
      format === undefined
        ? printable(`${planInWords(plan)}\n`)
        : await exportPlan(plan, format, await engine.storedPapers(plannedIds(plan)), new Date());
    if (options.output === undefined) process.stdout.write(text);
    else await writeWhole(options.output, text);
  });
}

async function writePlanNotes(plan: Plan, folder: string): Promise<void> {
  const { planNotes } = await import('../../graph/export/plan-notes.ts');
  const { written, kept } = await writeNotes(folder, planNotes(plan));
  const changed = kept.length === 0 ? '' : ` Left as you changed them: ${kept.join(', ')}.`;
  process.stderr.write(printable(`Wrote ${written.length} notes to ${folder}.${changed}\n`));
}

function positive(name: string, text: string | undefined, form: RegExp): number | undefined {
  if (text === undefined) return undefined;
  if (form.test(text) && Number(text) > 0) return Number(text);
  throw new StemmaError('wrong-use', `--${name} wants a number above 0, not "${text}".`);
}

async function knownLines(path: string): Promise<string[]> {
  try {
    const text = await readFile(path, 'utf8');
    const { parseReadPapers } = await import('../../server/read-papers.ts');
    const marked = parseReadPapers(text);
    if (marked !== null) return [...marked.keys()];
    return text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.replace(/^[-*]\s+/, '').trim()]));
  } catch (cause) {
    throw new StemmaError('not-found', `--known: ${path} cannot be read.`, { cause });
  }
}

/** One paper a line, by name, title or identifier; what is none is said and passed over. */
async function knownPapers(engine: Engine, lines: readonly string[]): Promise<string[]> {
  const papers: string[] = [];
  for (const line of lines) {
    const meant = (await engine.subjects(line).catch(() => [])).find(({ kind }) => kind === 'paper');
    if (meant === undefined)
      process.stderr.write(`--known: no paper of this graph is called "${line.slice(0, 80)}".\n`);
    else papers.push(...meant.papers);
  }
  return papers;
}

export function planInWords({ goal, hours, stages, weeks, left }: Plan): string {
  const week = new Map(weeks.flatMap(({ papers }, at) => papers.map((id) => [id, at + 1] as const)));
  const lines = [`${goal.text}: about ${round(hours)} hours of reading`];
  for (const { title, papers } of stages) {
    lines.push('', title);
    for (const { paper, hours: own, why, companions } of papers) {
      const when = week.has(paper.id) ? `week ${week.get(paper.id)}, ` : '';
      lines.push(`  ${describePaper(paper)}, ${when}${round(own)} h`, `      ${why}`);
      if (paper.read?.[0] !== undefined) lines.push(`      ${paper.read[0]}`);
      for (const { text, url } of companions) lines.push(`      also: ${text} ${url}`);
    }
  }
  if (left.length > 0) lines.push('', `No time for: ${left.map(({ paper }) => describePaper(paper)).join('; ')}`);
  return lines.join('\n');
}

function round(hours: number): string {
  return String(Math.round(hours * 10) / 10);
}
