/**
 * Prints "PASSED FAILED" of a vitest or Playwright JSON report. A test that was skipped counts as failed: a machine that
 * checks everything has everything. So does a runner that failed although its tests did not. Failures are named on
 * standard error.
 */
import { existsSync, readFileSync } from 'node:fs';

const [file, status] = process.argv.slice(2);

/** `test/support/corpus.ts` puts the name of the variable into the titles of the tests that it skips. */
const isExcused = (reason) => process.env.STEMMA_CORPUS === undefined && reason.includes('STEMMA_CORPUS');

const browserTests = ({ specs = [], suites = [] }) => [
  ...specs.flatMap(({ tests, file, title }) => tests.map((test) => ({ ...test, name: `${file}: ${title}` }))),
  ...suites.flatMap(browserTests),
];

function failures(report) {
  if (report.stats !== undefined) {
    return browserTests(report)
      .filter(({ status }) => status === 'unexpected')
      .map(({ name, results }) => `${name}\n${results[0]?.error?.message}`);
  }
  return report.testResults.flatMap(({ name, message, assertionResults }) => [
    ...(message ? [`${name}\n${message}`] : []),
    ...assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => `${name}: ${fullName}\n${failureMessages[0]}`),
  ]);
}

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
  console.error(`!!! no report ${file}`);
  console.log('0 1');
} else {
  const report = JSON.parse(readFileSync(file, 'utf8'));
  const { passed, failed, skipped } = counts(report);
  for (const failure of failures(report)) console.error(`!!! ${failure.slice(0, 800)}`);
  if (skipped > 0) console.error(`!!! ${skipped} skipped tests in ${file}`);
  const missed = failed + skipped;
  const runnerFailed = status !== '0' && missed === 0 ? 1 : 0;
  if (runnerFailed) console.error(`!!! the runner of ${file} ended with ${status}`);
  console.log(`${passed} ${missed + runnerFailed}`);
}
