/** Loads the SQLite driver on first use, so that a missing native binary is an error that says what to install. */
import { createRequire } from 'node:module';
import type Database from 'libsql';
import { StemmaError } from '../model/errors.ts';

let driver: typeof Database | undefined;

/** @throws StemmaError `not-supported` */
export function sqliteDriver(): typeof Database {
  try {
    driver ??= createRequire(import.meta.url)('libsql') as typeof Database;
    return driver;
  } catch (cause) {
    throw driverProblem(cause as NodeJS.ErrnoException, process);
  }
}

export function driverProblem(
  cause: NodeJS.ErrnoException,
  { platform, arch }: Pick<NodeJS.Process, 'platform' | 'arch'>,
): StemmaError {
  const reason = cause.message.split('\n')[0]!.replace(/\.?\s*$/, '');
  const reinstall =
    'Install Stemma again on this machine, with optional dependencies: "npm ci --include=optional" in a checkout.';
  const runtime = `Install the Microsoft Visual C++ Redistributable (https://aka.ms/vs/17/release/vc_redist.${arch}.exe).`;
  const hint =
    platform === 'win32' && cause.code === 'ERR_DLOPEN_FAILED'
      ? `${runtime} If that does not help: ${reinstall}`
      : `${reinstall} If libsql has no binary for ${platform} on ${arch}, use the Docker image.`;
  return new StemmaError('not-supported', `The SQLite driver libsql cannot be loaded: ${reason}.`, { hint, cause });
}
