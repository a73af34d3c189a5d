import { defineConfig } from 'vitest/config';

/** Tests that need real data or other programs, start or kill many processes, let hosts fail in every way, or run whole tutorials. */
const slow = [
  'test/{corpus,docs,tools}/**/*.test.ts',
  'test/api/made-up-requests.test.ts',
  'test/unit/ingest/pipeline/import/parquet.test.ts',
  'test/cli/{backup,backup-workspaces,nothing-lost,own-files,bad-input,bibliographies,check,commands,grow,kill*,lists,review,two-processes}.test.ts',
  'test/unit/borders.test.ts',
  'test/unit/graph/export/{other-tools,whole-*}.test.ts',
  'test/unit/ingest/read/{hostile,real-*}.test.ts',
  'test/unit/ingest/pipeline/{topic,interrupted}.test.ts',
  'test/unit/ingest/pipeline/online/{faults,trouble,plain-titles}.test.ts',
];

const shared = {
  setupFiles: ['test/support/setup.ts'],
  testTimeout: 60_000,
  hookTimeout: 60_000,
  pool: 'forks',
  // One process for many files: starting them takes longer than most tests.
  isolate: false,
  // Compiling the sources again would take a tenth of a run.
  experimental: { fsModuleCache: true },
};

/** `npm test` runs `quick`, `npm run test:slow` the rest. Neo4j and the browser have configurations of their own. */
export default defineConfig({
  test: {
    globalSetup: ['test/support/build.ts'],
    // Vitest would leave a core idle: much of the time goes into commands that run by themselves.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          ...shared,
          name: 'quick',
          include: ['test/**/*.test.ts'],
          exclude: ['test/{neo4j,browser}/**', ...slow],
        },
      },
      { test: { ...shared, name: 'slow', include: slow } },
    ],
  },
});
