/** `stemma plan`: what to read to understand a paper or topic, in stages and weeks, and why. */

import { readFile } from 'node:fs/promises';
import { printable } from '../../app/printable.ts';
import { questionContext } from '../../graph/catalog/definition.ts';
import { questions } from '../../graph/catalog/questions.ts';
import { entriesOf } from '../../graph/export/entries.ts';
import { type Engine, type Plan, StemmaError } from '../../graph/index.ts';
import { missingTitlesNote } from '../../graph/model/coverage.ts';
import { withEngine } from '../run/asking.ts';
import { tell, writeOutput } from '../run/output.ts';
import { writeNotes } from '../run/write-notes.ts';
import { planInWords } from '../text/answers/plan.ts';
import { checkedInput, type GivenOptions, reportMeanings } from './question.ts';

export interface PlanCommandOptions extends GivenOptions {
  readonly known?: string;
  readonly format?: string;
  readonly output?: string;
}

export async function planCommand(options: PlanCommandOptions): Promise<void> {
  const input = checkedInput('plan', { ...options, known: undefined });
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
    const known = await knownPapers(engine, lines);
    const plan = await questions.plan.handle({ ...input, known }, questionContext(engine, undefined, reportMeanings));
    if (format === 'obsidian') return writePlanNotes(plan, options.output!);
    const text =
      format === undefined
        ? printable(`${planInWords(plan)}\n`)
        : await exportPlan(plan, format, await entriesOf(engine, plannedIds(plan)), new Date());
    await writeOutput(text, options.output);
    const note = format === 'json' ? null : missingTitlesNote(plan.stages);
    if (note !== null) tell('', note);
  });
}

async function writePlanNotes(plan: Plan, folder: string): Promise<void> {
  const { planNotes } = await import('../../graph/export/plan-notes.ts');
  const { written, kept } = await writeNotes(folder, planNotes(plan));
  const changed = kept.length === 0 ? '' : ` Left as you changed them: ${kept.join(', ')}.`;
  tell(`Wrote ${written.length} notes to ${folder}.${changed}`);
}

async function knownLines(path: string): Promise<string[]> {
  try {
    const { decodeBytes } = await import('../../ingest/index.ts');
    const text = decodeBytes(await readFile(path));
    const { parseReadPapers } = await import('../../server/read-papers.ts');
    const marked = parseReadPapers(text);
    if (marked !== null) return [...marked.keys()];
    return text.split(/[\r\n]/).flatMap((line) => (line.trim() === '' ? [] : [line.replace(/^[-*]\s+/, '').trim()]));
  } catch (cause) {
    throw new StemmaError('not-found', `--known: ${path} cannot be read.`, { cause });
  }
}

/** One paper a line, by name, title or identifier; what is none is said and passed over. */
async function knownPapers(engine: Engine, lines: readonly string[]): Promise<string[]> {
  const papers: string[] = [];
  for (const line of lines) {
    const meant = (await engine.subjects(line).catch(() => [])).find(({ kind }) => kind === 'paper');
    if (meant === undefined) tell(`--known: no paper of this graph is called "${line.slice(0, 80)}".`);
    else papers.push(...meant.papers);
  }
  return papers;
}
