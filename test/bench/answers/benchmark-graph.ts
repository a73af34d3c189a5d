/** The graph around the surveys: `graph-ids`, `graph-citations` and `graph-papers` of a folder of benchmarks. */

import type { CitationGraph } from '../../../graph/lineage/arrays/citation-graph.ts';
import { type TitleWords, titleWords, type WordIndex, wordIndex } from '../../../graph/lineage/facts/title-words.ts';
import { buildGraph } from '../../../graph/lineage/loading/build-graph.ts';
import type { PaperRow } from '../../../graph/lineage/loading/collect-topology.ts';
import { readText } from './files.ts';

export interface PlainPaper {
  readonly id: string;
  readonly year: number | null;
  readonly title: string | null;
  readonly references: readonly number[];
}

export interface TitledGraph {
  readonly graph: CitationGraph;
  readonly titles: readonly (string | null)[];
  readonly words: WordIndex & TitleWords;
  readonly numberOf: ReadonlyMap<string, number>;
}

/** The papers as the files have them; references are places in the list. Null when the folder has no graph. */
export function readPapers(folder: string): PlainPaper[] | null {
  const ids = readText(folder, 'graph-ids.txt')?.trimEnd().split('\n');
  const citations = readText(folder, 'graph-citations.txt');
  const described = readText(folder, 'graph-papers.tsv');
  if (ids === undefined || citations === null || described === null) return null;
  const facts = new Map(
    described.split('\n').map((line) => {
      const [id, year, , , , , title] = line.split('\t');
      return [id!, { year: year ? Number(year) : null, title: title ?? null }] as const;
    }),
  );
  const references = readReferences(citations);
  return ids.map((id, at) => ({
    id,
    year: facts.get(id)?.year ?? null,
    title: facts.get(id)?.title ?? null,
    references: references.get(at) ?? [],
  }));
}

/** A line is the citing paper, then the cited ones, each as the difference to the one before. */
function readReferences(text: string): Map<number, number[]> {
  return new Map(
    text.split('\n').flatMap((line) => {
      if (line === '') return [];
      const [citing, ...differences] = line.split(' ').map(Number);
      let cited = 0;
      return [[citing!, differences.map((difference) => (cited += difference))] as const];
    }),
  );
}

/** @param timePolicy off: every citation counts, as the protocol of the surveys has it */
export function toTitledGraph(papers: readonly PlainPaper[], timePolicy: 'on' | 'off'): TitledGraph {
  const rows = papers.map(
    ({ id, year, title, references }, handle): PaperRow => ({
      handle,
      id,
      year,
      publishedOn: null,
      stub: title === null,
      references,
    }),
  );
  const { graph } = buildGraph(rows, { timePolicy });
  const numberOf = new Map([...graph.ids].map((id, number) => [id, number]));
  const titles = new Array<string | null>(papers.length).fill(null);
  for (const { id, title } of papers) titles[numberOf.get(id)!] = title;
  const words = titleWords(titles);
  return { graph, titles, words: { ...words, ...wordIndex(words) }, numberOf };
}
