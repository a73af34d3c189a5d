/**
 * `npm run bench:topics`: fetches the topic of each survey, and compares what comes with the survey's references.
 * The source is the graph around the surveys, searched by BM25 over its titles; no survey is in it. Needs `STEMMA_CORPUS`.
 */
import { join } from 'node:path';
import { distinctWords } from '../../graph/model/words.ts';
import type { SourceRecord } from '../../ingest/evidence.ts';
import { FoundWorks } from '../../ingest/pipeline/online/found-works.ts';
import { Stages } from '../../ingest/pipeline/online/stages.ts';
import { fetchTopic } from '../../ingest/pipeline/topic/fetch-topic.ts';
import { separateGroups } from '../../ingest/pipeline/topic/meanings.ts';
import type { MetadataSource } from '../../ingest/sources/metadata-source.ts';
import { type PlainPaper, readPapers } from './answers/benchmark-graph.ts';
import { mean } from './answers/figures.ts';
import { readLines } from './answers/files.ts';
import type { Survey } from './answers/surveys.ts';

const minReferences = 40;
/** The year in which the graph ends. */
const thisYear = 2025;
/** A survey's topic is its title without these words. */
const genre = /\b(?:surveys?|reviews?|comprehensive|overview|tutorial|systematic|literature)\b/gi;
const keyOf = (at: number): string => `openalex:W${at}`;
const placeOf = (key: string): number => Number(key.slice('openalex:W'.length));

/** Knows the papers that have a title. */
function graphSource(papers: readonly PlainPaper[], citers: readonly number[][], hidden: Set<number>): MetadataSource {
  const isKnown = (at: number): boolean => papers[at]!.title !== null && !hidden.has(at);
  const words = papers.map(({ title }, at) => (isKnown(at) ? distinctWords(title!) : []));
  const index = new Map<string, number[]>();
  for (const [at, own] of words.entries()) {
    for (const word of own) (index.get(word) ?? index.set(word, []).get(word)!).push(at);
  }
  const lengths = words.map(({ length }) => length).filter((length) => length > 0);
  const usualLength = mean(lengths);
  const record = (at: number) =>
    ({
      ...{ key: keyOf(at), source: 'openalex', title: papers[at]!.title, year: papers[at]!.year, authors: [] },
      identifiers: { openalex: `W${at}` },
      referencesStatus: papers[at]!.references.length > 0 ? 'known' : 'none-reported',
      reportedCitationCount: citers[at]!.length,
    }) as SourceRecord;
  return {
    name: 'openalex',
    capabilities: { identifiers: ['openalex'], needsNetwork: true, filtersCitations: true, searchesForAllWords: true },
    lookUp: async (keys) =>
      new Map(keys.filter((key) => isKnown(placeOf(key))).map((key) => [key, [record(placeOf(key))]])),
    references: async (key) =>
      papers[placeOf(key)]!.references.map((at, order) => ({
        ...{ record: key, order, raw: `https://openalex.org/W${at}`, title: null },
        identifiers: { openalex: `W${at}` },
      })),
    async searchTopic({ words: text, limit, onlyReviews, mostCited }) {
      if (mostCited === true) {
        const wanted = distinctWords(text);
        const having = (index.get(wanted[0]!) ?? []).filter((at) => words[at]!.join(' ').includes(wanted.join(' ')));
        return having
          .sort((a, b) => citers[b]!.length - citers[a]!.length || a - b)
          .slice(0, limit)
          .map(record);
      }
      const scores = new Map<number, number>();
      for (const holders of distinctWords(text).map((word) => index.get(word) ?? [])) {
        const rarity = Math.log(1 + (lengths.length - holders.length + 0.5) / (holders.length + 0.5));
        for (const at of holders)
          scores.set(at, (scores.get(at) ?? 0) + (rarity * 2.2) / (1.3 + (0.9 * words[at]!.length) / usualLength));
      }
      const ranked = onlyReviews === true ? [] : [...scores].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
      return ranked.slice(0, limit).map(([at]) => record(at));
    },
    async citations(key, limit, _, { orCiting = [], since = '0' } = {}) {
      const all = new Set([key, ...orCiting].flatMap((one) => citers[placeOf(one)]!));
      const recent = [...all].filter((at) => isKnown(at) && (papers[at]!.year ?? 0) >= Number.parseInt(since, 10));
      return recent
        .sort((a, b) => citers[b]!.length - citers[a]!.length || a - b)
        .slice(0, limit)
        .map(record);
    },
  } as MetadataSource;
}

async function main(folder: string): Promise<void> {
  const [papers, surveys] = [readPapers(folder)!, readLines<Survey>(folder, 'surveys.jsonl')!];
  const places = new Map(papers.map(({ id }, at) => [id, at]));
  const citers = papers.map((): number[] => []);
  for (const [at, { references }] of papers.entries()) for (const cited of references) citers[cited]!.push(at);
  const source = graphSource(papers, citers, new Set(surveys.flatMap(({ id }) => places.get(id) ?? [])));
  const rows = new Map<string, number[][]>();
  let [measured, divided] = [0, 0];
  for (const { title, references } of surveys) {
    const wanted = references.flatMap(({ id }) => places.get(id) ?? []).filter((at) => papers[at]!.title !== null);
    if (wanted.length < minReferences) continue;
    const classics = wanted.toSorted((a, b) => citers[b]!.length - citers[a]!.length || a - b).slice(0, 10);
    const asking = { found: new FoundWorks(), stages: new Stages(), signal: undefined };
    const topic = await fetchTopic(
      { words: title.replace(genre, ''), takesAllMeanings: true },
      { sources: [source], thisYear },
      asking,
    );
    const note = (row: string, gathered: readonly SourceRecord[], first: readonly SourceRecord[]): void => {
      const has = new Set(gathered.map(({ key }) => placeOf(key)));
      const share = (some: readonly number[]): number => some.filter((at) => has.has(at)).length / some.length;
      const precision = first.slice(0, 20).filter(({ key }) => wanted.includes(placeOf(key))).length / 20;
      rows.set(row, [...(rows.get(row) ?? []), [has.size, share(classics), share(wanted), precision]]);
    };
    const [hits, cited] = [topic.hits, topic.cited].map((works) => works.map(({ record }) => record));
    note('search hits', hits!, hits!);
    note('and the works that they cite most', [...hits!, ...cited!], topic.keyPapers);
    note('and recent work', topic.edge.records, topic.keyPapers);
    measured++;
    divided += Number(separateGroups(topic.hits.filter(({ cites }) => cites.length > 0)).length > 1);
  }
  console.log(`| gathered | papers | ten most cited references | all references | precision of the first 20 |`);
  for (const [row, values] of rows) {
    const [size, ...shares] = values[0]!.map((_, column) => mean(values.map((value) => value[column]!)));
    console.log(`| ${row} | ${Math.round(size!)} | ${shares.map((share) => share.toFixed(3)).join(' | ')} |`);
  }
  console.log(`${measured} surveys. The hits of ${divided} fall into groups that hardly cite the same works.`);
}

if (process.env.STEMMA_CORPUS === undefined) {
  console.error('usage: STEMMA_CORPUS=… npm run bench:topics');
  process.exitCode = 2;
} else await main(join(process.env.STEMMA_CORPUS, 'benchmarks'));
