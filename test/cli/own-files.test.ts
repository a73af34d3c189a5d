/** What Stemma does to a user's bibliography, and what it shows of where that is. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import request from 'supertest';
import { describe, expect, it } from 'vitest';
import { testServer } from '../api/test-server.ts';
import { homeWith } from '../released/releases.ts';
import { runCli } from '../support/run-cli.ts';

const record = (references) =>
  `FN Clarivate Analytics Web of Science\nVR 1.0\nPT J\nAF Smith, Ann\nTI On the genes of snails\nSO GENE\nCR ${references.join('\n   ')}\nPY 2001\nDI 10.4321/genes\nER\n\nEF\n`;
const references = [
  'Müller K, 1990, J SNAIL, V3, P17',
  'Müller K, 1990, J SNAIL, V4, P1',
  'Jones A, 1985, SHELLS',
  'Jones A, 1985, MOLLUSC REP',
];

async function cited() {
  const place = await homeWith();
  const at = (name) => join(place.home, name);
  writeFileSync(at('w.txt'), record(references));
  await place.stemma('ingest w.txt --no-bundled-lookup');
  return { ...place, at };
}

describe('export --append', () => {
  it.each(['bibtex', 'biblatex'])(
    'adds %s entries without a title once, whatever keys the file has',
    async (format) => {
      const { stemma, at } = await cited();
      const append = async () => (await stemma(`export --all --format ${format} --append refs.bib`)).stderr;
      const [, key] = /@\w+\{(muller[^,]+)/.exec((await stemma('export --all')).stdout);
      writeFileSync(at('refs.bib'), `@book{${key}, author = {Müller, Kim}, title = {Another Work}, year = 1990}\n`);
      expect(await append()).toContain('5 added, 0 already');
      expect(await append()).toContain('0 added, 5 already');
      writeFileSync(at('refs.bib'), readFileSync(at('refs.bib'), 'utf8').replaceAll('{muller', '{mine'));
      expect(await append()).toContain('0 added, 5 already');
    },
  );

  it.runIf(process.platform !== 'win32')('leaves the file as it was when the write fails halfway', async () => {
    const { home, at } = await cited();
    const before = `${'%'.repeat(2 ** 21 - 101)}\n`;
    writeFileSync(at('refs.bib'), before);
    const main = join(import.meta.dirname, '../../dist/cli/main.js');
    const { status, stderr } = spawnSync(
      'bash',
      ['-c', 'ulimit -f 2048; exec "$@"', '-', process.execPath, main, 'export', '--all', '--append', 'refs.bib'],
      { cwd: home, encoding: 'utf8', env: { PATH: process.env.PATH, STEMMA_HOME: home, STEMMA_OFFLINE: '1' } },
    );
    expect([status, stderr]).toEqual([1, expect.stringContaining('EFBIG')]);
    expect(readFileSync(at('refs.bib'), 'utf8') === before).toBe(true);
  });
});

it("an ingest says which keys the user's keys replace, and the former ones still lead to their papers", async () => {
  const { stemma, at } = await cited();
  const [, former] = /@\w+\{([^,]+)/.exec((await stemma('export --ids 10.4321/genes')).stdout);
  const entry =
    '@article{Mine_1, title = {On the genes of snails}, author = {Ann Smith}, year = 2001, doi = {10.4321/genes}}';
  writeFileSync(at('mine.bib'), `${entry}\n@book{new, title = {Slugs}, author = {Bo Lind}, year = 1999}`);
  expect((await stemma('ingest mine.bib --no-bundled-lookup')).stdout).toContain(
    `1 citation key changed: ${former} is now Mine_1.`,
  );
  expect((await stemma('ingest mine.bib --no-bundled-lookup')).stdout).not.toContain('citation key');
  for (const [key, other] of [
    [former, 'Mine_1'],
    ['Mine_1', former],
  ]) {
    const { stdout } = await stemma(`export --format biblatex --ids ${key}`);
    expect(stdout).toMatch(new RegExp(`^@article\\{${key},.*ids = \\{${other}\\}`, 's'));
  }
  expect((await stemma(`export --ids ${former}`)).stdout).not.toContain('ids =');
});

it('with open reading, only a reader with the token sees the folders of files', async () => {
  const { home, stemma, open } = await homeWith();
  mkdirSync(join(home, 'private-grant'));
  writeFileSync(join(home, 'private-grant/a.bib'), readFileSync(join(home, 'own.bib')));
  await stemma('ingest private-grant/a.bib --no-bundled-lookup');
  const token = 'a-token-of-some-length';
  const env = { STEMMA_TOKEN: token, STEMMA_TRUSTED_PROXIES: '127.0.0.1', STEMMA_OPEN_READING: '1' };
  const { app } = await testServer({ stores: await open(), env });
  const paper = 'papers/10.1000%2Ffog';
  for (const path of ['jobs', 'lists', 'lists/a', 'lists/a/review?all=true', paper, `${paper}/why-merged`]) {
    const { status, text } = await request(app).get(`/api/${path}`);
    expect([path, status, text]).toEqual([path, 200, expect.not.stringContaining('private-grant')]);
  }
  expect((await request(app).get('/api/jobs').auth(token, { type: 'bearer' })).text).toContain('private-grant');
});

it('an export without cited references says what that means', async () => {
  const record = (_, n) => `PT J\nAF Smith, Ann\nTI Snails of region ${n + 1}\nPY 2001\nER\n\n`;
  const text = `FN Clarivate Analytics Web of Science\nVR 1.0\n${Array.from({ length: 20 }, record).join('')}EF\n`;
  const { stemma } = await homeWith({ 'saved.txt': Buffer.from(text) });
  expect((await stemma('ingest saved.txt --no-bundled-lookup')).stdout).toContain('Export with cited references');
});

it('a leading ~ is the home folder, also where the shell leaves it, and check writes UTF-8 with --output', async () => {
  const { home } = await homeWith();
  const run = (line) => runCli(line.split(' '), { home, env: { HOME: home }, cwd: join(home, 'exports') });
  await run('check ~/own.bib --no-links --format json --output ~/found.json');
  expect(JSON.parse(readFileSync(join(home, 'found.json'), 'utf8')).list.id).toBe('own');
  await run('ingest ~/own.bib --no-bundled-lookup');
  await run('export --all --output=~/all.bib');
  expect(readFileSync(join(home, 'all.bib'), 'utf8')).toContain('Fog Signals');
});

it('the export of a .bbl keeps the key of a reference without a title', async () => {
  const { stemma } = await homeWith();
  await stemma('ingest exports/paper.bbl --no-bundled-lookup');
  expect((await stemma('export --list paper')).stdout.match(/(?<=^@\w+\{)[^,]+/gm).sort()).toEqual([
    'Aalto19',
    'Lund11',
  ]);
});
