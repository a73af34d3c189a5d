/** `stemma import`: a ready citation graph, or a slice of the OpenAlex snapshot, into the store. */
import { basename, extname } from 'node:path';
import { configure, type Overrides, withStores } from '../../app/session.ts';
import { fold, StemmaError } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import {
  type ImportProgress,
  type ImportReport,
  importGraph,
  importSnapshot,
  type Stores,
} from '../../ingest/index.ts';
import { printResult, tell } from '../run/output.ts';

export interface ImportCommandOptions extends Overrides {
  readonly name?: string;
  readonly reversed?: boolean;
  readonly json?: boolean;
  readonly openalex?: boolean;
  readonly topic?: readonly string[];
  readonly venue?: readonly string[];
  readonly from?: string;
  readonly to?: string;
  readonly like?: string;
  readonly steps?: string;
}

const maxWarnings = 20;

export async function importCommand(files: readonly string[], options: ImportCommandOptions): Promise<void> {
  const [first] = files;
  const name =
    options.openalex === true
      ? 'openalex'
      : (options.name ?? fold(basename(first!, extname(first!))).replaceAll(' ', '-'));
  const report = await withStores(configure(options), { create: true }, (stores) =>
    importWith(stores, files, name, options),
  );
  if (process.stderr.isTTY) tell('');
  const { papers, stubs, citations, loops, repeats, repeatedPapers, outside, untitled = 0 } = report;
  const size = `${counted(papers, 'paper')} (${printNumber(stubs)} only named by citations), ${counted(citations, 'citation')}`;
  const again =
    repeatedPapers === 0
      ? ''
      : ` ${counted(repeatedPapers, 'row')} repeated a paper; the ${options.openalex === true ? 'newest' : 'first'} one counts.`;
  const left = outside === undefined ? '' : ` ${counted(outside, 'citation')} lead to works that are not wanted.`;
  const unnamed = untitled === 0 ? '' : ` Left out ${counted(untitled, 'work')} without a title.`;
  const setAside = `${counted(loops, 'loop')} and ${counted(repeats, 'repeat')} set aside`;
  printResult(options, report, `${name}: ${size}; ${setAside}.${again}${left}${unnamed}`);
}

function importWith(
  stores: Stores,
  files: readonly string[],
  name: string,
  { openalex, reversed, topic, venue, from, to, like, steps }: ImportCommandOptions,
): Promise<ImportReport> {
  const progress = process.stderr.isTTY ? { onProgress: showProgress } : {};
  const slice = {
    ...(topic === undefined ? {} : { topics: topic }),
    ...(venue === undefined ? {} : { venues: venue }),
    ...(from === undefined ? {} : { from: whole('--from', from) }),
    ...(to === undefined ? {} : { to: whole('--to', to) }),
    ...(like === undefined ? {} : { like }),
    ...(steps === undefined ? {} : { steps: whole('--steps', steps) }),
  };
  if (openalex === true) return importSnapshot(stores, files, slice, progress);
  if (Object.keys(slice).length > 0) {
    throw new StemmaError(
      'wrong-use',
      '--topic, --venue, --from, --to, --like and --steps choose works of --openalex.',
    );
  }
  let warnings = 0;
  const onWarning = (warning: string) => {
    if (++warnings <= maxWarnings) tell(warning);
    if (warnings === maxWarnings + 1) tell('Further warnings are not shown.');
  };
  return importGraph(stores, files, { name, onWarning, reversed: reversed === true, ...progress });
}

function whole(option: string, text: string): number {
  if (/^\d{1,4}$/.test(text)) return Number(text);
  throw new StemmaError('wrong-use', `${option} must be a whole number, not "${text}".`);
}

function showProgress(progress: ImportProgress): void {
  const line =
    progress.step === 'store'
      ? `Storing: ${counted(progress.papers, 'paper')}, ${counted(progress.citations, 'citation')}`
      : `${progress.step === 'read' ? 'Reading' : 'Following citations'}: file ${progress.file} of ${progress.files}`;
  process.stderr.write(`\r${line.padEnd(60)}`);
}
