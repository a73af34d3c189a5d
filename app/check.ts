/** Checks a reading list, for `stemma check` and the library. */
import { readFile } from 'node:fs/promises';
import { basename, isAbsolute, relative, resolve } from 'node:path';
import { bundledBibliographies } from '../data/index.ts';
import type { ReadingList } from '../graph/model/reading-list.ts';
import {
  checkList,
  type FindingKind,
  findingsSince,
  type IngestReport,
  ingest,
  openLocalFile,
  patchOf,
  type Stores,
  splitAccepted,
} from '../ingest/index.ts';
import type { CheckedFile } from './checked-file.ts';
import type { Online } from './online.ts';
import { packageVersion } from './package-version.ts';

export interface Checking {
  /** The id of the list, then that of a version to compare it with, which is removed afterwards. */
  readonly ids: readonly string[];
  /** The file, URL or name that the patch is for. */
  readonly name: string;
  /** The report of the ingest that has just read the list, if there was one. */
  readonly ingested?: IngestReport | undefined;
  readonly online: Online;
  readonly home: string;
  /** Default: all. */
  readonly kinds?: readonly FindingKind[] | undefined;
  readonly links: boolean;
  readonly allowPrivate?: boolean;
}

export async function checkFile(stores: Stores, checking: Checking): Promise<CheckedFile> {
  const { ids, name, ingested, online, home, kinds, links, allowPrivate = false } = checking;
  const [id = '', former] = ids;
  const unreached = ingested?.online.noNetwork === true ? { online: ingested.online } : null;
  const isOnline = unreached === null && !online.offline;
  const atHand = [await openLocalFile(bundledBibliographies(), { name: 'bundled' })];
  const asked = { ...(kinds && { kinds }), sources: isOnline ? online.open.sources : [], atHand };
  const linkOptions = { userAgent: `Stemma/${packageVersion()}`, ...(allowPrivate && { permits: () => true }) };
  const all = await checkList(stores, { ...asked, list: id, links: isOnline && links ? linkOptions : null });
  const { list } = stores.library.lists.find(id)!;
  const { open, accepted } = await splitAccepted(list, all.findings, home);
  const report = { ...all, ...unreached, findings: open, accepted };
  if (former === undefined) return { ...report, ...(await patchFor(name, report, list, ingested)), since: null };
  const before = await checkList(stores, { ...asked, list: former, links: null });
  const formerText = stores.library.lists.find(former)!.list.text;
  const { added: findings, ...since } = findingsSince(open, { ...before, text: formerText });
  await ingest(stores, { lists: [], collections: [], sources: [], removeLists: [former] });
  return { ...report, findings, ...(await patchFor(name, { findings }, list, ingested)), since };
}

/** A file that was just read is patched as it is on disk; any other list as it is stored. */
async function patchFor(
  name: string,
  { findings }: Pick<CheckedFile, 'findings'>,
  { text: stored, format, origin }: ReadingList,
  ingested: IngestReport | undefined,
): Promise<Pick<CheckedFile, 'path' | 'patch'>> {
  if (format === 'pdfs') return { path: name, patch: '' };
  const edits = findings.flatMap((finding) => finding.edits);
  if (ingested === undefined || !isAbsolute(origin))
    return { path: name, patch: patchOf(stored, basename(name), edits) };
  const inFolder = relative(process.cwd(), resolve(name)).replaceAll('\\', '/');
  const path = inFolder.startsWith('..') ? basename(name) : inFolder;
  const bytes = await readFile(origin);
  const text = bytes.toString('utf8');
  // A patch is UTF-8, and would not fit a file in another encoding.
  const isFitting = Buffer.from(text, 'utf8').equals(bytes);
  return { path, patch: isFitting ? patchOf(text, path, edits) : '' };
}
