/** The concepts that come with Stemma, in a graph that has their papers. */
import { nameKey } from '../../lineage/facts/name-index.ts';
import type { Concept } from '../../model/concept.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { paperTitled } from './search.ts';

export interface KnownConcept extends Concept {
  /** Those of its papers that the graph has. */
  readonly ids: readonly string[];
}

export class KnownConcepts {
  readonly #store: GraphStore;
  readonly #byName: ReadonlyMap<string, Concept>;
  readonly #found = new Map<Concept, Promise<KnownConcept | undefined>>();

  constructor(store: GraphStore, concepts: readonly Concept[]) {
    this.#store = store;
    this.#byName = new Map(
      concepts.flatMap((concept) => [concept.name, ...concept.aliases].map((name) => [nameKey(name), concept])),
    );
  }

  /** Undefined too if the graph lacks most of its papers: "replication" means something else in biology. */
  async called(name: string): Promise<KnownConcept | undefined> {
    const concept = this.#byName.get(nameKey(name));
    if (concept === undefined) return undefined;
    if (!this.#found.has(concept)) this.#found.set(concept, this.#find(concept));
    return this.#found.get(concept);
  }

  async #find(concept: Concept): Promise<KnownConcept | undefined> {
    const found = await Promise.all(concept.papers.map((title) => paperTitled(this.#store, title)));
    const ids = found.flatMap((paper) => paper?.id ?? []);
    return 2 * ids.length > found.length ? { ...concept, ids } : undefined;
  }
}
