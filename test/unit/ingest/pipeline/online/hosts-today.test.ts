/** What hosts have done to their callers since 2026, and what a run makes of it. */
import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../standin/corpus/corpus.ts';
import { serverWith } from '../../sources/http/client-of.ts';
import { reply } from '../../sources/http/nasty-server.ts';
import { mockHosts, studies, study } from './mock-hosts.ts';

const older: Entry = { title: 'Clocks and the order of events', authors: ['Ada Alfa'], year: 1978, doi: '10.1145/1.2' };
const published: Entry = {
  ...{
    title: 'Learning without recurrence',
    authors: ['Bea Bravo'],
    year: 2017,
    doi: '10.1145/3.4',
    arxiv: '1706.03762',
  },
  references: [older, older, { ...older, doi: '10.1145/5.6', title: 'Votes among unreliable machines' }],
};
const preprint: Entry = {
  title: 'A preprint of nobody else',
  authors: ['Cy Charlie'],
  year: 2019,
  arxiv: '1901.00001',
};
const entries = [older, published, preprint];
const lines = ['https://arxiv.org/abs/1706.03762', 'https://arxiv.org/abs/1901.00001'];
const found = ['doi:10.1145/3.4', 'arxiv:1901.00001'];

describe('OpenAlex', () => {
  const names = ['openalex'];
  const cited = studies(1, 12);
  const field = [...cited, study(20, { references: cited }), ...studies(30, 4)];
  const titles = studies(30, 4).map(({ title }) => title);

  it('is asked without a key that was not activated, with its own words in a warning', async () => {
    const { warnings, missing, papers, log } = await (await mockHosts(entries)).ingest(lines, {
      names,
      key: 'new-key',
    });
    expect(warnings).toEqual([
      expect.stringMatching(/^openalex: refuses: "Click the link in the e-mail .*without the key/),
    ]);
    expect([missing, papers]).toEqual([[], found]);
    expect(log.filter(({ status }) => status === 403)).toHaveLength(1);
  });

  it('finds a published work by the URL of its preprint', async () => {
    const hosts = await mockHosts(entries);
    const { log } = await hosts.ingest(lines, { names });
    expect(await hosts.paper('arxiv:1706.03762')).toMatchObject({
      ...{ id: 'doi:10.1145/3.4', status: 'full' },
      notes: { topics: ['Distributed systems and fault tolerance', 'Replication'] },
    });
    expect(log.filter(({ target }) => target.includes('locations.landing_page_url'))).toHaveLength(1);
  });

  it.each([429, 503])('goes on with identifiers when it refuses a search with %d', async (refusesSearches) => {
    const hosts = await mockHosts(field, { refusesSearches });
    const { log, missing, seconds } = await hosts.ingest(['10.1234/20', ...titles], { names });
    expect(await hosts.references('doi:10.1234/20')).toHaveLength(12);
    expect(log.filter(({ kind }) => kind === 'search')).toHaveLength(1);
    expect(new Set(missing.map(({ operation }) => operation))).toEqual(new Set(['search']));
    expect(seconds).toBeLessThan(5);
  });

  it('gives retracted and withdrawn works to a batch, to a title search and as references', async () => {
    const gone = [study(40, { retracted: true }), study(41, { filing: { isPulled: true } })];
    const [byTitle, reference] = [study(42, { retracted: true }), study(43, { retracted: true })];
    const hosts = await mockHosts([
      ...cited,
      ...gone,
      byTitle,
      reference,
      study(44, { references: [...studies(50, 9), reference] }),
    ]);
    await hosts.ingest([...[...gone, ...cited].map(({ doi }) => doi), byTitle.title, '10.1234/44'], { names });
    const findings = (await hosts.check()).filter(({ kind }) => kind === 'retracted');
    expect(findings.map(({ line }) => line)).toEqual([1, 2, 15]);
    expect(await hosts.paper('doi:10.1234/43')).toMatchObject({ retracted: true });
  });

  it('keeps credits for references, and searches for the rest as soon as there is a key', async () => {
    const hosts = await mockHosts(field, { keylessCredits: 30 });
    const keyless = await hosts.ingest(['10.1234/20', ...titles], { names });
    expect(keyless.log.map(({ kind }) => kind)).toEqual(['single', 'search', 'list']);
    expect(keyless.missing[0].detail).toContain('kept for references');
    const keyed = await hosts.ingest(['10.1234/20', ...titles], { names, key: 'standin-key' });
    expect(keyed.missing).toEqual([]);
    expect(keyed.papers).not.toContain(undefined);
  });
});

it.each([429, 406])('asks arXiv once a run when it refuses with %d, and finds its papers elsewhere', async (status) => {
  const hosts = await mockHosts(entries, { isArxivFull: status === 406 ? 406 : true });
  for (let run = 0; run < 2; run++) {
    const refused = await hosts.ingest(lines, { names: ['arxiv'] });
    expect(refused).toMatchObject({
      log: [{ status }],
      seconds: 0,
      missing: [{ source: 'arxiv', reason: 'throttled' }],
    });
  }
  expect(await hosts.ingest(lines)).toMatchObject({ papers: found, missing: [] });
});

it.each([200, 500])("stops at DBLP's bot challenge with status %d", async (dblpChallenge) => {
  const hosts = await mockHosts(entries, { dblpChallenge });
  const { log, missing } = await hosts.ingest(
    entries.map(({ title }) => title),
    { names: ['dblp'] },
  );
  expect(log).toHaveLength(1);
  expect(missing[0].detail).toContain('bot challenge');
});

it.each(['openalex', 'crossref', 'datacite', 's2'])('reports a URL of %s at which everything is 404', async (name) => {
  const urls = { [name]: (await serverWith(reply(404))).url };
  const { missing, requests } = await (await mockHosts([])).ingest([older.doi], { names: [name], urls });
  expect(missing).toMatchObject([{ source: name, reason: 'no-api' }]);
  expect(requests[name]).toMatchObject({ answered: 0, fromCache: 0 });
});

describe('Semantic Scholar', () => {
  it('gives the type of a conference paper whose first type is Book', async () => {
    const hosts = await mockHosts(entries);
    await hosts.ingest([older.doi], { names: ['s2'] });
    expect((await hosts.paper('doi:10.1145/1.2')).type).toBe('paper-conference');
  });

  it('says how often and why the papers of a list mention their references, and what each adds', async () => {
    const hosts = await mockHosts(entries);
    await hosts.ingest(lines);
    const [mentioned, twice] = await hosts.references('doi:10.1145/3.4');
    expect(mentioned).toMatchObject({
      cited: 'doi:10.1145/1.2',
      mentions: 1,
      intents: ['methodology'],
      influential: false,
    });
    expect(twice).toMatchObject({ cited: 'doi:10.1145/5.6' });
    expect((await hosts.paper('doi:10.1145/3.4'))?.notes).toMatchObject({
      ...{ adds: 'It is about this: Learning without recurrence.', addsSource: 'Semantic Scholar' },
    });
  });
});
