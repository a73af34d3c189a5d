#!/usr/bin/env node
/** The `stemma` command as npm installs it: builds a checkout if need be, then runs the compiled program. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildIfStale } from './build-if-stale.mjs';

if (buildIfStale()) {
  const main = new URL('../dist/cli/main.js', import.meta.url);
  if (!existsSync(main)) {
    process.stderr.write(
      'stemma: This copy was installed without its build.\n  Install it again without --ignore-scripts, or from a tarball.\n',
    );
    process.exit(1);
  }
  // The server starts its jobs as processes of the same program: they must not build again.
  process.argv[1] = fileURLToPath(main);
  await import(main.href);
} else {
  process.exitCode = 1;
}
