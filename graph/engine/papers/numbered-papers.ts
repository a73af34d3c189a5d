/** Turns the paper numbers of algorithms into the papers that answers show. */
import type { Paper } from '../../answers/paper.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, StaleGraphError } from '../memory/loaded-graph.ts';
import { byYearThenId } from './paper-order.ts';
import { toPaper } from './to-paper.ts';
import { withLabels } from './with-labels.ts';

export class NumberedPapers {
  readonly #loaded: LoadedGraph;
  readonly #papers: ReadonlyMap<string, Paper>;

  private constructor(loaded: LoadedGraph, papers: ReadonlyMap<string, Paper>) {
    this.#loaded = loaded;
    this.#papers = papers;
  }

  /** @throws StaleGraphError when one of them was merged away meanwhile */
  static async fetch(store: GraphStore, loaded: LoadedGraph, numbers: Iterable<number>): Promise<NumberedPapers> {
    const ids = [...new Set(numbers)].map((number) => loaded.graph.ids.at(number));
    const stored = await store.papers(ids);
    const papers = ids.map((id) => {
      const paper = stored.get(id);
      if (paper === undefined || paper.id !== id) throw new StaleGraphError(id);
      return toPaper(paper, paper.counts);
    });
    return new NumberedPapers(loaded, new Map((await withLabels(loaded, papers)).map((paper) => [paper.id, paper])));
  }

  paper(number: number): Paper {
    return this.#papers.get(this.id(number))!;
  }

  id(number: number): string {
    return this.#loaded.graph.ids.at(number);
  }

  ids(numbers: readonly number[]): string[] {
    return numbers.map((number) => this.id(number));
  }

  /** All that were fetched, by year, then id. */
  all(): Paper[] {
    return [...this.#papers.values()].sort(byYearThenId);
  }
}
