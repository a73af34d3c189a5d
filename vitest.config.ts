import { defineConfig } from 'vitest/config';

/** Tests that start processes, need real data or other programs, use the mock server, or compare long histories with a model. */
const slow = [
  'test/{cli,corpus,docs,recorded,released,tools}/**/*.test.ts',
  'test/api/{docs,made-up-requests}.test.ts',
  'test/unit/borders.test.ts',
  'test/unit/{github,data/build}/*.test.ts',
  'test/unit/graph/engine/hepth.test.ts',
  'test/unit/graph/export/{other-tools,selections,whole-*}.test.ts',
  'test/unit/graph/lineage/{build-graph,leiden,lineage-dag,strongly-connected,traversal}.test.ts',
  'test/unit/graph/store/crash.test.ts',
  'test/unit/ingest/library/**/{evidence,key}-rows.test.ts',
  'test/unit/ingest/library/lone-references.test.ts',
  'test/unit/ingest/pipeline/{follow-library,interrupted,orders,pdfs,topic}.test.ts',
  'test/unit/ingest/pipeline/import/{import-graph,parquet}.test.ts',
  'test/unit/ingest/pipeline/{grow,online}/*.test.ts',
  'test/unit/ingest/read/{hostile,real-*}.test.ts',
  'test/unit/ingest/read/citation/read-citation.test.ts',
  'test/unit/ingest/works/merge-changes.test.ts',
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
      // The gate runs these beside Neo4j.
      { test: { ...shared, name: 'slow', include: slow, testTimeout: 240_000, hookTimeout: 240_000 } },
    ],
  },
});
