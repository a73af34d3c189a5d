/** Records that OpenAlex has wrong, as reported of the live service, and lines that contradict their identifier. */
import { describe, expect, it } from 'vitest';
import { describeOnline } from '../../../../../app/online.ts';
import { registrations } from '../../../../../ingest/index.ts';
import { mockHosts, studies, study } from './mock-hosts.ts';

const supplements = {
  title: 'A pipeline for trustworthy health supplement content',
  authors: ['Eva Nagy'],
  year: 2025,
  doi: '10.4230/health',
};
const bert = {
  ...{ title: 'BERT: Pre-training of Deep Bidirectional Transformers', authors: ['Jacob Devlin'], year: 2018 },
  ...{ arxiv: '1810.04805', type: 'article', filing: { misfiled: supplements } },
};
const thought = {
  ...{ title: 'Chain-of-Thought Prompting Elicits Reasoning', authors: ['Jason Wei'], year: 2022 },
  ...{ arxiv: '2201.11903', type: 'article', filing: { misfiled: { title: 'BNAI, NO-TOKEN, and MIND-UNITY' } } },
};
const attention = {
  ...{ title: 'Attention Is All You Need', authors: ['Ashish Vaswani'], year: 2017, arxiv: '1706.03762' },
  ...{ type: 'article', filing: { misfiled: { year: 2025, doi: '10.65215/2q58a426' } } },
};
const reposts = ['2q58a426', 'r5bs2d54'].map((name) => ({
  ...{ title: attention.title, authors: attention.authors, year: 2025, type: 'article' },
  ...{ doi: `10.65215/${name}`, filing: { isDeleted: true } },
}));

describe("another paper's title", () => {
  it.each([
    ['listed', ['arXiv:1810.04805', 'arXiv:2201.11903']],
    ['cited', ['10.1234/1']],
  ])("gives way to the registry's for %s works, and is reported", async (_, lines) => {
    const hosts = await mockHosts([bert, thought, supplements, study(1, { year: 2023, references: [bert, thought] })]);
    const { corrections } = await hosts.ingest(lines);
    for (const { arxiv, title, year, authors } of [bert, thought]) {
      const expected = { id: `arxiv:${arxiv}`, title, year, authors: [{ name: authors[0] }] };
      expect(await hosts.paper(`arxiv:${arxiv}`)).toMatchObject(expected);
    }
    expect(await hosts.paper(`doi:${supplements.doi}`)).toBeUndefined();
    expect(corrections).toHaveLength(2);
    expect(corrections[1]).toContain('openalex calls it "BNAI');
  });

  it("gives way to Crossref's for a DOI", async () => {
    const hosts = await mockHosts([
      study(1, { filing: { misfiled: { title: supplements.title } }, references: studies(2, 3) }),
    ]);
    await hosts.ingest(['10.1234/1']);
    expect(await hosts.paper('doi:10.1234/1')).toMatchObject({ title: study(1).title });
  });
});

describe('a repost', () => {
  it.each(['arXiv:1706.03762', attention.title])('gives neither its date nor its DOI to "%s"', async (line) => {
    const hosts = await mockHosts([attention, ...reposts]);
    const { papers } = await hosts.ingest([line]);
    expect(papers).toEqual(['arxiv:1706.03762']);
    const paper = await hosts.paper(papers[0]);
    expect([paper.year, paper.identifiers.doi]).toEqual([2017, undefined]);
    expect(await hosts.paper('doi:10.65215/r5bs2d54')).toBeUndefined();
  });

  it('is not suspected of a journal version, nor of a preprint that nothing precedes', async () => {
    const late = study(1, { arxiv: '1501.00001', year: 2019, type: 'article-journal' });
    const fresh = {
      title: 'Gene drives in island mice',
      authors: ['Ada Alfa'],
      year: 2025,
      doi: '10.1101/9',
      type: 'article',
    };
    const hosts = await mockHosts([late, fresh]);
    const { papers, corrections } = await hosts.ingest(['arXiv:1501.00001', fresh.title]);
    expect([papers, corrections]).toEqual([['doi:10.1234/1', 'doi:10.1101/9'], undefined]);
  });
});

it('reports a line whose identifier leads to another paper, but not a nickname', async () => {
  const hosts = await mockHosts(studies(1, 2));
  const lines = [
    '- [Deep residual learning for image recognition](https://doi.org/10.1234/1)',
    '- [ResNet](https://doi.org/10.1234/2)',
  ];
  const { listWarnings } = await hosts.ingest(lines, { name: 'list.md' });
  expect(listWarnings).toEqual([
    expect.stringMatching(/^line 1 says "Deep residual .* leads to "Replicated logs, study number 1"/),
  ]);
  expect(await hosts.check()).toMatchObject([{ kind: 'other-paper', line: 1 }]);
});

it('requests dead reference ids singly only among the most cited, and counts the rest', async () => {
  const dead = studies(100, 260).map((entry) => ({ ...entry, filing: { isDeleted: true } }));
  const merged = study(50, { filing: { mergedId: 'W9' } });
  const hosts = await mockHosts([
    study(1, { references: [merged, ...dead] }),
    study(2, { references: [merged] }),
    merged,
    ...dead,
  ]);
  const { drops } = await hosts.ingest(['10.1234/1', '10.1234/2'], { names: ['openalex'] });
  expect(drops.openalex).toEqual({ deleted: 199, 'passed-over': 61 });
  expect(await hosts.references('doi:10.1234/2')).toHaveLength(1);
});

it('does not wait for citing sentences when Semantic Scholar refuses, and says that only they are missing', async () => {
  const paper = study(1, { references: studies(2, 3) });
  const hosts = await mockHosts([paper, study(9, { references: [paper] })], { crowding: 1 });
  const parts = await hosts.ingest(['10.1234/1']);
  expect(parts.missing).toEqual([]);
  expect(parts.seconds).toBeLessThan(5);
  const said = describeOnline(parts, { open: { sources: [], registrations, withoutKey: new Set(['s2']) } }).join(' ');
  expect(said).toMatch(/did not send all citing sentences.*too many requests.*STEMMA_S2_KEY/);
  expect(said).not.toMatch(/preprints|Missing/);
});

it('says that preprints lack their citations when Semantic Scholar refuses, and names the key and --pdfs', async () => {
  const hosts = await mockHosts([{ ...thought, filing: {} }], { crowding: 1 });
  const parts = await hosts.ingest(['arXiv:2201.11903']);
  const open = { sources: [], registrations, withoutKey: new Set(['s2']) };
  expect(describeOnline(parts, { open }).join(' ')).toMatch(/STEMMA_S2_KEY.*recent preprints.*--pdfs/);
});
