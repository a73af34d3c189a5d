/** `stemma check`: what is wrong with a reading list, for people, for CI, and as a patch. */
import { checkFile } from '../../app/check.ts';
import { type CheckedFile, coverageOf } from '../../app/checked-file.ts';
import { describeOnline, type OnlineOptions, withOnline } from '../../app/online.ts';
import { printable } from '../../app/printable.ts';
import { configure, type Overrides, withStores } from '../../app/session.ts';
import { StemmaError } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { acceptFindings, type FindingKind, findingKinds } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { withProgress } from '../run/ingesting.ts';
import { print, tell, writeOutput } from '../run/output.ts';
import { checkAsMarkdown } from '../text/check-markdown.ts';
import { checkAsSarif } from '../text/check-sarif.ts';
import { checkInWords, uncheckedInWords } from '../text/check-text.ts';

export interface CheckCommandOptions extends Overrides, Pick<OnlineOptions, 'offline' | 'refresh' | 'sources'> {
  readonly only?: readonly string[];
  readonly since?: string;
  readonly links: boolean;
  readonly allowPrivate?: boolean;
  readonly patch?: boolean;
  readonly accept?: boolean;
  readonly keep?: boolean;
  readonly format: string;
  readonly output?: string;
}

const writers: Readonly<Record<string, (file: CheckedFile) => string>> = {
  text: (file) => printable(checkInWords(file)),
  json: (file) => `${JSON.stringify(file, null, 2)}\n`,
  sarif: (file) => `${JSON.stringify(checkAsSarif(file), null, 2)}\n`,
  md: checkAsMarkdown,
};

export async function checkCommand(name: string, options: CheckCommandOptions): Promise<void> {
  const kinds = chosenKinds(options.only);
  const write = writers[options.format];
  if (write === undefined) {
    throw new StemmaError('wrong-use', `--format ${options.format}: expected ${Object.keys(writers).join(', ')}.`);
  }
  const config = configure(options);
  await withOnline(config, options, async (online) => {
    const how = { ...options, online, home: config.home, kinds };
    const { list, file } = await withStores(config, { create: true }, (stores) =>
      withProgress(false, (hooks) => checkFile(stores, name, { ...how, ...hooks })),
    );
    if (options.accept === true) {
      const today = new Date().toISOString().slice(0, 10);
      const path = await acceptFindings(list, file.findings, { home: config.home, today });
      return print(`${counted(file.findings.length, 'finding')} accepted in ${path}.`);
    }
    tell(...describeOnline(file.online, online), ...uncheckedInWords(file));
    if (options.patch === true) tell(checkInWords(file).trimEnd());
    await writeOutput(options.patch === true ? file.patch : write(file), options.output);
    process.exitCode = exitCodeOf(file);
  });
}

function exitCodeOf(file: CheckedFile): number {
  if (file.findings.length > 0) return exitCodes.failed;
  return coverageOf(file) === 'all' ? exitCodes.done : exitCodes.partsMissing;
}

function chosenKinds(only: readonly string[] | undefined): readonly FindingKind[] | undefined {
  return only?.map((word) => {
    const kind = findingKinds.find((known) => known === word);
    if (kind !== undefined) return kind;
    throw new StemmaError('wrong-use', `--only ${word}: expected ${findingKinds.join(', ')}.`);
  });
}
