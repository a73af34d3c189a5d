/**
 * The step of the action: checks the list, in a pull request against the version that it changes, writes the result to the
 * job's summary and, in a pull request, into one comment that later runs bring up to date.
 */
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

const {
  LIST: list = 'README.md',
  ONLY: only = '',
  FAIL: fail = 'false',
  GITHUB_TOKEN: token = '',
  GITHUB_API_URL: api = 'https://api.github.com',
  GITHUB_REPOSITORY: repository = '',
  GITHUB_EVENT_PATH: eventPath = '',
  GITHUB_STEP_SUMMARY: summary = '',
  GITHUB_OUTPUT: output = '',
  STEMMA: command = join(import.meta.dirname, '../../../cli/stemma.mjs'),
} = process.env;

const pull = eventPath === '' ? undefined : JSON.parse(readFileSync(eventPath, 'utf8')).pull_request;
const marker = `<!-- stemma check ${list} -->`;

const former = pull === undefined ? null : await formerVersion(pull.base.sha);
const kinds = only.split(/[\s,]+/).filter((kind) => kind !== '');
const options = [...(former === null ? [] : ['--since', former]), ...(kinds.length === 0 ? [] : ['--only', ...kinds])];
const run = spawnSync(process.execPath, [command, 'check', list, ...options, '--format', 'md'], {
  encoding: 'utf8',
  stdio: ['ignore', 'pipe', 'inherit'],
});
// 1 stands for findings and for failure; only findings have a text.
if (run.stdout === '') process.exit(run.status || 1);
const [heading] = run.stdout.split('\n', 1);
const isPartial = heading.includes('(partly checked)');
const isUnchecked = heading.includes('(no host answered)') || (run.status === 3 && !isPartial);
const findings = Number(/: (\d+) (?:new )?findings?\b/.exec(heading)?.[1] ?? 0);
if (summary !== '') appendFileSync(summary, run.stdout);
if (output !== '') appendFileSync(output, `findings=${findings}\ncomplete=${!isPartial && !isUnchecked}\n`);
if (isPartial || isUnchecked) {
  console.log(`::warning::${isPartial ? 'Some hosts did not answer' : 'No host answered'}; see the job's summary.`);
}
// A run without answers must not replace the findings of an earlier one.
if (pull !== undefined && (findings > 0 || !isUnchecked)) await comment(`${marker}\n${run.stdout}`, findings);
process.exitCode = fail === 'true' && (findings > 0 || isUnchecked) ? 1 : 0;

/** The list as it is without the pull request, in a file; null when it is new. */
async function formerVersion(commit) {
  const path = list.split('/').map(encodeURIComponent).join('/');
  const answer = await ask(`/contents/${path}?ref=${commit}`, { accept: 'application/vnd.github.raw+json' });
  if (answer.status === 404) return null;
  if (!answer.ok) throw new Error(`GitHub answers ${answer.status} to the former version of ${list}.`);
  const file = join(mkdtempSync(join(tmpdir(), 'former-')), basename(list));
  writeFileSync(file, Buffer.from(await answer.arrayBuffer()));
  return file;
}

/** A pull request without findings gets no comment, unless it had some before. */
async function comment(body, count) {
  const comments = `/issues/${pull.number}/comments`;
  const known = await ask(`${comments}?per_page=100`);
  const own = known.ok ? (await known.json()).find((one) => one.body?.startsWith(marker)) : undefined;
  if (own === undefined && count === 0) return;
  const answer = await (own === undefined
    ? ask(comments, {}, { method: 'POST', body: JSON.stringify({ body }) })
    : ask(`/issues/comments/${own.id}`, {}, { method: 'PATCH', body: JSON.stringify({ body }) }));
  // A pull request from a fork may not write; the summary of the job has the same text.
  if (!answer.ok)
    console.log(`::notice::No comment was written (GitHub answers ${answer.status}); see the job's summary.`);
}

function ask(path, headers = {}, init = {}) {
  return fetch(`${api}/repos/${repository}${path}`, {
    ...init,
    headers: { accept: 'application/vnd.github+json', authorization: `Bearer ${token}`, ...headers },
  });
}
