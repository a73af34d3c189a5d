#!/usr/bin/env node
/** The entry of the `stemma` command: checks the Node version, runs the program, turns failures into one clear message. */
import type { Command } from 'commander';
import { expandHome } from '../app/home-path.ts';
import { packageVersion } from '../app/package-version.ts';
import { printable } from '../app/printable.ts';
import { exitCodes } from './run/exit-codes.ts';

async function main(): Promise<void> {
  checkNode();
  const { createProgram } = await import('./program/program.ts');
  const program = createProgram(packageVersion());
  throwInsteadOfExit(program);
  await program.parseAsync(process.argv.map(expandHome));
}

/** Also on subcommands: commander would exit with its own exit codes. */
function throwInsteadOfExit(command: Command): void {
  command.exitOverride();
  for (const inner of command.commands) throwInsteadOfExit(inner);
}

/** These are the versions that can `require` an ES module. */
function checkNode(): void {
  if (process.features.require_module) return;
  fail(`Stemma needs Node 20.19, or 22.12 or later; this is ${process.versions.node}.`, null, exitCodes.failed);
}

function fail(message: string, hint: string | null, exitCode: number): never {
  process.stderr.write(printable(`stemma: ${message}\n${hint === null ? '' : `  ${hint}\n`}`));
  process.exit(exitCode);
}

async function report(error: unknown): Promise<never> {
  if (error instanceof Error && error.name === 'CommanderError') {
    // Commander has printed its message; help and version are no failures.
    process.exit((error as Error & { exitCode: number }).exitCode === 0 ? exitCodes.done : exitCodes.wrongUse);
  }
  const { isStemmaError } = await import('../graph/model/errors.ts');
  if (isStemmaError(error))
    fail(error.message, error.hint, error.code === 'wrong-use' ? exitCodes.wrongUse : exitCodes.failed);
  if (error instanceof Error && /^(?:EACCES|EPERM|EROFS|ENOSPC|EDQUOT):/.test(error.message)) {
    fail(
      error.message,
      'Check the permissions and the free space there. STEMMA_HOME must be writable.',
      exitCodes.failed,
    );
  }
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return fail(`Unexpected error: ${text}`, 'This is a bug in Stemma; please report it.', exitCodes.failed);
}

// A reader that stops reading (`stemma export | head`) ends the program quietly.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(exitCodes.done);
  throw error;
});
// Progress is no longer read (`stemma ingest list.md 2>&1 | head -1`): finish the work all the same.
process.stderr.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

await main().catch(report);
