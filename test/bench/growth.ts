/**
 * `npm run bench:growth [CASE…]`: what an ingest with default flags and no key costs against the mock server, what `--plan`
 * predicted, and how many of the available citations to the listed papers it got. `--citations 0` is the baseline.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openStore } from '../../graph/store/open-store.ts';
import { fieldCorpus, readWorks } from '../standin/corpus/field.ts';
import { madeUpCiters, madeUpWork } from '../standin/corpus/made-up-works.ts';
import { chanceOf } from '../standin/seeded.ts';
import { startStandin } from '../standin/start-standin.ts';
import { commandCost } from './command-cost.ts';
import { corpusWith } from './data/corpus-path.ts';

const data = corpusWith('fields');
if (data === undefined) throw new Error('Set STEMMA_CORPUS to a folder with fields/.');
const folder = mkdtempSync(join(tmpdir(), 'stemma-growth-'));
const field = (name: string) => ({
  works: readWorks(join(data, 'fields', name)),
  input: join(data, 'fields', name, 'list.md'),
});
const cases = {
  seed: () => ({
    works: [...field('crispr').works, ...madeUpCiters(2045435533, 400)],
    input: '10.1126/science.1225829',
  }),
  ptsd: () => field('ptsd'),
  vis: () => field('vis'),
  'vis-100': () => {
    const { works } = field('vis');
    return { works, input: listOf(works.filter(({ cited_by_count }) => cited_by_count >= 10).slice(-100)) };
  },
  'heavy-100': () => {
    const works = heavyField();
    return { works, input: listOf(works.slice(8000, 8100)) };
  },
};

/** Two thirds of the lines have a DOI. */
function listOf(works): string {
  const lines = works.map(
    ({ display_name, doi }, at) => `- [${display_name}](${at % 3 === 0 ? `https://papers.example/${at}.pdf` : doi})`,
  );
  writeFileSync(join(folder, 'list.md'), `# Papers\n\n${lines.join('\n')}\n`);
  return join(folder, 'list.md');
}

/** 20,000 made-up works with 40 references each, and the authors, abstracts and locations of real life-science papers. */
function heavyField() {
  const real = field('crispr').works.filter(({ authorships }) => authorships !== undefined);
  return Array.from({ length: 20_000 }, (_, at) => {
    const { authorships, abstract_inverted_index, locations, keywords, primary_location } = real[at % real.length];
    const cites = Array.from({ length: Math.min(at, 40) }, (_, n) => 1 + Math.floor(at * chanceOf(at, n)));
    return madeUpWork(at + 1, 1986 + Math.floor(at / 500), cites, {
      authorships,
      abstract_inverted_index,
      locations,
      keywords,
      primary_location,
    });
  });
}

async function coverage(home: string, corpus): Promise<string> {
  const store = await openStore(join(home, 'stemma.db'));
  const [list] = await store.lists();
  const { entries } = await store.list(list.id);
  const listed = [...(await store.papers(entries.flatMap(({ papers }) => papers))).values()];
  const { papers, citations } = await store.size();
  await store.close();
  const known = listed.reduce((sum, { counts }) => sum + counts.citations, 0);
  const available = listed.flatMap(({ identifiers }) =>
    corpus.citations(corpus.find(identifiers.openalex) ?? {}),
  ).length;
  return `${papers} papers, ${citations} citations; ${known} of ${available} citations to the list (${Math.round((100 * known) / available)} %)`;
}

async function measure(corpus, args: readonly string[]): Promise<string> {
  const mock = await startStandin({ corpus, holes: false, crowding: 0 });
  try {
    const env = { ...mock.env, STEMMA_OFFLINE: '0', STEMMA_HOME: mkdtempSync(join(folder, 'home-')) };
    const { stages } = JSON.parse((await commandCost([...args, '--plan', '--json'], env)).output);
    const planned = (what) => stages.flatMap(({ requests }) => requests).reduce((sum, each) => sum + each[what], 0);
    const { cost } = await commandCost(args, env);
    const credits = mock.log.filter(({ service }) => service === 'openalex').reduce((sum, each) => sum + each.cost, 0);
    return `${mock.log.length} requests (planned ${planned('requests')}), ${credits} credits (planned ${planned('credits')}), ${cost}\n    ${await coverage(env.STEMMA_HOME, corpus)}`;
  } finally {
    await mock.close();
  }
}

try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(cases)) {
    const { works, input } = cases[name]();
    const corpus = fieldCorpus(works);
    const [usual, baseline] = await Promise.all(
      [[], ['--citations', '0']].map((flags) => measure(corpus, ['ingest', input, ...flags])),
    );
    console.log(`${name}\n  default: ${usual}\n  --citations 0: ${baseline}`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
