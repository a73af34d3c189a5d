/** A list of real titles without a single link, against hosts that know nearly all of them. */
import { describe, expect, it } from 'vitest';
import type { StoredEntry } from '../../../../../graph/model/reading-list.ts';
import { networkTransport } from '../../../../../ingest/sources/http/transport.ts';
import { bundledCorpus } from '../../../../standin/corpus/bundled.ts';
import { buildCorpus } from '../../../../standin/corpus/corpus.ts';
import { startStandin } from '../../../../standin/start-standin.ts';
import { HurriedClock } from '../../sources/http/hurried-clock.ts';
import { hasty, runIngest, temporaryHome } from './generated-list.ts';

/** The bundled papers without their references, which no test here follows. */
const corpus = buildCorpus(
  bundledCorpus()
    .papers.filter(({ full }) => full)
    .map(({ title, authors, year, venue, type, ids: { doi } }) => ({
      title,
      authors,
      year,
      venue,
      type,
      ...(doi === null ? {} : { doi }),
    })),
);
const unknown = ['A title that nobody ever gave to a paper', 'Notes on a meeting that did not take place'];
const titles = [...new Set(corpus.papers.filter(({ ids }) => ids.doi !== null).map(({ title }) => title))];
const lines = [...titles.slice(0, 221), ...unknown];
const list = { origin: '/lists/titles.txt', name: 'titles.txt', text: `${lines.join('\n')}\n` };

async function ingested(faults?: { readonly seed: number; readonly rate: number }) {
  const clock = new HurriedClock();
  const standin = await startStandin({
    corpus,
    clock,
    crowding: 0,
    ...(faults === undefined ? {} : { faults: { ...faults, dripMs: [5, 3000] } }),
  });
  const { home, store, end } = await temporaryHome();
  try {
    const transport = clock.holding(hasty(networkTransport(), 25));
    const report = await runIngest({ home, store, list, clock, urls: standin.urls }, { transport });
    const [kept] = store.library.lists.all();
    const { entries } = store.library.lists.find(kept!.id)!;
    const asked = standin.log.map(({ target }) => decodeURIComponent(target.replaceAll('+', ' ')));
    return { entries, asked, missing: report.online.missing };
  } finally {
    await standin.close();
    await end();
  }
}

const count = (entries: readonly StoredEntry[], status: StoredEntry['status']) =>
  entries.filter((entry) => entry.status === status).length;

describe('a list of 223 titles without links', () => {
  it('is asked for line by line, and found but for what nobody knows', async () => {
    const { entries, asked } = await ingested();
    expect(entries.length).toBe(223);
    expect(count(entries, 'not-a-paper')).toBe(0);
    const searches = asked.filter((target) => target.includes('query')).join('\n');
    const isAsked = (title: string) => [title.slice(0, 20), title.slice(-20)].some((part) => searches.includes(part));
    expect(lines.filter((title) => !isAsked(title))).toEqual([]);
    expect(count(entries, 'matched')).toBeGreaterThanOrEqual(219);
    for (const { evidence } of entries.filter(({ text }) => unknown.includes(text)))
      expect(new Set(evidence.tries?.flatMap(({ source }) => source ?? []))).toEqual(
        new Set(['crossref', 'openalex', 's2']),
      );
  });

  it('loses no line silently when hosts fail', async () => {
    const { entries, missing } = await ingested({ seed: 7, rate: 0.1 });
    expect(entries.length).toBe(223);
    expect(count(entries, 'not-a-paper')).toBe(0);
    const subjects = new Set(missing.flatMap((problem) => problem.subjects));
    const silent = entries.filter(
      ({ status, text, evidence }) =>
        status !== 'matched' && !subjects.has(text) && (evidence.tries ?? []).length === 0 && !unknown.includes(text),
    );
    expect(silent).toEqual([]);
  });
});
