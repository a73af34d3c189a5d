/** Checks a reading list, for `stemma check`, assistants and the library. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, isAbsolute, relative, resolve } from 'node:path';
import { bundledBibliographies } from '../data/index.ts';
import type { ReadingList } from '../graph/model/reading-list.ts';
import {
  checkGiven,
  checkList,
  type FindingKind,
  findingsSince,
  followIfThere,
  type IngestOptions,
  openLocalFile,
  patchOf,
  type Stores,
  splitAccepted,
} from '../ingest/index.ts';
import { type CheckedFile, coverageOf } from './checked-file.ts';
import { executePlan, listsPlan, withProgressOf } from './ingest-plan.ts';
import { describeOnline, type Online } from './online.ts';
import { packageVersion } from './package-version.ts';
import type { CheckResult, TextInput } from './stemma.ts';

export interface Checking extends Required<IngestOptions> {
  readonly online: Online;
  readonly home: string;
  /** Default: all. */
  readonly kinds?: readonly FindingKind[] | undefined;
  readonly links: boolean;
  readonly allowPrivate?: boolean | undefined;
  /** An earlier version of the list, whose findings are left out. */
  readonly since?: string | undefined;
  /** Also ingests the list. */
  readonly keep?: boolean | undefined;
}

/** @param input a file, URL or text, or the id of a stored list */
export async function checkFile(
  stores: Stores,
  input: string | TextInput,
  checking: Checking,
): Promise<{ readonly list: ReadingList; readonly file: CheckedFile }> {
  const { online, home, kinds, links, allowPrivate = false, since } = checking;
  const name = typeof input === 'string' ? input : input.name;
  const isStored = typeof input === 'string' && !existsSync(input) && since === undefined;
  const stored = isStored ? stores.library.lists.find(input)?.list : undefined;
  const linkOptions = { userAgent: `Stemma/${packageVersion()}`, ...(allowPrivate && { permits: () => true }) };
  const how = {
    ...(kinds && { kinds }),
    sources: online.offline ? [] : online.open.sources,
    atHand: [await openLocalFile(bundledBibliographies(), { name: 'bundled' })],
    links: links && !online.offline ? linkOptions : null,
  };
  await followIfThere(stores);
  const [checked, former] = stored
    ? [{ list: stored, report: await checkList(stores, { ...how, list: stored.id }) }]
    : await checkInput(stores, input, how, checking);
  const { list, report } = checked!;
  const { open, accepted } = await splitAccepted(list, report.findings, home);
  const before = since === undefined ? undefined : (former ?? checked!);
  const compared = before && findingsSince(open, { findings: before.report.findings, text: before.list.text });
  const findings = compared?.added ?? open;
  const patch = await patchFor(name, findings, list, stored === undefined);
  const left = compared === undefined ? null : { stayed: compared.stayed, gone: compared.gone };
  return { list, file: { ...report, findings, accepted, ...patch, since: left } };
}

/** Reads and checks a list that is not stored, and then its earlier version if one is given. */
async function checkInput(
  stores: Stores,
  input: string | TextInput,
  how: Parameters<typeof checkGiven>[2],
  checking: Checking,
) {
  const { online, home, kinds, allowPrivate, since, keep } = checking;
  const reading = { online, allowPrivate, asManuscript: true };
  const plan = await listsPlan(since === undefined ? [input] : [input, since], reading);
  const request = { ...(await plan.request()), home };
  if (keep === true) {
    const own = {
      inputs: plan.inputs.slice(0, 1),
      request: async () => ({ ...request, lists: request.lists.slice(0, 1) }),
    };
    await executePlan(stores, { ...plan, ...own }, { ...checking, always: true });
  }
  // Only `missing` needs the references of the listed papers, and nothing needs their citing papers.
  const depth = kinds?.includes('missing') === false ? 0 : 1;
  const hooks = { signal: checking.signal, onEvent: withProgressOf(plan, request, checking.onEvent) };
  return checkGiven(stores, { ...request, depth, citations: 0 }, how, hooks);
}

/** Returns the result in the form that the library and the MCP tool give. */
export function toCheckResult(file: CheckedFile, online: Online): CheckResult {
  const notes = [
    ...(online.offline
      ? ['Offline: no source was asked and no link was requested.']
      : describeOnline(file.online, online)),
    ...file.unchecked.map(({ url, why }) => `${url} was not checked: ${why}.`),
  ];
  const { list, findings, summary, uncheckedEntries, accepted, patch } = file;
  return { list, findings, summary, uncheckedEntries, accepted, patch, complete: coverageOf(file) === 'all', notes };
}

/** A file that was just read is patched as it is on disk; any other list as it is stored. */
async function patchFor(
  name: string,
  findings: CheckedFile['findings'],
  { text: stored, format, origin }: ReadingList,
  isRead: boolean,
): Promise<Pick<CheckedFile, 'path' | 'patch'>> {
  if (format === 'pdfs') return { path: name, patch: '' };
  const edits = findings.flatMap((finding) => finding.edits);
  if (!isRead || !isAbsolute(origin)) return { path: name, patch: patchOf(stored, basename(name), edits) };
  const inFolder = relative(process.cwd(), resolve(name)).replaceAll('\\', '/');
  const path = inFolder.startsWith('..') ? basename(name) : inFolder;
  const bytes = await readFile(origin);
  const text = bytes.toString('utf8');
  // A patch is UTF-8, and would not fit a file in another encoding.
  const isFitting = Buffer.from(text, 'utf8').equals(bytes);
  return { path, patch: isFitting ? patchOf(text, path, edits) : '' };
}
