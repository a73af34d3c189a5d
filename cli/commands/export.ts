/** `stemma export`: papers for reference managers, spreadsheets and graph tools, on standard output or into a file. */

import type { Overrides } from '../../app/session.ts';
import type { Selection } from '../../graph/export/export-selection.ts';
import { isStemmaError, StemmaError } from '../../graph/index.ts';
import { writeWhole } from '../../ingest/index.ts';
import { withEngine } from '../run/asking.ts';

export interface ExportCommandOptions extends Overrides {
  readonly ids?: readonly string[];
  readonly ask?: readonly string[];
  readonly list?: string;
  readonly all?: boolean;
  readonly format: string;
  readonly output?: string;
}

export async function exportCommand(options: ExportCommandOptions): Promise<void> {
  const { exportSelection } = await import('../../graph/export/export-selection.ts');
  const { parseExportFormat } = await import('../../graph/export/export-formats.ts');
  const { exportPage } = await import('../run/export-page.ts');
  const format = options.format === 'html' ? null : wordOf(() => parseExportFormat(options.format));
  const selection = selectionOf(options);
  const text = await withEngine(options, (engine) =>
    format === null ? exportPage(engine, selection, new Date()) : exportSelection(engine, selection, format),
  );
  if (options.output === undefined) process.stdout.write(text);
  else await writeWhole(options.output, text);
}

/** An unknown format is wrong use of the command. */
function wordOf<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!isStemmaError(error)) throw error;
    throw new StemmaError('wrong-use', error.message, error.hint === null ? {} : { hint: error.hint });
  }
}

/** Refuses several choices: all but one would be ignored. */
function selectionOf({ ids, ask, list, all }: ExportCommandOptions): Selection {
  const chosen: readonly (readonly [string, Selection])[] = [
    ...(ids === undefined ? [] : [['--ids', { papers: ids }] as const]),
    ...(ask === undefined ? [] : [['--ask', { question: ask.join(' '), thisYear: new Date().getFullYear() }] as const]),
    ...(list === undefined ? [] : [['--list', { list }] as const]),
    ...(all === true ? [['--all', { all }] as const] : []),
  ];
  const [first, ...others] = chosen;
  if (first === undefined) {
    throw new StemmaError('wrong-use', 'stemma export needs papers.', {
      hint: 'For example: stemma export --ids Raft, or --ask "what builds on Paxos", or --list distributed-systems, or --all.',
    });
  }
  if (others.length > 0) {
    throw new StemmaError('wrong-use', `${chosen.map(([option]) => option).join(' and ')} cannot be combined.`, {
      hint: 'Choose one of --ids, --ask, --list and --all.',
    });
  }
  return first[1];
}
