import { describe, expect, it } from 'vitest';
import { sourceNames } from '../../../ingest/sources/source-names.ts';
import { type SmokeOptions, smoke, smokeText } from '../../live/smoke.ts';
import { buildCorpus } from '../../standin/corpus/corpus.ts';
import { startStandin } from '../../standin/start-standin.ts';
import { HurriedClock } from '../ingest/sources/http/hurried-clock.ts';

const papers = { doi: '10.1145/1.2', title: 'Clocks and the order of events', author: 'Ada Alfa', arxiv: '1706.03762' };
const entry = { title: papers.title, authors: [papers.author], year: 1978, doi: papers.doi };
const corpus = buildCorpus([
  { ...entry, references: [{ title: 'An older work on clocks', year: 1970 }] },
  { title: 'A preprint', authors: [papers.author], year: 2017, arxiv: papers.arxiv },
]);

async function run(changes: Partial<SmokeOptions> = {}) {
  const standin = await startStandin({ corpus, crowding: 0, holes: false });
  try {
    const settings: SmokeOptions['settings'] = (source) => ({ url: standin.urls[source], key: null });
    const options = {
      papers,
      mailto: 'reader@university.example',
      settings,
      version: 'test',
      clock: new HurriedClock(),
    };
    return { results: await smoke({ ...options, ...changes }, () => {}), log: standin.log };
  } finally {
    await standin.close();
  }
}

describe('a smoke test of all hosts', () => {
  it('asks each once, for nothing, and finds each as expected', async () => {
    const { results, log } = await run();
    expect(results.map(smokeText).filter((text) => !text.includes('as expected'))).toEqual([]);
    expect(log.map(({ service }) => service)).toEqual(sourceNames);
    expect(log[0]!.cost).toBe(0);
  });

  it('names what is missing from an answer', async () => {
    const { results } = await run({
      papers: { ...papers, doi: '10.1145/0.0' },
      sources: ['crossref', 'opencitations'],
    });
    expect(results.map(({ outcome, drift }) => [outcome, ...drift])).toEqual([
      ['drifted', 'status 404'],
      ['drifted', 'nothing in the answer is a record'],
    ]);
  });

  it('says of each host that it cannot be reached', async () => {
    // Nobody listens there; lower ports are refused before anything is sent.
    const { results } = await run({ settings: () => ({ url: 'http://127.0.0.1:49001', key: null }) });
    expect(new Set(results.map(({ outcome }) => outcome))).toEqual(new Set(['failed']));
    expect(results[0]!.detail).toContain('cannot be reached');
  });
});
