import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Runs the file with the largest graph last, because deleting that graph would take half a minute. */
class CorpusLast extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => Number(moduleId.endsWith('/corpus.test.ts'));
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** Tests against a real Neo4j server: `npm run test:neo4j`. One file after another, since they share one database. */
export default defineConfig({
  test: {
    include: ['test/neo4j/**/*.test.ts'],
    setupFiles: ['test/support/setup.ts'],
    globalSetup: ['test/support/build.ts', 'test/support/neo4j/global-setup.ts'],
    fileParallelism: false,
    sequence: { sequencer: CorpusLast },
    testTimeout: 300_000,
    hookTimeout: 300_000,
    teardownTimeout: 30_000,
    pool: 'forks',
    isolate: false,
  },
});
