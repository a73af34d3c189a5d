/**
 * Prints "PASSED FAILED" of a vitest or Playwright JSON report. A test that was skipped counts as failed: a machine that
 * checks everything has everything. So does a runner that failed although its tests did not.
 */
import { existsSync, readFileSync } from 'node:fs';

const [file, status] = process.argv.slice(2);

/** `test/support/corpus.ts` puts the name of the variable into the titles of the tests that it skips. */
const isExcused = (reason) => process.env.STEMMA_CORPUS === undefined && reason.includes('STEMMA_CORPUS');

const browserTests = ({ specs = [], suites = [] }) => [
  ...specs.flatMap(({ tests }) => tests),
  ...suites.flatMap(browserTests),
];

function counts(report) {
  if (report.stats !== undefined) {
    const { expected, unexpected, flaky } = report.stats;
    const skipped = browserTests(report).filter(
      (test) => test.status === 'skipped' && !isExcused(JSON.stringify(test.annotations)),
    );
    return { passed: expected + flaky, failed: unexpected, skipped: skipped.length };
  }
  const skipped = report.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status, fullName }) => status !== 'passed' && status !== 'failed' && !isExcused(fullName));
  return { passed: report.numPassedTests, failed: report.numFailedTests, skipped: skipped.length };
}

if (!existsSync(file)) {
  console.log('0 1');
} else {
  const { passed, failed, skipped } = counts(JSON.parse(readFileSync(file, 'utf8')));
  if (skipped > 0) console.error(`!!! ${skipped} skipped tests in ${file}`);
  const missed = failed + skipped;
  const runnerFailed = status !== '0' && missed === 0 ? 1 : 0;
  console.log(`${passed} ${missed + runnerFailed}`);
}
