/** What must hold in any field, checked on a real one that is not the demo: a reader's first questions, without right answers. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, it } from 'vitest';
import { openStemma } from '../../app/index.ts';
import { describeCorpus } from '../support/corpus.ts';
import { runCli } from '../support/run-cli.ts';
import { temporaryFolderForAll } from '../support/temporary-store.ts';

const raw = /title:[0-9a-f]{16}|\$\$|\\[a-z]{2}|\bp\[\d|\b[A-Z]\w+\.[A-Z]{1,3}\b|undefined|\[object/;
const topics = ['optimal transport', 'mean curvature flow', 'viscosity solutions', 'harmonic maps'];

describeCorpus('the first questions on the calculus of variations', (path) => {
  let stemma: Awaited<ReturnType<typeof openStemma>>;
  beforeAll(async () => {
    const home = await temporaryFolderForAll();
    const works = JSON.parse(gunzipSync(readFileSync(path('fields/calcvar/works.json.gz'))).toString());
    writeFileSync(join(home, 'works.jsonl'), works.map((work) => JSON.stringify(work)).join('\n'));
    await runCli(['import', 'works.jsonl', '--openalex'], { home });
    stemma = await openStemma({ home, offline: true });
    return () => stemma.close();
  });

  it('take author and year for the much-cited work, and show nothing raw', async () => {
    const { items } = await stemma.query('most-cited', { limit: 12 });
    for (const { paper } of items) {
      const name = `${paper.authors[0].name.split(' ').at(-1)} ${paper.year}`;
      const { roots, ambiguous = [] } = await stemma.query('tree', { of: name });
      expect(2 * roots[0].paper.counts.citations, name).toBeGreaterThanOrEqual(paper.counts.citations);
      expect([paper.title, ...ambiguous.map(({ message }) => message)].join()).not.toMatch(raw);
    }
    expect(items).toHaveLength(12);
  });

  it.each(topics)('give %s a story, and a plan with named stages and links', async (of) => {
    expect((await stemma.query('story', { of })).papers.length).toBeGreaterThanOrEqual(8);
    const { goal, stages } = await stemma.query('plan', { of });
    expect(goal).toMatchObject({ kind: 'topic' });
    expect(goal).not.toHaveProperty('thin');
    const papers = stages.flatMap((stage) => stage.papers.map(({ paper }) => paper));
    expect(papers.length).toBeGreaterThanOrEqual(7);
    expect(papers.filter(({ title, read }) => raw.test(title) || read === undefined)).toEqual([]);
    for (const { title } of stages) expect(title.toLowerCase().replace(of, '')).toMatch(/[a-z]{3}/);
  });
});
