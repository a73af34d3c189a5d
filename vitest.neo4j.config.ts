import { defineConfig } from 'vitest/config';

/** Tests against a real Neo4j server: `npm run test:neo4j`. One file after another, since they share one database. */
export default defineConfig({
  test: {
    include: ['test/neo4j/**/*.test.ts'],
    setupFiles: ['test/support/setup.ts'],
    globalSetup: ['test/support/build.ts', 'test/support/neo4j/global-setup.ts'],
    fileParallelism: false,
    testTimeout: 300_000,
    hookTimeout: 300_000,
    teardownTimeout: 30_000,
    pool: 'forks',
    experimental: { fsModuleCache: true },
  },
});
