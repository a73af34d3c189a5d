/**
 * Holds the graph's arrays in memory. Compares the store's change counter on every question and reloads stale arrays,
 * once for all waiting questions. A graph that is too large is not held: then each answer is made from a scope of its
 * own, or refused.
 */

import { buildFromTopology } from '../lineage/build-graph.ts';
import type { CitationGraph } from '../lineage/citation-graph.ts';
import { TopologyCollector } from '../lineage/collect-topology.ts';
import { type PaperNumbers, paperNumbers } from '../lineage/paper-numbers.ts';
import { isStemmaError, StemmaError } from '../model/errors.ts';
import type { GraphStore, StoreStats } from '../store/graph-store.ts';
import { followChanges } from './follow-changes.ts';
import { type KnownPapers, readKnownPapers, toFacts } from './load-facts.ts';
import { type LoadedGraph, StaleGraphError } from './loaded-graph.ts';
import { type NamedPapers, readNamedPapers } from './names/paper-names.ts';
import { nextTurn } from './next-turn.ts';
import { reasonFor, refusal, type ScopeLimits } from './scope.ts';
import type { ScopeRequest } from './scope-walks.ts';
import type { SnapshotFile } from './snapshot-file.ts';

/** What a question needs when the graph is too large to be held in memory. */
export type Need =
  /** A part of it, loaded for this one answer. */
  | { readonly scope: (request: ScopeRequest) => Promise<LoadedGraph> }
  /** The whole graph: the question is refused with this reason. */
  | { readonly whole: string };

/** Where arrays and facts are kept for the next start. */
export interface GraphSnapshots {
  readonly graph: SnapshotFile<CitationGraph>;
  readonly papers: SnapshotFile<KnownPapers>;
}

export interface HolderOptions {
  /** A graph with more citations than this is not held. */
  readonly maxCitations: number;
  /** Bounds of a scope. */
  readonly scopeLimits: ScopeLimits;
}

const attempts = 3;
/** Without a change for so long, what followed the last ones is kept for the next start. */
const quietMs = 60_000;

export class GraphHolder {
  readonly #store: GraphStore;
  readonly #snapshots: GraphSnapshots | undefined;
  readonly #options: HolderOptions;
  #size: (Pick<StoreStats, 'papers' | 'citations'> & { readonly version: number }) | undefined;
  #loaded: LoadedGraph | undefined;
  #loading: Promise<LoadedGraph> | undefined;
  #known: { readonly papers: KnownPapers; readonly version: number } | undefined;
  #saving: { readonly save: () => void; readonly timer: NodeJS.Timeout } | undefined;

  constructor(store: GraphStore, snapshots: GraphSnapshots | undefined, options: HolderOptions) {
    this.#store = store;
    this.#snapshots = snapshots;
    this.#options = options;
  }

  /** Loads the arrays, and what is known of papers, unless the graph is too large. Returns its size. */
  async warmUp(): Promise<{ readonly papers: number; readonly citations: number }> {
    const size = await this.#sizeAt(await this.#store.version());
    if (this.#isTooLarge(size)) return { papers: size.papers, citations: size.citations };
    const { graph, facts } = await this.#whole();
    await facts([]);
    return { papers: graph.paperCount, citations: graph.citationCount };
  }

  /** Whether the whole graph is small enough to be held. */
  async isHeld(): Promise<boolean> {
    return !this.#isTooLarge(await this.#sizeAt(await this.#store.version()));
  }

  /** What papers are called; of a graph that is not held, from the store. */
  async names(): Promise<NamedPapers> {
    return (await this.isHeld()) ? (await this.#whole()).names() : readNamedPapers(this.#store);
  }

  async #graphFor(need: Need, signal: AbortSignal | undefined): Promise<LoadedGraph> {
    const version = await this.#store.version();
    if (this.#loaded?.version === version) return this.#loaded;
    const size = await this.#sizeAt(version);
    if (!this.#isTooLarge(size)) return this.#whole();
    const { maxCitations, scopeLimits: limits } = this.#options;
    if ('whole' in need) throw refusal(need.whole, size, maxCitations);
    // Arrays of when the graph was smaller would only take memory from now on.
    this.#loaded = undefined;
    return need.scope({ store: this.#store, version, limits, reason: reasonFor(size, maxCitations), signal });
  }

  #isTooLarge({ citations }: Pick<StoreStats, 'citations'>): boolean {
    return citations > this.#options.maxCitations;
  }

  async #sizeAt(version: number): Promise<Pick<StoreStats, 'papers' | 'citations'>> {
    if (this.#size?.version === version) return this.#size;
    this.#size = { ...(await this.#store.size()), version };
    return this.#size;
  }

  /** The arrays of the whole graph as of now. */
  async #whole(): Promise<LoadedGraph> {
    for (;;) {
      const version = await this.#store.version();
      if (this.#loaded?.version === version) return this.#loaded;
      this.#loading ??= this.#load().finally(() => {
        this.#loading = undefined;
      });
      const loaded = await this.#loading;
      // Yield, so that the questions that waited for this load do not block the event loop together.
      await nextTurn();
      // A load that was under way may have begun before the change that this request has seen.
      if (loaded.version >= version) return loaded;
    }
  }

  /**
   * Runs an answer that reads both arrays and store, again when the store changed in between, so that the two belong
   * together. While an ingest commits faster than answers are made, the last attempt stands: it may lack papers that
   * were merged away meanwhile.
   * @param signal ends the work at its next step; the answer then rejects with its reason
   * @throws StemmaError `store-busy` when even the last attempt met papers that the arrays lack; `not-supported` when the
   *   question needs the whole of a graph that is not held
   */
  async consistently<T>(
    need: Need,
    answer: (loaded: LoadedGraph) => Promise<T>,
    signal: AbortSignal | undefined,
  ): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        const loaded = await this.#graphFor(need, signal);
        signal?.throwIfAborted();
        const result = await answer(loaded);
        if (attempt === attempts || (await this.#store.version()) === loaded.version) return result;
      } catch (error) {
        if (!(error instanceof StaleGraphError)) throw error;
        if (attempt === attempts) {
          throw new StemmaError('store-busy', 'The graph kept changing while the answer was computed.', {
            hint: 'Ask again in a moment.',
          });
        }
      }
    }
  }

  /** What is held follows the store's changes; only where it cannot, the snapshot or all of the store is read. */
  async #load(): Promise<LoadedGraph> {
    const version = await this.#store.version();
    const held = this.#loaded;
    const followed = held === undefined ? null : await followChanges(this.#store, held);
    const known = this.#known?.version === held?.version ? this.#known?.papers : undefined;
    if (followed !== null) {
      const papers = known === undefined ? undefined : await followed.followFacts(known);
      this.#known = papers && { papers, version };
      this.#saveLater(followed.graph, version);
      return this.#hold(followed.graph, followed.numberOf, version);
    }
    const graph = (await this.#snapshots?.graph.read(version)) ?? (await this.#build(version));
    return this.#hold(graph, paperNumbers(graph.ids), version);
  }

  #hold(graph: CitationGraph, numberOf: PaperNumbers, version: number): LoadedGraph {
    const { citationOffsets } = graph;
    const citationCount = (paper: number): number => citationOffsets[paper + 1]! - citationOffsets[paper]!;
    const papers = once(() => this.#knownPapers(version, graph, numberOf));
    const facts = once(async () => toFacts(graph, await papers()));
    const names = async () => ({
      ...(await papers()).names,
      notes: (await papers()).notes,
      ids: graph.ids,
      citationCount,
    });
    this.#loaded = { graph, version, numberOf, citationCount, facts, names, scope: null };
    return this.#loaded;
  }

  async #knownPapers(version: number, graph: CitationGraph, numberOf: PaperNumbers): Promise<KnownPapers> {
    if (this.#known?.version === version) return this.#known.papers;
    const kept = await this.#snapshots?.papers.read(version);
    const papers = kept ?? (await readKnownPapers(this.#store, graph, numberOf));
    this.#known = { papers, version };
    if (kept === undefined && (await this.#store.version()) === version) this.#snapshots?.papers.write(papers, version);
    return papers;
  }

  /** Changes come in rows, and a snapshot of each would cost more than following it. */
  #saveLater(graph: CitationGraph, version: number): void {
    clearTimeout(this.#saving?.timer);
    const save = () => {
      this.#saving = undefined;
      this.#snapshots?.graph.write(graph, version);
      if (this.#known?.version === version) this.#snapshots?.papers.write(this.#known.papers, version);
    };
    this.#saving = { save, timer: setTimeout(save, quietMs).unref() };
  }

  async #build(version: number): Promise<CitationGraph> {
    const collector = new TopologyCollector();
    for await (const batch of this.#store.topology()) collector.addAll(batch);
    const { graph } = buildFromTopology(collector.finish());
    // When the store changed meanwhile, the next question loads again, and that is worth keeping.
    if ((await this.#store.version()) === version) this.#snapshots?.graph.write(graph, version);
    return graph;
  }

  /** Writes the snapshots now, if they lack changes. */
  async save(): Promise<void> {
    clearTimeout(this.#saving?.timer);
    this.#saving?.save();
    await this.#snapshots?.graph.settled();
    await this.#snapshots?.papers.settled();
  }

  async close(): Promise<void> {
    await this.#loading?.catch((error: unknown) => {
      if (!isStemmaError(error)) throw error;
    });
    await this.save();
  }
}

/** Does the work when first asked, and again only after it failed. */
function once<T>(work: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => {
    result ??= work().catch((error: unknown) => {
      result = undefined;
      throw error;
    });
    return result;
  };
}
