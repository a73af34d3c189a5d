/** The names that people may use for papers: short names, the beginnings of titles, topics. */

import { growingUint32 } from '../../lineage/arrays/growing-arrays.ts';
import { stringList } from '../../lineage/arrays/string-table.ts';
import { NameCollector, type NameIndex } from '../../lineage/facts/name-index.ts';
import type { PapersWithTopics } from '../../lineage/similarity/carried-topic.ts';
import type { StoredPaper } from '../../model/paper.ts';
import type { GraphStore } from '../../store/graph-store.ts';

export interface PaperNames {
  readonly shortNames: NameIndex;
  /** What stands before the colon of a title. */
  readonly beginnings: NameIndex;
  readonly topics: NameIndex;
}

/** The names of all papers, with what their numbers mean. */
export type NamedPapers = PaperNames & PapersWithTopics;

const longestBeginning = 30;

export class PaperNamesCollector {
  readonly #shortNames = new NameCollector();
  readonly #beginnings = new NameCollector();
  readonly #topics = new NameCollector();

  add(paper: number, { title, shortNames, status, notes }: StoredPaper): void {
    const colon = title.search(/:\s/);
    if (status === 'full' && colon > 0 && colon <= longestBeginning)
      this.#beginnings.add(paper, [title.slice(0, colon)]);
    this.#shortNames.add(paper, shortNames);
    this.#topics.add(paper, notes?.topics ?? []);
  }

  finish(paperCount: number): PaperNames {
    return {
      shortNames: this.#shortNames.finish(paperCount),
      beginnings: this.#beginnings.finish(paperCount),
      topics: this.#topics.finish(paperCount),
    };
  }
}

/** Reads them from the store, for a graph that is not held in memory. */
export async function readNamedPapers(store: GraphStore): Promise<NamedPapers> {
  const collector = new PaperNamesCollector();
  const ids: string[] = [];
  const notes = new Set<number>();
  const citations = growingUint32();
  for await (const batch of store.allPapers()) {
    const outlines = await store.outlines(batch.map(({ id }) => id));
    const timesCited = new Map(outlines.map(({ id, counts }) => [id, counts.citations]));
    for (const paper of batch) {
      collector.add(ids.length, paper);
      if (paper.notes?.level !== undefined) notes.add(ids.length);
      ids.push(paper.id);
      citations.push(timesCited.get(paper.id) ?? 0);
    }
  }
  const counts = citations.toArray();
  return { ...collector.finish(ids.length), notes, ids: stringList(ids), citationCount: (paper) => counts[paper]! };
}
