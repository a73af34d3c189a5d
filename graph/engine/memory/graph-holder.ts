/**
 * Holds the graph's arrays in memory. Compares the store's change counter on every question and reloads stale arrays,
 * once for all waiting questions. A graph that is too large is not held: then each answer is made from a scope of its
 * own, or refused.
 */

import { timesCited } from '../../lineage/arrays/citation-graph.ts';
import type { WordIndex } from '../../lineage/facts/title-words.ts';
import { isStemmaError, StemmaError } from '../../model/errors.ts';
import type { GraphStore, StoreStats } from '../../store/graph-store.ts';
import type { CacheFiles } from './cache-files.ts';
import { followChanges, hasAllPapers } from './follow-changes.ts';
import { fitsStore, type HeldGraph, readHeldGraph } from './held-graph.ts';
import { toFacts } from './load-facts.ts';
import { type LoadedGraph, StaleGraphError } from './loaded-graph.ts';
import { nextTurn } from './next-turn.ts';
import { type NamedPapers, readNamedPapers } from './paper-names.ts';
import { reasonFor, refusal, type ScopeLimits } from './scope.ts';
import type { ScopeRequest } from './scope-walks.ts';

/** What a question needs when the graph is too large to be held in memory. */
export type Need =
  /** A part of it, loaded for this one answer. */
  | { readonly scope: (request: ScopeRequest) => Promise<LoadedGraph> }
  /** The whole graph: the question is refused with this reason. */
  | { readonly whole: string };

export interface HolderOptions {
  /** A graph with more citations than this is not held. */
  readonly maxCitations: number;
  /** Bounds of a scope. */
  readonly scopeLimits: ScopeLimits;
}

/** It names no data, because an older one is still of use: `#follow` checks it and brings it up to date. */
const snapshot = { kind: 'snapshot' } as const;
const attempts = 3;
/** Save the snapshot after this long without a change. */
const quietMs = 60_000;

export class GraphHolder {
  readonly #store: GraphStore;
  readonly #cache: CacheFiles | undefined;
  readonly #options: HolderOptions;
  #size: (Pick<StoreStats, 'papers' | 'citations'> & { readonly version: number }) | undefined;
  #loaded: LoadedGraph | undefined;
  #loading: Promise<LoadedGraph> | undefined;
  #held: HeldGraph | undefined;
  /** Calls of `whileChanging` that are under way. */
  #changes = 0;
  #saving: { readonly save: () => void; readonly timer: NodeJS.Timeout } | undefined;

  constructor(store: GraphStore, cache: CacheFiles | undefined, options: HolderOptions) {
    this.#store = store;
    this.#cache = cache;
    this.#options = options;
  }

  /** Loads the arrays, and what is known of papers, unless the graph is too large. Returns its size. */
  async warmUp(): Promise<{ readonly papers: number; readonly citations: number }> {
    const size = await this.#sizeAt(await this.#store.version());
    if (this.#isTooLarge(size)) return { papers: size.papers, citations: size.citations };
    const { graph } = await this.#whole();
    return { papers: graph.paperCount, citations: graph.citationCount };
  }

  /**
   * Runs work that changes the store, and ends when the arrays have its changes. Until then, questions do not wait for new
   * arrays: they are answered from the former ones, unless they are about a new paper or papers were removed.
   */
  async whileChanging<T>(change: () => Promise<T>): Promise<T> {
    this.#changes++;
    try {
      return await change();
    } finally {
      if (this.#loaded !== undefined) await this.#catchUp();
      this.#changes--;
    }
  }

  /** The version of the store that a question would be answered from now. */
  async version(): Promise<number> {
    return this.#meanwhile()?.version ?? this.#store.version();
  }

  /** During `whileChanging`, the arrays as they are. Starts to bring them up to date. */
  #meanwhile(): LoadedGraph | undefined {
    if (this.#changes === 0 || this.#loaded === undefined) return undefined;
    if (this.#loading === undefined) void this.#catchUp();
    return this.#loaded;
  }

  /** Ignores failures: the next question that has to wait reports them. */
  async #catchUp(): Promise<void> {
    await this.warmUp().catch(() => {});
  }

  /** Whether the whole graph is small enough to be held. */
  async isHeld(): Promise<boolean> {
    return !this.#isTooLarge(await this.#sizeAt(await this.#store.version()));
  }

  /** What papers are called; of a graph that is not held, from the store. */
  async names(): Promise<NamedPapers> {
    return (await this.isHeld()) ? (this.#meanwhile() ?? (await this.#whole())).names() : readNamedPapers(this.#store);
  }

  /** The words of all papers, if they are held and not older than that version. Loads nothing. */
  wordsAt(version: number): WordIndex | undefined {
    return this.#held !== undefined && this.#held.version >= version ? this.#held.known.contents : undefined;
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
    this.#held = undefined;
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
    const former = this.#meanwhile();
    if (former !== undefined) {
      signal?.throwIfAborted();
      try {
        const result = await answer(former);
        if (await hasAllPapers(this.#store, former)) return result;
      } catch (error) {
        // The question may be about what has changed: then it waits.
        if (!(error instanceof StaleGraphError) && (await this.#store.version()) === former.version) throw error;
      }
    }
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

  async #load(): Promise<LoadedGraph> {
    const version = await this.#store.version();
    this.#held = (await this.#follow(version)) ?? (await this.#readAll(version));
    const { graph, known } = this.#held;
    const citationCount = (paper: number): number => timesCited(graph, paper);
    const facts = toFacts(graph, known);
    const names = async () => ({ ...known.names, notes: known.notes, ids: graph.ids, citationCount });
    this.#loaded = { graph, version, citationCount, facts: async () => facts, names, scope: null };
    return this.#loaded;
  }

  /** Brings the held graph, or else the snapshot, up to date. Returns null if the whole store has to be read. */
  async #follow(version: number): Promise<HeldGraph | null> {
    const former = this.#held ?? (await this.#cache?.read<HeldGraph>(snapshot));
    if (former === undefined || former.version > version) return null;
    if ((await this.#store.markOf(former.version)) !== former.mark) return null;
    // Nothing proves that the store's changes follow from a snapshot without a mark.
    const isUnproven = former.mark === null && former !== this.#held;
    if (isUnproven && former.version !== version) return null;
    const held = former.version === version ? former : await followChanges(this.#store, former, version);
    if (held === null) return null;
    if ((isUnproven || this.#store.kind === 'neo4j') && !(await fitsStore(held, this.#store))) {
      // Counts also differ while the store changes. Then the next load compares them again.
      if (isUnproven || (await this.#store.version()) === version) return null;
    }
    if (held !== former) this.#saveLater(held);
    return held;
  }

  async #readAll(version: number): Promise<HeldGraph> {
    const held = await readHeldGraph(this.#store, version);
    clearTimeout(this.#saving?.timer);
    this.#saving = undefined;
    this.#cache?.write(snapshot, held);
    return held;
  }

  /** Waits for a pause, because an ingest makes many changes in a row. */
  #saveLater(held: HeldGraph): void {
    clearTimeout(this.#saving?.timer);
    const save = () => {
      this.#saving = undefined;
      this.#cache?.write(snapshot, held);
    };
    this.#saving = { save, timer: setTimeout(save, quietMs).unref() };
  }

  /** Writes the snapshot now, if it lacks changes. */
  async save(): Promise<void> {
    clearTimeout(this.#saving?.timer);
    this.#saving?.save();
    await this.#cache?.settled();
  }

  async close(): Promise<void> {
    await this.#loading?.catch((error: unknown) => {
      if (!isStemmaError(error)) throw error;
    });
    await this.save();
  }
}
