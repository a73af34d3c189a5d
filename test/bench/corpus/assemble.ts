/** Takes files from git repositories at fixed commits, without cloning the rest. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { convert } from './convert.ts';

export interface ManifestRow {
  /** Its path in the corpus. */
  readonly file: string;
  /** `owner/name` at GitHub. */
  readonly repository: string;
  readonly commit: string;
  readonly path: string;
  /** Empty for the file as it is; else see `convert`. */
  readonly conversion: string;
}

export function parseManifest(text: string): ManifestRow[] {
  return parse<ManifestRow>(text, { columns: true, delimiter: '\t', quote: false });
}

/** Keeps the files that are there already. @returns the files that could not be made */
export function assemble(
  rows: readonly ManifestRow[],
  folder: string,
  say: (message: string) => void,
  host = 'https://github.com',
): string[] {
  const isMissing = ({ file }: ManifestRow) => !existsSync(join(folder, file));
  const sourceOf = ({ repository, commit }: ManifestRow) => `${repository} at ${commit.slice(0, 7)}`;
  for (const source of new Set(rows.filter(isMissing).map(sourceOf))) {
    const wanted = rows.filter((row) => sourceOf(row) === source && isMissing(row));
    const clone = mkdtempSync(join(tmpdir(), 'stemma-corpus-'));
    say(source);
    try {
      git(clone, 'init', '--bare');
      git(clone, 'remote', 'add', 'origin', `${host}/${wanted[0]!.repository}`);
      git(clone, 'fetch', '--depth=1', '--filter=blob:none', 'origin', wanted[0]!.commit);
      for (const row of wanted) write(clone, row, join(folder, row.file));
    } catch (error) {
      say(`  failed: ${reasonOf(error)}`);
    } finally {
      rmSync(clone, { recursive: true, force: true });
    }
  }
  return rows.filter(isMissing).map(({ file }) => file);
}

/** Renames at the end, so that an interrupted run leaves no half file under its name. */
function write(clone: string, { commit, path, conversion }: ManifestRow, target: string): void {
  const content = convert(conversion, git(clone, 'cat-file', 'blob', `${commit}:${path}`));
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(`${target}.part`, content);
  renameSync(`${target}.part`, target);
}

function git(clone: string, ...args: string[]): Buffer {
  // GitHub asks for a password if a repository is gone.
  const env = { ...process.env, GIT_DIR: clone, GIT_TERMINAL_PROMPT: '0' };
  return execFileSync('git', args, { env, stdio: 'pipe', maxBuffer: 2 ** 30 });
}

function reasonOf(error: unknown): string {
  const { stderr, message } = error as Error & { stderr?: Buffer };
  return /^fatal: (.*)/m.exec(stderr?.toString() ?? '')?.[1] ?? message;
}
