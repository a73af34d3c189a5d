/** `stemma resolve`: one line in, one line out, with the paper that it means and the evidence. Nothing is stored. */

import { sourceName, standardInputList } from '../../app/ingest-plan.ts';
import { describeOnline, type OnlineOptions, openOnline } from '../../app/online.ts';
import { printable } from '../../app/printable.ts';
import { configure, hasLibrary, libraryIfThere, type Overrides } from '../../app/session.ts';
import { bundledBibliographies } from '../../data/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import {
  openBibliography,
  openLocalFile,
  type ResolvedLine,
  readListFile,
  resolveLines,
  withPdfsRead,
} from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { showProgress } from '../text/progress.ts';
import { describeRule } from '../text/report.ts';

export interface ResolveCommandOptions extends Overrides, Pick<OnlineOptions, 'offline' | 'refresh' | 'sources'> {
  readonly bibliography?: readonly string[];
  readonly json?: boolean;
}

export async function resolveCommand(file: string, options: ResolveCommandOptions): Promise<void> {
  const config = configure(options);
  const list = await withPdfsRead(file === '-' ? await standardInputList() : await readListFile(file));
  const files = await Promise.all(
    (options.bibliography ?? []).map((path, at) => openLocalFile(path, { name: sourceName(path, at + 1) })),
  );
  const bundled = await openBibliography(bundledBibliographies(), { name: 'bundled' });
  const online = openOnline(config, options);
  // Lines can be resolved without a graph, so a server that refuses is no failure.
  await hasLibrary(config).catch(() => false);
  const library = libraryIfThere(config);
  const progress = process.stderr.isTTY ? await showProgress('auto') : null;
  try {
    const sources = [bundled, ...files, ...online.open.sources];
    const { text, name, format } = list;
    const request = { text, name, library, sources, ...(format && { format }) };
    const { lines, online: parts } = await resolveLines(request, progress?.onEvent);
    progress?.stop();
    const write =
      options.json === true
        ? (line: ResolvedLine) => JSON.stringify(line)
        : (line: ResolvedLine) => describeLine(line, online.offline);
    for (const line of lines) process.stdout.write(`${printable(write(line))}\n`);
    process.stderr.write(`${[summary(lines), ...describeOnline(parts, online)].join('\n')}\n`);
    if (parts.missing.length > 0) process.exitCode = exitCodes.partsMissing;
  } finally {
    progress?.stop();
    await online.open.close();
    library?.close();
  }
}

/** Fields with tabs between: line, status, id, paper, why; nothing stands where there is nothing. */
function describeLine(
  { line, text, status, confidence, paper, foundIn, evidence }: ResolvedLine,
  isOffline: boolean,
): string {
  if (paper === null) {
    const near = evidence.candidates.slice(0, 3).map(({ id, title, score }) => `${id} "${title}" ${score.toFixed(2)}`);
    const asked = [...new Set(evidence.tries?.flatMap(({ source }) => source ?? []))];
    const why = [
      describeRule(evidence.rule),
      ...(near.length === 0 ? [] : [`near: ${near.join('; ')}`]),
      ...(asked.length === 0 ? [] : [`${isOffline ? 'offline, so not asked' : 'asked'}: ${asked.join(', ')}`]),
    ].join('; ');
    return [line, status, '-', text, why].join('\t');
  }
  const who = [paper.authors[0]?.name.split(/\s+/).at(-1), paper.year].filter((part) => part).join(' ');
  const sure = confidence === null ? '' : `, ${confidence.toFixed(2)}`;
  const name = who === '' ? paper.title : `${paper.title} (${who})`;
  return [line, status, paper.id, name, `rule ${evidence.rule}${sure}, ${foundIn}`].join('\t');
}

function summary(lines: readonly ResolvedLine[]): string {
  const count = (status: ResolvedLine['status']) => lines.filter((line) => line.status === status).length;
  const open = [`${count('ambiguous')} ambiguous`, `${count('unresolved')} unresolved`].join(', ');
  return `${printNumber(count('matched'))} of ${counted(lines.length, 'line')} found; ${open}.`;
}
