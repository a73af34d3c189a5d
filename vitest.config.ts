import { defineConfig } from 'vitest/config';

/** Tests that need more than `npm ci` installs, make up requests for a minute, kill programs, let hosts fail in every way, have two processes write for long, or run whole tutorials. */
const longTests = [
  'test/docs/**',
  'test/api/made-up-requests.test.ts',
  'test/unit/ingest/pipeline/import/parquet.test.ts',
  'test/cli/kill*.test.ts',
  'test/cli/two-processes.test.ts',
  'test/unit/ingest/pipeline/online/{faults,trouble,plain-titles}.test.ts',
];
const leftOut = process.env.STEMMA_KILL_ROUNDS === undefined ? longTests : [];

/**
 * `npm test` runs everything that needs nothing but Node. What needs a real Neo4j or a browser lives in
 * `test/neo4j` and `test/browser` and has a command of its own. Those that take minutes run where
 * `STEMMA_KILL_ROUNDS` says how often programs are killed, as in `.ci/run`.
 */
export default defineConfig({
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: ['test/support/setup.ts'],
    globalSetup: ['test/support/build.ts'],
    exclude: ['test/neo4j/**', 'test/browser/**', ...leftOut, '**/node_modules/**'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    pool: 'forks',
    // Vitest would leave a core idle: much of the time goes into commands that run by themselves.
    maxWorkers: '100%',
    // One process for many files: most of the time went into starting them.
    isolate: false,
  },
});
