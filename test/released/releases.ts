/** The fixtures that `record.mjs` made with each release, and what must hold of their stores today. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, vi } from 'vitest';
import { readConfig } from '../../app/config.ts';
import { closeStores, openForQuestions } from '../../app/session.ts';
import { createProgram } from '../../cli/program/program.ts';
import { followLibrary } from '../../ingest/pipeline/follow-library.ts';
import { removeEvidence } from '../../ingest/pipeline/prune.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

const folder = join(import.meta.dirname, '../fixtures/releases');
export const releases = readdirSync(folder).filter((name) => name !== 'inputs');

export function fixture(release, name) {
  return JSON.parse(gunzipSync(readFileSync(join(folder, release, `${name}.json.gz`))));
}

/** A home with these files and the inputs. `stemma` runs a command there, in this process. */
export async function homeWith(files = {}, settings = {}) {
  const home = await temporaryFolder();
  cpSync(join(folder, 'inputs'), home, { recursive: true });
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), bytes, 'base64');
  }
  const env = { STEMMA_HOME: home, STEMMA_OFFLINE: '1', STEMMA_STORE: '', STEMMA_WORKSPACE: '', ...settings };
  const open = async () => {
    const stores = await openForQuestions(readConfig(env));
    onTestFinished(() => closeStores(stores));
    return stores;
  };
  return { home, open, stemma: (line, ...more) => runHere([...line.split(' '), ...more], env) };
}

async function runHere(words, env) {
  const output = { stdout: '', stderr: '' };
  const spies = Object.keys(output).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => Boolean((output[name] += text))),
  );
  const cwd = process.cwd();
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  process.chdir(env.STEMMA_HOME);
  try {
    await createProgram('0').parseAsync(words, { from: 'user' });
    return { ...output, status: process.exitCode ?? 0 };
  } finally {
    process.exitCode = undefined;
    process.chdir(cwd);
    vi.unstubAllEnvs();
    for (const spy of spies) spy.mockRestore();
  }
}

export async function expectLists({ graph }, shown) {
  expect((await graph.lists()).map(({ id, title }) => [id, title])).toEqual(
    shown.lists.map(({ id, title }) => [id, title]),
  );
  for (const { id, items } of shown.lists) {
    // A line that was open may be found today.
    const kept = items.map(({ line, status, decidedBy, paper, papers = paper ? [paper] : [] }) =>
      ['ambiguous', 'unresolved'].includes(status)
        ? { line }
        : { line, status, decidedBy, papers: papers.map((one) => one.id) },
    );
    expect((await graph.list(id)).entries).toMatchObject(kept);
  }
  expect([...(await graph.resolve(['doi:10.1000/d', 'doi:10.1000/e'])).values()]).toEqual([
    'doi:10.1000/d',
    'doi:10.1000/d',
  ]);
}

export async function expectKeys({ stemma }, shown) {
  const keys = (items) => items.map(({ id, DOI, title }) => `${id} ${DOI ?? title}`).sort();
  expect(keys(JSON.parse((await stemma('export --all --format csl-json')).stdout))).toEqual(keys(shown.exported));
}

/** Papers, citations, lists, decisions and citation keys are as the release showed them. */
export async function expectWhole(place, shown) {
  const stores = await place.open();
  const { papers, citations, sources } = shown.stats;
  expect(await stores.graph.stats()).toMatchObject({ papers, citations, sources });
  await expectLists(stores, shown);
  await expectKeys(place, shown);
  expect(await place.stemma('doctor')).toMatchObject({ status: 0, stdout: 'Nothing is wrong.\n' });
}

/**
 * Every id and citation key of the release leads to its paper after new ingests, also when a better reader changes ids.
 * @param ids as the release stored them
 */
export async function expectNamesKept(place, shown, ids) {
  expect(ids).toHaveLength(shown.stats.papers);
  await place.stemma('ingest coast.md own.bib --bibliography papers.jsonl');
  const { library, graph } = await place.open();
  const [{ key }] = library.papers.recordsOf('doi:10.1145/279227.279229');
  const references = library.papers.printedBy(key).map((reference) => ({ ...reference, authors: [], year: null }));
  await library.transaction((writer) => removeEvidence(writer, { evidence: { records: [], references } }));
  await followLibrary(library, graph);
  const present = await graph.resolve(ids);
  expect(ids.filter((id) => !present.has(id))).toEqual([]);
  expect(ids.filter((id) => id.startsWith('title:') && present.get(id) !== id).length).toBeGreaterThan(5);
  const keys = shown.exported.map(({ id }) => id);
  // The key of the user's own file may have replaced one.
  const { stdout } = await place.stemma('export --format biblatex --ids', ...keys);
  const [entries, former] = [/(?<=^@\w+\{)[^,]+/gm, /(?<=^ {2}ids = \{)[^}]+/gm].map(
    (part) => stdout.match(part) ?? [],
  );
  expect(entries).toHaveLength(keys.length);
  expect([...entries, ...former.flatMap((list) => list.split(', '))]).toEqual(expect.arrayContaining(keys));
}
