/** `stemma check`: what is wrong with a reading list, for people, for CI, and as a patch. */
import { readFile } from 'node:fs/promises';
import { basename, relative, resolve } from 'node:path';
import { listsPlan } from '../../app/ingest-plan.ts';
import { describeOnline, type Online, type OnlineOptions, openOnline } from '../../app/online.ts';
import { packageVersion } from '../../app/package-version.ts';
import { printable } from '../../app/printable.ts';
import { closeStores, configure, type Overrides, openStores } from '../../app/session.ts';
import { bundledBibliographies } from '../../data/index.ts';
import { StemmaError } from '../../graph/index.ts';
import type { ReadingList } from '../../graph/model/reading-list.ts';
import {
  acceptFindings,
  type CheckReport,
  checkList,
  type FindingKind,
  findingKinds,
  findingsSince,
  ingest,
  type MetadataSource,
  openLocalFile,
  patchOf,
  type Stores,
  splitAccepted,
} from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { runPlan } from '../run/ingesting.ts';
import { checkAsMarkdown } from '../text/check-markdown.ts';
import { checkAsSarif } from '../text/check-sarif.ts';
import { checkInWords, uncheckedInWords } from '../text/check-text.ts';
import { type CheckedFile, coverageOf } from '../text/checked-file.ts';
import { counted } from '../text/report.ts';

export interface CheckCommandOptions extends Overrides, Pick<OnlineOptions, 'offline' | 'refresh' | 'sources'> {
  readonly only?: readonly string[];
  readonly since?: string;
  readonly links: boolean;
  readonly allowPrivate?: boolean;
  readonly patch?: boolean;
  readonly accept?: boolean;
  readonly format: string;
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
  const online = openOnline(config, options);
  const { since, allowPrivate = false } = options;
  const names = since === undefined ? [name] : [name, since];
  const plan = await listsPlan(names, { bibliographies: [], names: true, online, allowPrivate, asManuscript: true });
  const stores = await openStores(config, { create: true });
  try {
    const report = (await runPlan(stores, plan, { json: false, always: true, home: config.home }))!;
    const ids = report.lists.map(({ id }) => id);
    const atHand = [await openLocalFile(bundledBibliographies(), { name: 'bundled' })];
    const checked = await checkFile(stores, name, ids, {
      atHand,
      kinds,
      online: report.online.noNetwork ? null : online,
      options,
      home: config.home,
    });
    const file = report.online.noNetwork ? { ...checked, online: report.online } : checked;
    if (options.accept === true) {
      const today = new Date().toISOString().slice(0, 10);
      const path = await acceptFindings(stores.library.lists.find(ids[0]!)!.list, file.findings, {
        home: config.home,
        today,
      });
      process.stdout.write(printable(`${counted(file.findings.length, 'finding')} accepted in ${path}.\n`));
      return;
    }
    const told = [...describeOnline(file.online, online), ...uncheckedInWords(file)];
    process.stderr.write(printable(told.map((line) => `${line}\n`).join('')));
    if (options.patch === true) process.stderr.write(printable(checkInWords(file)));
    process.stdout.write(options.patch === true ? file.patch : write(file));
    process.exitCode = exitCodeOf(file);
  } finally {
    await online.open.close();
    await closeStores(stores);
  }
}

interface Checking {
  readonly kinds: readonly FindingKind[] | null;
  readonly atHand: readonly MetadataSource[];
  /** null without a network. */
  readonly online: Online | null;
  readonly options: CheckCommandOptions;
  readonly home: string;
}

/** @param ids of the list, and of the version to compare it with */
async function checkFile(
  stores: Stores,
  name: string,
  [id = '', former]: readonly string[],
  { kinds, atHand, online, options, home }: Checking,
): Promise<CheckedFile> {
  const isOnline = online !== null && !online.offline;
  const asked = { ...(kinds === null ? {} : { kinds }), sources: isOnline ? online.open.sources : [], atHand };
  const all = await checkList(stores, {
    ...asked,
    list: id,
    links: isOnline && options.links ? linkOptions(options) : null,
  });
  const { list } = stores.library.lists.find(id)!;
  const { open, accepted } = await splitAccepted(list, all.findings, home);
  const report = { ...all, findings: open, accepted };
  if (former === undefined) return { ...(await withPatch(name, report, list)), since: null };
  const before = await checkList(stores, { ...asked, list: former, links: null });
  const formerText = stores.library.lists.find(former)!.list.text;
  const { added, ...since } = findingsSince(report.findings, { ...before, text: formerText });
  // It was only needed to compare.
  await ingest(stores, { lists: [], collections: [], sources: [], removeLists: [former] });
  return { ...(await withPatch(name, { ...report, findings: added }, list)), since };
}

type OpenReport = CheckReport & Pick<CheckedFile, 'accepted'>;

/** A list that is no file is patched as it was read. */
async function withPatch(
  name: string,
  report: OpenReport,
  { text: read, format }: ReadingList,
): Promise<Omit<CheckedFile, 'since'>> {
  if (format === 'pdfs') return { ...report, path: name, patch: '' };
  const edits = report.findings.flatMap((finding) => finding.edits);
  if (/^https?:\/\//i.test(name) || name === '-') {
    return { ...report, path: name, patch: patchOf(read, basename(name), edits) };
  }
  const inFolder = relative(process.cwd(), resolve(name)).replaceAll('\\', '/');
  const path = inFolder.startsWith('..') ? basename(name) : inFolder;
  const bytes = await readFile(name);
  const text = bytes.toString('utf8');
  // A patch is UTF-8, and would not fit a file in another encoding.
  const isFitting = Buffer.from(text, 'utf8').equals(bytes);
  return { ...report, path, patch: isFitting ? patchOf(text, path, edits) : '' };
}

function exitCodeOf(file: CheckedFile): number {
  if (file.findings.length > 0) return exitCodes.failed;
  return coverageOf(file) === 'all' ? exitCodes.done : exitCodes.partsMissing;
}

function linkOptions({ allowPrivate }: CheckCommandOptions) {
  return { userAgent: `Stemma/${packageVersion()}`, ...(allowPrivate === true ? { permits: () => true } : {}) };
}

function chosenKinds(only: readonly string[] | undefined): readonly FindingKind[] | null {
  if (only === undefined) return null;
  return only.map((word) => {
    const kind = findingKinds.find((known) => known === word);
    if (kind !== undefined) return kind;
    throw new StemmaError('wrong-use', `--only ${word}: expected ${findingKinds.join(', ')}.`);
  });
}
