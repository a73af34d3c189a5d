/** `stemma export`: papers for reference managers, spreadsheets and graph tools, on standard output or into a file. */

import { setFlagsFromString } from 'node:v8';
import { configure, type Overrides } from '../../app/session.ts';
import { bibtexWarnings, transliterated } from '../../graph/export/bibtex-report.ts';
import { parseExportFormat } from '../../graph/export/export-formats.ts';
import { exportPapers } from '../../graph/export/export-papers.ts';
import { exportSelection, type Selection, selectedEntries } from '../../graph/export/export-selection.ts';
import { formatAskedFor, isStemmaError, StemmaError } from '../../graph/index.ts';
import { appendBibtex } from '../run/append-bibtex.ts';
import { withEngine } from '../run/asking.ts';
import { tell, writeOutput } from '../run/output.ts';
import { shellWord } from '../text/completeness-note.ts';

export interface ExportCommandOptions extends Overrides {
  readonly ids?: readonly string[];
  readonly ask?: readonly string[];
  readonly list?: string;
  readonly all?: boolean;
  readonly format: string;
  readonly output?: string;
  readonly append?: string;
  readonly transliterate?: boolean;
  readonly send?: string;
  readonly notIn?: string;
}

export async function exportCommand(options: ExportCommandOptions): Promise<void> {
  // A format that the question names ("… as RIS") replaces the default one.
  const asked = options.format === 'bibtex' ? formatAskedFor(options.ask?.join(' ') ?? '') : undefined;
  const format = options.format === 'html' ? null : wordOf(() => parseExportFormat(asked ?? options.format));
  const selection = { ...selectionOf(options), notIn: options.notIn };
  const isBibtex = format === 'bibtex' || format === 'biblatex';
  const { append, output, transliterate = false } = options;
  if (!isBibtex && (append !== undefined || transliterate))
    throw new StemmaError('wrong-use', '--append and --transliterate need the format bibtex or biblatex.');
  if (append !== undefined && output !== undefined)
    throw new StemmaError('wrong-use', '--append and --output cannot be combined.');
  if (options.send !== undefined && (options.send !== 'zotero' || (append ?? output) !== undefined))
    throw new StemmaError('wrong-use', '--send takes the word zotero, and goes without --output and --append.');
  // A bibliography is parsed again for its export, and V8 would keep four times the live data in garbage.
  setFlagsFromString('--heap-growing-percent=60');
  const messages: string[] = [];
  const warn = (message: string) => messages.push(message);
  const checked = (bibtex: string) => {
    const text = transliterate ? transliterated(bibtex) : bibtex;
    messages.push(...bibtexWarnings(text));
    if (/^% Missing: .*\btitle/m.test(text)) messages.push(`To fetch the titles: ${fetchCommand(options)}`);
    return text;
  };
  await withEngine(options, async (engine) => {
    if (options.send !== undefined) {
      const papers = (await selectedEntries(engine, selection, { warn })).map(({ paper }) => paper);
      return (await import('../run/send-zotero.ts')).sendToZotero(configure(options), papers);
    }
    if (format === null) {
      const { exportPage } = await import('../run/export-page.ts');
      return writeOutput(await exportPage(engine, selection, new Date(), warn), output);
    }
    if (append === undefined) {
      const text = await exportSelection(engine, selection, format, undefined, warn);
      return writeOutput(isBibtex ? checked(text) : text, output);
    }
    const papers = (await selectedEntries(engine, selection, { warn })).map(({ paper }) => paper);
    messages.unshift(...(await appendBibtex(engine, append, papers, (added) => checked(exportPapers(added, format)))));
  });
  for (const message of messages) tell(message);
}

function fetchCommand({ ids, ask }: ExportCommandOptions): string {
  const words = ids ? ['--ids', ...ids] : ask ? ['--ask', ask.join(' ')] : [];
  return ['stemma fetch-titles', ...words.map(shellWord)].join(' ');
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
