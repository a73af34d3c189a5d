/** Mock hosts over a few papers, and a home into which lists are ingested from them. Both end with the test. */
import { onTestFinished } from 'vitest';
import { checkGiven, checkList } from '../../../../../ingest/pipeline/check/check-list.ts';
import { resolveLines } from '../../../../../ingest/pipeline/resolve-lines.ts';
import { networkTransport } from '../../../../../ingest/sources/http/transport.ts';
import { openSources } from '../../../../../ingest/sources/registry.ts';
import { buildCorpus, type Entry } from '../../../../standin/corpus/corpus.ts';
import { type StandinOptions, startStandin } from '../../../../standin/start-standin.ts';
import { HurriedClock } from '../../sources/http/hurried-clock.ts';
import { runIngest, temporaryHome } from './generated-list.ts';

export async function mockHosts(entries: readonly Entry[], options: Partial<StandinOptions> = {}) {
  const clock = new HurriedClock();
  const mock = await startStandin({ corpus: buildCorpus(entries), clock, crowding: 0, holes: false, ...options });
  const { home, store, end } = await temporaryHome();
  onTestFinished(() => mock.close().then(end));

  /** @returns the report, with the requests and the warnings of this run */
  async function ingest(lines, { names, refresh, name = 'list.txt', ...setting } = {}) {
    clock.pass(10_000);
    const [before, started, warnings] = [mock.log.length, clock.now(), []];
    const list = { origin: `/lists/${name}`, name, text: lines.join('\n') };
    const open = { names, refresh, onWarning: (text) => warnings.push(text) };
    const report = await runIngest({ home, store, list, clock, urls: mock.urls, ...setting }, open);
    const papers = store.library.lists.find(report.lists[0].id).entries.map((entry) => entry.papers[0]);
    const said = { corrections: report.corrections, listWarnings: report.lists[0].warnings };
    return {
      ...report.online,
      ...said,
      papers,
      warnings,
      log: mock.log.slice(before),
      seconds: (clock.now() - started) / 1000,
    };
  }

  function open() {
    const settings = Object.entries(mock.urls).map(([source, url]) => [source, { url, key: null }]);
    return openSources(
      { home, mailto: null, sources: Object.fromEntries(settings), version: '0.0.0' },
      { clock, transport: clock.holding(networkTransport()), random: () => 0.5 },
    );
  }

  return {
    ingest,
    resolve: async (lines) => {
      const { sources, close } = open();
      const request = { text: lines.join('\n'), name: 'lines.txt', library: null, sources };
      return { ...(await resolveLines(request).finally(close)), log: mock.log };
    },
    check: async () => {
      const [{ id }] = store.library.lists.all();
      return (await checkList(store, { list: id, sources: [], links: null })).findings;
    },
    /** Checks a text as `stemma check` does, storing nothing. */
    checkText: async (name, text) => {
      const { sources, close } = open();
      const request = { lists: [{ origin: `/lists/${name}`, name, text }], collections: [], sources };
      const [{ report }] = await checkGiven(store, request, { sources, links: null }).finally(close);
      return { ...report, log: mock.log, stored: store.library.size() };
    },
    paper: async (id) => (await store.graph.papers([id])).get(id),
    references: async (id) => (await store.graph.neighbours(id, 'references', { limit: 99 })).items,
  };
}

/** A paper with the DOI `10.1234/NUMBER`. */
export function study(number: number, more: Partial<Entry> = {}): Entry {
  return {
    title: `Replicated logs, study number ${number}`,
    authors: ['Ada Alfa'],
    year: 2000,
    doi: `10.1234/${number}`,
    ...more,
  };
}

export function studies(from: number, count: number): Entry[] {
  return Array.from({ length: count }, (_, at) => study(from + at));
}
