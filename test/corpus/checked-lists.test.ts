/**
 * Real lists with faults planted in them, checked against stand-ins for the metadata services and the web. What is said of
 * them beyond the planted faults was read as their maintainers would, and is right.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { bundledBibliographies } from '../../data/index.ts';
import { type CheckReport, checkList } from '../../ingest/pipeline/check/check-list.ts';
import { patchOf } from '../../ingest/pipeline/check/patch.ts';
import { ingest } from '../../ingest/pipeline/ingest.ts';
import { networkTransport } from '../../ingest/sources/http/transport.ts';
import { openLocalFile } from '../../ingest/sources/local-files/open-local-file.ts';
import { openSources } from '../../ingest/sources/registry.ts';
import { bundledEntries } from '../standin/corpus/bundled.ts';
import { buildCorpus, type Entry } from '../standin/corpus/corpus.ts';
import { startStandin } from '../standin/start-standin.ts';
import { startWeb } from '../standin/web.ts';
import { describeCorpus } from '../support/corpus.ts';
import { mockNetwork } from '../support/mock-network.ts';
import { temporaryFolder, temporaryStores } from '../support/temporary-store.ts';
import { HurriedClock } from '../unit/ingest/sources/http/hurried-clock.ts';
import { type Faulty, plantFaults } from './planted-faults.ts';

/** "LINE KIND" of what is wrong with the lists as they are. */
const known: Readonly<Record<string, readonly string[]>> = {
  'awesome-distributed-systems': ['53 repeated', '67 unresolved', '101 unresolved'],
  'awesome-consensus': ['31 unresolved', '93 unresolved', '115 unresolved', '135 published', '136 unresolved'],
  'awesome-graph-classification-deep-learning': ['177 repeated', '192 repeated', '197 repeated', '197 published'],
};

describeCorpus('a real list with planted faults', (path) => {
  afterEach(() => vi.unstubAllEnvs());

  it.each(Object.entries(known))('%s has each of them found, and mended by the patch', async (name, right) => {
    const text = readFileSync(path('lists', `${name}.md`), 'utf8');
    const faulty = plantFaults(text, [...bundledEntries(), ...papersOf(text)]);
    const { findings } = await check(faulty, `${name}.md`);
    const found = findings.flatMap(({ line, kind }) => (line === null ? [] : `${line} ${kind}`));
    expect(faulty.planted.length).toBeGreaterThan(10);
    expect(found.toSorted()).toEqual([...faulty.planted, ...right].toSorted());
    const folder = await temporaryFolder();
    writeFileSync(join(folder, 'list.md'), faulty.text);
    const patch = patchOf(
      faulty.text,
      'list.md',
      findings.flatMap(({ edits }) => edits),
    );
    expect(spawnSync('git', ['apply', '-'], { cwd: folder, input: patch, encoding: 'utf8' }).stderr).toBe('');
    const mended = readFileSync(join(folder, 'list.md'), 'utf8').split('\n');
    const original = text.split('\n');
    const slips = faulty.planted
      .filter((fault) => /misspelt|year/.test(fault))
      .map((fault) => Number.parseInt(fault, 10));
    for (const line of slips) expect(mended[line - 1]).toBe(original[line - 1]);
  });
});

async function check({ text, papers, pages }: Faulty, name: string): Promise<CheckReport> {
  const clock = new HurriedClock();
  const standin = await startStandin({ corpus: buildCorpus(papers), clock, crowding: 0, holes: false });
  const web = await startWeb((address) => pages.get(address));
  vi.stubEnv('http_proxy', web.proxy);
  vi.stubEnv('https_proxy', web.proxy);
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  const stores = await temporaryStores();
  const urls = Object.entries(standin.urls).map(([source, url]) => [source, { url, key: null }] as const);
  const { sources, close } = openSources(
    { home: await temporaryFolder(), mailto: null, sources: Object.fromEntries(urls), version: '0.0.0' },
    { clock, transport: clock.holding(networkTransport()), random: () => 0.5 },
  );
  const atHand = [await openLocalFile(bundledBibliographies(), { name: 'bundled' })];
  const list = { origin: `/lists/${name}`, name, text };
  const { lists } = await ingest(stores, { lists: [list], collections: [], sources: [...atHand, ...sources] });
  const report = await checkList(stores, {
    list: lists[0]!.id,
    sources,
    atHand,
    links: { permits: () => true, clock, network: mockNetwork() },
  });
  await Promise.all([close(), standin.close(), web.close()]);
  return report;
}

/** Of a list that prints "- **Title (Venue 2019)**", the authors and a link below; each arXiv number once. */
function papersOf(text: string): Entry[] {
  const numbers = new Set<string>();
  const entries = text.matchAll(/^- \*\*(.+) \((.+?) (\d{4})\)\*\*\s*\n\s+- (.*)\n(?:\s+- \[\[Paper\]\]\((.*?)\))?/gm);
  return [...entries].flatMap(([, title = '', venue = '', year, authors = '', url = '']): Entry[] => {
    const arxiv = /arxiv\.org\/(?:abs|pdf)\/(\d{4}\.\d{4,5})/.exec(url)?.[1];
    if (arxiv !== undefined && numbers.size === numbers.add(arxiv).size) return [];
    const doi = /10\.\d{4}\/[^?#]+/.exec(url)?.[0].replace(/\.pdf$/, '');
    const isPreprint = /arxiv/i.test(venue);
    const names = authors.split(/\s*,(?:\s*and)?\s+|\s+and\s+/);
    const where = isPreprint
      ? ({ venue: 'arXiv', type: 'article' } as const)
      : ({ venue, type: 'paper-conference' } as const);
    return [
      {
        title,
        year: Number(year),
        authors: names,
        ...where,
        ...(doi && { doi }),
        ...(arxiv === undefined ? {} : { arxiv }),
      },
    ];
  });
}
