import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { importGraph } from '../../../../../ingest/pipeline/import/import-graph.ts';
import { importSnapshot } from '../../../../../ingest/pipeline/import/import-snapshot.ts';
import { worksNear } from '../../../../../ingest/pipeline/import/openalex-snapshot.ts';
import { ingest } from '../../../../../ingest/pipeline/ingest.ts';
import { doiOfWork, madeWorks } from '../../../../bench/data/made-snapshot.ts';
import { collect } from '../../../../support/store-fixtures.ts';
import { temporaryFolder, temporaryStores } from '../../../../support/temporary-store.ts';

type Step = { readonly step: string; readonly file?: number };

/** A work as the snapshot has it, with its null fields. */
function work(number: number, cites: readonly number[], fields: object = {}) {
  return {
    id: `https://openalex.org/W${number}`,
    doi: `https://doi.org/10.1000/W${number}`,
    title: `Work ${number}`,
    publication_year: 1990 + number,
    type: 'article',
    authorships: [{ author: { display_name: 'Ada Writer' }, raw_author_name: null }],
    primary_location: { source: null },
    primary_topic: null,
    keywords: [],
    abstract_inverted_index: { Words: [0] },
    referenced_works: cites.map((cited) => `https://openalex.org/W${cited}`),
    ...fields,
  };
}

const consensus = { primary_topic: { display_name: 'Distributed Consensus Protocols' } };
const venue = { primary_location: { source: { display_name: 'Symposium on Operating Systems' } } };
/** 1 ← 2 ← 3 ← 4, and 5 alone; W99 is in no part. */
const works = [
  work(1, [], consensus),
  work(2, [1, 99], { ...consensus, ...venue }),
  work(3, [2, 2, 3]),
  work(4, [3], consensus),
  work(5, []),
];

/** The folders of a snapshot: works in packed parts, and authors beside them. */
async function snapshot(): Promise<string> {
  const folder = await temporaryFolder();
  const lines = works.map((one) => `${JSON.stringify(one)}\n`);
  const parts = {
    'works/updated_date=2026-10-01/part_0000.gz': gzipSync(lines.slice(0, 2).join('')),
    'works/updated_date=2026-10-02/part_0000.gz': gzipSync(lines.slice(2).join('')),
    'works/deleted_ids.csv.gz': gzipSync('work_id,deleted_date\nhttps://openalex.org/W99,2026-09-23\n'),
    'authors/part_0000.gz': gzipSync('{"id":"https://openalex.org/A1"}\n'),
  };
  for (const [name, content] of Object.entries(parts)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return folder;
}

async function kept(slice: Parameters<typeof importSnapshot>[2]) {
  const stores = await temporaryStores();
  const report = await importSnapshot(stores, [await snapshot()], slice);
  const papers = (await collect(stores.graph.allPapers())).map(({ title }) => title);
  const citations = (await collect(stores.graph.allCitations())).map(({ citing, cited }) =>
    [citing, cited].map((id) => id.replace('doi:10.1000/w', '')).join(' → '),
  );
  return { report, papers, citations };
}

describe('a slice of the OpenAlex snapshot', () => {
  it('keeps citations among its papers, with years, topics and all identifiers, and counts those that lead outside', async () => {
    const stores = await temporaryStores();
    const report = await importSnapshot(stores, [await snapshot()], {});
    expect(report).toMatchObject({ papers: 5, stubs: 0, citations: 3, loops: 1, repeats: 1, outside: 1 });
    const [second] = (await stores.graph.papers(['doi:10.1000/w2'])).values();
    expect(second).toMatchObject({
      title: 'Work 2',
      year: 1992,
      venue: 'Symposium on Operating Systems',
      identifiers: { doi: '10.1000/w2', openalex: 'W2' },
      notes: { topics: ['Distributed Consensus Protocols'] },
    });
  });

  it('is chosen by topic, venue and years', async () => {
    expect((await kept({ topics: ['consensus'] })).papers.sort()).toEqual(['Work 1', 'Work 2', 'Work 4']);
    expect((await kept({ topics: ['consensus'] })).citations).toEqual(['2 → 1']);
    expect((await kept({ venues: ['operating systems'] })).papers).toEqual(['Work 2']);
    expect((await kept({ from: 1992, to: 1993 })).papers.sort()).toEqual(['Work 2', 'Work 3']);
  });

  it('is chosen by nearness to a reading list, so many citations away in both directions', async () => {
    const near = async (steps: number) => {
      const stores = await temporaryStores();
      const text = '- [Work 2](https://doi.org/10.1000/w2)\n';
      await ingest(stores, { lists: [{ origin: 'mine.md', name: 'mine.md', text }], collections: [], sources: [] });
      await importSnapshot(stores, [await snapshot()], { like: 'mine', steps });
      return (await collect(stores.graph.allPapers())).map(({ id }) => id.replace('doi:10.1000/w', '')).sort();
    };
    expect(await near(0)).toEqual(['2']);
    expect(await near(1)).toEqual(['1', '2', '3']);
    expect(await near(2)).toEqual(['1', '2', '3', '4']);
  });

  it('names a part that is cut off, an unknown list and a slice without works, and leaves the store as it was', async () => {
    const stores = await temporaryStores();
    const folder = await snapshot();
    await expect(importSnapshot(stores, [folder], { topics: ['botany'] })).rejects.toThrow(
      'None of the works in 2 files is wanted',
    );
    await expect(importSnapshot(stores, [folder], { like: 'none' })).rejects.toThrow('There is no list none');
    const cut = join(folder, 'works', 'updated_date=2026-10-03.gz');
    await writeFile(cut, gzipSync(JSON.stringify(work(6, []))).subarray(0, 60));
    await expect(importSnapshot(stores, [folder], {})).rejects.toThrow(cut);
    expect(await collect(stores.graph.allPapers())).toEqual([]);
  });

  it('keeps the newest version of a work that stands in two parts', async () => {
    const [stores, folder] = [await temporaryStores(), await snapshot()];
    await writeFile(
      join(folder, 'works/updated_date=2026-11-01.jsonl'),
      JSON.stringify(work(4, [1], { title: 'New' })),
    );
    expect(await importSnapshot(stores, [folder], {})).toMatchObject({ papers: 5, citations: 3, repeatedPapers: 1 });
    expect(stores.library.papers.followed(['doi:10.1000/w4'])).toMatchObject({
      papers: [{ title: 'New' }],
      citations: [{ cited: 'doi:10.1000/w1' }],
    });
  });

  it('does not take works for near because they all cite the record of deleted works', async () => {
    const file = join(await temporaryFolder(), 'works.jsonl');
    await writeFile(file, [1, 2].map((number) => JSON.stringify(work(number, [4285719527]))).join('\n'));
    expect(await worksNear([file], { works: new Set([1]), dois: new Set() }, 2, () => {})).toEqual(new Set([1]));
  });

  it('reads the same from lines in the usual shape, which are parsed in part, as from others', async () => {
    const usual = [...madeWorks(0, 1100, 1100)];
    const spaced = usual.map((line) => `${JSON.stringify(JSON.parse(line), null, 2).replaceAll('\n', ' ')}\r\n`);
    const read = async (lines: readonly string[]) => {
      const [stores, file] = [await temporaryStores(), join(await temporaryFolder(), 'works.jsonl')];
      await writeFile(file, lines.join(''));
      const near = await worksNear([file], { works: new Set(), dois: new Set([doiOfWork(60)]) }, 1, () => {});
      const report = await importSnapshot(stores, [file], {});
      return { near, report, papers: await collect(stores.graph.allPapers()) };
    };
    const expected = await read(spaced);
    expect(expected.near.size).toBeGreaterThan(5);
    expect(expected.report).toMatchObject({ papers: 1093, untitled: 6, repeatedPapers: 1 });
    expect(await read(usual)).toEqual(expected);
  });

  it.each([
    ['while reading', ({ file }: Step) => file === 2, {}, [2], 5],
    ['while storing', ({ step }: Step) => step === 'store', {}, [], 5],
    ['with another choice', ({ file }: Step) => file === 2, { to: 1993 }, [1, 2], 3],
  ])('reads only what it lacks after an interruption %s', async (_, isEnd, choice, readAgain, papers) => {
    const [stores, folder] = [await temporaryStores(), await snapshot()];
    const interrupt = (progress: Step) => {
      if (isEnd(progress)) throw new Error('interrupted');
    };
    await expect(importSnapshot(stores, [folder], {}, { onProgress: interrupt })).rejects.toThrow('interrupted');
    const steps: Step[] = [];
    await importSnapshot(stores, [folder], choice, { onProgress: (step) => steps.push(step) });
    expect(steps.flatMap(({ file }) => file ?? [])).toEqual(readAgain);
    expect(await stores.graph.size()).toEqual({ papers, citations: (await kept(choice)).citations.length });
    expect(existsSync(`${stores.library.location}.slice`)).toBe(false);
  });

  it('lets others write to the library while it reads and between its batches', async () => {
    const stores = await temporaryStores();
    const writes: Promise<string>[] = [];
    const onProgress = ({ step }: Step) => writes.push(stores.library.transaction(async () => step, 0));
    await importSnapshot(stores, [await snapshot()], {}, { onProgress });
    expect(await Promise.all(writes)).toEqual(['read', 'read', 'store', 'store']);
  });

  it('in Parquet says how to read it where DuckDB is missing', async (context) => {
    context.skip(existsSync('node_modules/@duckdb/node-api'), 'DuckDB is installed here');
    const file = join(await temporaryFolder(), 'part.parquet');
    await writeFile(file, 'PAR1');
    await expect(importSnapshot(await temporaryStores(), [file], {})).rejects.toMatchObject({
      code: 'not-supported',
      hint: expect.stringContaining('npm install --no-save @duckdb/node-api'),
    });
  });

  it('is not taken for another kind of graph, which would lose its citations', async () => {
    const file = join(await temporaryFolder(), 'works.jsonl');
    await writeFile(file, JSON.stringify(work(1, [])));
    await expect(importGraph(await temporaryStores(), [file], { name: 'works' })).rejects.toMatchObject({
      code: 'bad-input',
      hint: expect.stringContaining('--openalex'),
    });
  });
});
