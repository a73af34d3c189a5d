/** Scratch files that killed runs left in a home or in the folder of a workspace. */
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isRunning } from '../../../graph/files/is-running.ts';
import { someOf } from '../../../graph/model/phrasing.ts';
import type { Finding } from './finding.ts';

/** Drafts of files, copies that were being saved or restored, and workspaces that were being removed. */
const scratch =
  /\.(?:tmp|part)(?:-journal)?$|\.restoring-\d+(?:-wal|-shm|-journal)?$|^\.backup-\d+$|^\.removed-.+-\d+$/;
const withProcess = /(?:\.restoring-|^\.backup-)(\d+)|\.db\.(\d+)\.part/;
/** A file whose name has no process id may still be written until it is this old. */
const abandonedMs = 3_600_000;

export async function checkLeftovers(home: string, mend: boolean): Promise<Finding[]> {
  const files = [...new Set(await leftoversIn(home, join(home, 'workspaces')))].sort();
  if (files.length === 0) return [];
  if (mend) for (const file of files) await rm(file, { recursive: true, force: true });
  return [
    {
      state: mend ? 'mended' : 'note',
      found: `Interrupted runs left ${files.length === 1 ? 'a file' : `${files.length} files`} that nothing reads: ${someOf(files)}.`,
      advice: mend ? null : 'stemma doctor --mend removes them.',
    },
  ];
}

/** @param workspaces the folders in it are checked by themselves */
async function leftoversIn(folder: string, workspaces: string): Promise<string[]> {
  const found: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
    const path = join(folder, entry.name);
    const isScratch = scratch.test(entry.name) && (entry.isFile() || /^\.(?:backup|removed)-/.test(entry.name));
    if (isScratch && (await isAbandoned(path))) found.push(path, ...(await unfinishedBackup(path)));
    else if (!isScratch && entry.isDirectory() && folder !== workspaces)
      found.push(...(await leftoversIn(path, workspaces)));
  }
  return found;
}

async function isAbandoned(path: string): Promise<boolean> {
  const name = basename(path);
  if (name.startsWith('.removed-')) return true;
  const [, first, second] = withProcess.exec(name) ?? [];
  const pid = Number(first ?? second);
  // In containers every run may have the same id.
  if (pid > 0 && (pid === process.pid || !isRunning(pid))) return true;
  const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: Date.now() }));
  return Date.now() - mtimeMs > abandonedMs;
}

/** A backup is written beside its target, which its scratch folder names. */
async function unfinishedBackup(folder: string): Promise<string[]> {
  const [, pid] = /^\.backup-(\d+)$/.exec(basename(folder)) ?? [];
  const target = pid === undefined ? '' : await readFile(join(folder, 'target'), 'utf8').catch(() => '');
  const parts = target === '' ? [] : ['', '-journal'].map((ending) => `${target}.${pid}.part${ending}`);
  return parts.filter((path) => existsSync(path));
}
