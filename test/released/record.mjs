/**
 * Records the fixtures of a release by running it, offline:
 *
 *   STEMMA_TEST_NEO4J_URL=… STEMMA_TEST_NEO4J_PASSWORD=… node test/released/record.mjs BUILT_CHECKOUT NAME
 *
 * It empties that Neo4j database. Record a release once; never edit its fixtures to make a test pass.
 * With `exports` after NAME, it records only the home of made-up database exports, and needs no Neo4j.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import neo4j from 'neo4j-driver';
import { dumpDatabase, resetDatabase } from './neo4j-dump.mjs';
import { helpFacts, shapeOf } from './shapes.mjs';

const [checkout, name, only] = process.argv.slice(2);
const main = resolve(checkout, 'dist/cli/main.js');
const fixtures = join(import.meta.dirname, '../fixtures/releases');
const { STEMMA_TEST_NEO4J_URL: url, STEMMA_TEST_NEO4J_PASSWORD: password } = process.env;

/** A user's script. Lines that the release refuses as wrong use are left out of its fixture. */
const script = [
  'stats --json',
  'lists --json',
  'tree 10.1000/root --json',
  'tree 10.1000/f --up --depth 2 --limit 2 --json',
  'prerequisites 10.1000/f --limit 3 --json',
  'why-merged 10.1000/root --json',
  'export --list coast --format csl-json',
  'ask what builds on Beacon --json',
  'plan 10.1000/f --weeks 2 --hours 3 --json',
  'path 10.1000/root 10.1000/f --json',
  'compare 10.1000/a 10.1000/b --json',
  'systems Paxos --json',
  'topics --json',
  'similar 10.1000/a --json',
  'lists compare coast seminar --json',
  'doctor --json',
  'prune --json',
  'review seminar --apply --json',
  'resolve lines.txt --json',
  'check coast.md --format json',
  'most-cited --json',
  'ask most cited papers in coast --json',
  'story coast --json',
  'authors coast --json',
  'lineage 10.1000/root --json',
  'read own.bib --json',
  'ingest lines.txt --plan --json --sources opencitations unpaywall',
  'ingest lines.txt --plan --json --sources openalex dblp',
  'ingest coast.md --bibliography papers.jsonl --json',
  'import citations.csv --json',
  'import graph.net --store other.db --json',
  'stats --store other.db --json',
];

function newHome(settings = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'stemma-release-'));
  process.once('exit', () => rmSync(cwd, { recursive: true }));
  cpSync(join(fixtures, 'inputs'), cwd, { recursive: true });
  const options = { cwd, encoding: 'utf8', env: { STEMMA_HOME: cwd, STEMMA_OFFLINE: '1', ...settings } };
  const attempt = (line) => spawnSync(process.execPath, [main, ...line.split(' ')], options);
  const run = (line) => {
    const { status, stdout, stderr } = attempt(line);
    if (status !== 0) throw new Error(`${line}: ${stderr}`);
    return stdout;
  };
  return { options, attempt, run };
}

/** Each change gets a server of its own: a server of 0.1 could miss or overwrite what its job had written. */
async function withServer({ options }, use) {
  const server = spawn(process.execPath, [main, 'serve', '--port', '0'], {
    ...options,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  try {
    const [base] = /http:\S+\//.exec(await once(server.stdout, 'data'));
    const api = async (path, body, method = body ? 'POST' : 'GET') => {
      const response = await fetch(`${base}api/${path}`, {
        method,
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      while (body && (await api('jobs')).running.some(({ finishedAt }) => finishedAt === null)) await sleep(300);
      return response.json();
    };
    return await use(api);
  } finally {
    server.kill();
    await once(server, 'exit');
  }
}

/** Makes one of everything that a user can store. @returns what the release then shows */
async function fill(home) {
  const send = (...request) => withServer(home, (api) => api(...request));
  home.run('ingest coast.md own.bib --bibliography papers.jsonl');
  home.run('import citations.csv');
  home.run('lists rename own Thesis');
  await send('lists', { name: 'My Seminar', text: readFileSync(join(home.options.cwd, 'posted.md'), 'utf8') });
  await withServer(home, async (api) => {
    const [, handout, minutes] = (await api('lists/seminar')).items;
    await api('lists/seminar/decisions', { key: handout.key, papers: ['doi:10.1000/c'] });
    await api('lists/seminar/decisions', { key: minutes.key, notAPaper: true });
  });
  await send('lists/seminar/decisions', { same: ['doi:10.1000/d', 'doi:10.1000/e'] });
  const exported = JSON.parse(home.run('export --all --format csl-json'));
  return withServer(home, async (api) => {
    const openapi = await api('openapi.json');
    if ('/api/read' in openapi.paths) await api('read/doi:10.1000%2Froot', undefined, 'PUT');
    const lists = await Promise.all((await api('lists')).items.map(({ id }) => api(`lists/${id}`)));
    return { openapi, shown: { stats: await api('stats'), lists, exported } };
  });
}

function storedFiles({ options: { cwd } }) {
  const names = readdirSync(cwd, { recursive: true }).filter((file) =>
    /^(stemma\.db(-wal)?|read\.json|lists\/.*)$/.test(file),
  );
  return Object.fromEntries(names.map((file) => [file, readFileSync(join(cwd, file), 'base64')]));
}

function flagsOf(home, words = []) {
  const help = home.run([...words, '--help'].join(' '));
  const groups = help.match(/^(?:Commands|Start|Ask|Export|Check a list|Maintain):\n(?: .*\n)+/gm) ?? [];
  const commands = groups.join('').match(/(?<=^ {2})(?!help)\w[\w-]*/gm) ?? [];
  return [
    ...helpFacts(['stemma', ...words].join(' '), help),
    ...commands.flatMap((word) => flagsOf(home, [...words, word])),
  ];
}

/** No command prints the names of the settings, but the release collects them in a Set to warn of unknown ones. */
function settingsOf({ options }) {
  const spy = `const seen = new Set(); const known = Set.prototype.add;
    Set.prototype.add = function (value) { if (typeof value === 'string' && /^STEMMA_/.test(value)) known.call(seen, value); return known.call(this, value); };
    process.on('exit', () => console.error(JSON.stringify([...seen].sort())));`;
  return JSON.parse(
    spawnSync(process.execPath, ['--import', `data:text/javascript,${encodeURIComponent(spy)}`, main, 'stats'], options)
      .stderr,
  );
}

async function toolsOf({ options }) {
  const client = new Client({ name: 'record', version: '1' });
  await client.connect(new StdioClientTransport({ ...options, command: process.execPath, args: [main, 'mcp'] }));
  const { tools } = await client.listTools();
  await client.close();
  return tools;
}

function runScript(home) {
  return script.flatMap((line) => {
    const { status, stdout } = home.attempt(line);
    return status === 2 ? [] : { line, status, shape: shapeOf(stdout) };
  });
}

function save(file, value) {
  mkdirSync(join(fixtures, name), { recursive: true });
  writeFileSync(join(fixtures, name, `${file}.json.gz`), gzipSync(JSON.stringify(value, null, 1), { level: 9 }));
}

/** A home of the exports that the release can read, with what it writes of them. */
function recordExports() {
  const home = newHome();
  const read = readdirSync(join(fixtures, 'inputs/exports'))
    .map((file) => `exports/${file}`)
    .filter((file) => home.attempt(`ingest ${file}`).status === 0);
  const [exported, bibtex] = [JSON.parse(home.run('export --all --format csl-json')), home.run('export --all')];
  save('exports', { read, exported, bibtex, files: storedFiles(home) });
}

recordExports();
if (only === 'exports') process.exit();

const home = newHome();
const { openapi, shown } = await fill(home);
save('openapi', openapi);
save('sqlite', { files: storedFiles(home), shown });
const flags = flagsOf(home);
save('cli', {
  flags,
  settings: settingsOf(home),
  tools: flags.includes('stemma mcp') ? await toolsOf(home) : [],
  script: runScript(home),
});

const driver = neo4j.driver(url, neo4j.auth.basic('neo4j', password), { disableLosslessIntegers: true });
await resetDatabase(driver);
const onNeo4j = newHome({ STEMMA_STORE: url, STEMMA_NEO4J_PASSWORD: password });
save('neo4j', {
  shown: (await fill(onNeo4j)).shown,
  files: storedFiles(onNeo4j),
  database: await dumpDatabase(driver),
});
await driver.close();
