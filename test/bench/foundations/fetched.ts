/** Fetches a topic into an empty home, from a mock server that serves a whole field. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEngine, openStore, type Paper } from '../../../graph/index.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import type { Corpus } from '../../standin/corpus/corpus.ts';
import { fieldCorpus } from '../../standin/corpus/field.ts';
import { startStandin } from '../../standin/start-standin.ts';
import { commandCost } from '../command-cost.ts';

export interface Fetched {
  readonly plan: readonly Paper[];
  readonly requests: number;
  readonly credits: number;
  /** From the command's start until the plan is there. */
  readonly seconds: number;
  /** Requests of the same command run again. */
  readonly repeated: number;
}

const latencyMs = 300;

/** The field as OpenAlex would have it. Works without a record that are cited once are left out, to save memory. */
export async function corpusOf(store: GraphStore): Promise<Corpus> {
  const references = new Map<string, string[]>();
  const citers = new Map<string, number>();
  for await (const batch of store.allCitations()) {
    for (const { citing, cited } of batch) {
      (references.get(citing) ?? references.set(citing, []).get(citing)!).push(cited);
      citers.set(cited, (citers.get(cited) ?? 0) + 1);
    }
  }
  const papers = [];
  for await (const batch of store.allPapers()) {
    papers.push(...batch.filter(({ id, status }) => status === 'full' || (citers.get(id) ?? 0) > 1));
  }
  const urls = new Map(papers.map(({ id }, at) => [id, `https://openalex.org/W${1000 + at}`]));
  return fieldCorpus(
    papers.map(({ id, identifiers: { doi }, title, year, type, authors, venue, abstract, reportedCitationCount }) => ({
      id: urls.get(id),
      doi: doi === undefined ? null : `https://doi.org/${doi}`,
      display_name: title,
      publication_year: year,
      type: type === 'book' ? 'book' : 'article',
      authorships: authors.map(({ name }) => ({ raw_author_name: name, author: { display_name: name } })),
      primary_location: { source: venue === null ? null : { display_name: venue } },
      abstract_inverted_index: abstract === null ? null : invert(abstract),
      cited_by_count: reportedCitationCount ?? citers.get(id) ?? 0,
      referenced_works: (references.get(id) ?? []).flatMap((cited) => urls.get(cited) ?? []),
    })),
  );
}

function invert(text: string): Record<string, number[]> {
  const places = new Map<string, number[]>();
  for (const [at, word] of text.split(/\s+/).entries()) places.set(word, [...(places.get(word) ?? []), at]);
  return Object.fromEntries(places);
}

/** @throws Error with the command's message when the topic is refused */
export async function fetchAndPlan(corpus: Corpus, topic: string): Promise<Fetched> {
  const mock = await startStandin({ corpus, holes: false, latencyMs });
  const home = mkdtempSync(join(tmpdir(), 'stemma-fetched-'));
  const ingest = () =>
    commandCost(['ingest', `topic: ${topic}`], { ...mock.env, STEMMA_OFFLINE: '0', STEMMA_HOME: home });
  try {
    const started = performance.now();
    await ingest();
    const engine = openEngine({ store: await openStore(join(home, 'stemma.db')) });
    const { stages } = await engine.plan({ of: (await engine.subjects(topic))[0] }).finally(() => engine.close());
    const seconds = (performance.now() - started) / 1000;
    const requests = mock.log.length;
    const credits = mock.log.filter(({ service }) => service === 'openalex').reduce((sum, { cost }) => sum + cost, 0);
    await ingest();
    const plan = stages.flatMap(({ papers }) => papers.map(({ paper }) => paper));
    return { plan, requests, credits, seconds, repeated: mock.log.length - requests };
  } finally {
    await mock.close();
    rmSync(home, { recursive: true });
  }
}
