/**
 * Brings a graph up to date with the library, from the notes of what changed. A run that is killed in between is completed by
 * the next; an empty graph, and one that was away for long, is filled anew.
 */
import { isDeepStrictEqual } from 'node:util';
import { knownSystems } from '../../graph/engine/names/known-systems.ts';
import { chunks } from '../../graph/model/arrays.ts';
import { isStemmaError, StemmaError } from '../../graph/model/errors.ts';
import type { Additions, GraphChanges, GraphStore } from '../../graph/store/graph-store.ts';
import type { Changes } from '../library/change-notes.ts';
import type { Library } from '../library/library.ts';
import type { Stores } from '../library/stores.ts';
import { type OnIngestEvent, stageProgress } from '../progress.ts';
import { changedLines, listContents } from './list-contents.ts';
import { mergeStale } from './merge-stale.ts';

/** Papers in one transaction of the graph. */
const batchSize = 5_000;

export interface FollowCounts {
  readonly papers: number;
  readonly citations: number;
  readonly removedPapers: number;
}

const unchanged: FollowCounts = { papers: 0, citations: 0, removedPapers: 0 };

/** What the graph has now. */
export interface Followed {
  readonly papers: number;
  /** Those with a record of their own. */
  readonly full: number;
  readonly citations: number;
  /** Rows of the graph that were new or different. */
  readonly changed: FollowCounts;
  /** Why the graph does not have it yet, when it cannot be reached; the next command brings it up to date. */
  readonly graphBehind: string | null;
}

/**
 * A graph that is away follows later: what was found is safe in the library.
 * @param patience how long to wait for another process that brings the graph up to date, in milliseconds
 */
export async function followIfThere(
  { library, graph, systems = [] }: Stores,
  onEvent: OnIngestEvent = () => {},
  patience?: number,
): Promise<Followed> {
  await mergeStale(library, stageProgress('merge', onEvent), patience);
  if (library.upgradedKeys.isPending())
    await library.transaction(async ({ upgradedKeys }) => upgradedKeys.compare(), patience);
  try {
    const onProgress = (done: number, total: number) => onEvent({ type: 'stage', stage: 'store', done, total });
    const follow = () => followLibrary(library, graph, onProgress);
    // One process at a time: a second one would begin anew what the first has half done, or overwrite it with older rows.
    const isCurrent = isDeepStrictEqual(await graph.origin(), library.notes.state());
    const changed = isCurrent ? unchanged : await library.alone('following', follow, patience);
    // Their papers may have come, or have another id now.
    if (changed.papers + changed.removedPapers > 0 && systems.length > 0) {
      await graph.apply({ systems: await knownSystems(graph, systems) });
    }
    const { papers, full, citations } = await graph.stats();
    return { papers, full, citations, changed, graphBehind: null };
  } catch (error) {
    if (!isStemmaError(error) || error.code !== 'store-unavailable' || graph.kind === 'sqlite') throw error;
    const { works, stubs } = library.works.counts();
    return { papers: works, full: works - stubs, citations: 0, changed: unchanged, graphBehind: error.message };
  }
}

/**
 * @returns rows of the graph that were new or different
 * @throws StemmaError `wrong-use` for a graph that follows another library; `store-unavailable`, `store-busy`
 */
export async function followLibrary(
  library: Library,
  graph: GraphStore,
  onProgress: (done: number, total: number) => void = () => {},
): Promise<FollowCounts> {
  const now = library.notes.state();
  const origin = await graph.origin();
  // A graph in the library's own file belongs to no other.
  const isOther = origin !== null && origin.library !== now.library;
  if (isOther && graph.location !== library.location) {
    throw new StemmaError('wrong-use', `The graph at ${graph.location} was filled from another library.`, {
      hint: `Name another graph, or use the library that it belongs to; this one is ${library.location}. If nobody needs that graph, replace it: stemma copy ${graph.location} --replace`,
    });
  }
  const run = new Following(library, graph, onProgress);
  const changes = origin === null || isOther ? null : library.notes.since(origin.change);
  try {
    await (changes === null ? run.fill() : run.follow(changes));
  } catch (error) {
    // Another process has written to the library meanwhile, so a citation may name a paper that this run did not see.
    const isOvertaken =
      isStemmaError(error) && error.code === 'bad-input' && library.notes.state().change !== now.change;
    if (!isOvertaken) throw error;
    return followLibrary(library, graph, onProgress);
  }
  // What was noted meanwhile stays for the next time.
  if (isOther || origin?.change !== now.change) await graph.apply({ origin: now });
  await library.transaction(async ({ notes }) => notes.forget(now.change));
  return run.counts;
}

class Following {
  readonly counts = { ...unchanged };
  readonly #library: Library;
  readonly #graph: GraphStore;
  readonly #onProgress: (done: number, total: number) => void;

  constructor(library: Library, graph: GraphStore, onProgress: (done: number, total: number) => void) {
    this.#library = library;
    this.#graph = graph;
    this.#onProgress = onProgress;
  }

  async follow(changes: Changes): Promise<void> {
    const { moves, papers, lists } = changes;
    const lines = changedLines(this.#library, changes);
    const known = lists.flatMap((id) => listContents(this.#library, id) ?? []);
    const rest = { lines, lists: known, removeLists: lists.filter((id) => !known.some(({ list }) => list.id === id)) };
    if (papers.length > batchSize) {
      await this.#apply({ moves });
      await this.#write(() => papers, papers.length);
      await this.#apply(rest);
    } else if (moves.length + papers.length + lists.length + lines.length > 0) {
      // All at once, so that nobody sees a part of it.
      const { gone, ...followed } = this.#library.papers.followed(papers);
      await this.#apply({
        moves,
        removePapers: gone,
        ...followed,
        whole: followed.papers.map(({ id }) => id),
        ...rest,
      });
    }
  }

  async fill(): Promise<void> {
    const additions = await this.#graph.additions?.();
    if (additions) return this.#rewrite(additions);
    await this.#graph.apply({ clear: true });
    await this.#write(() => this.#library.papers.allIds(), this.#library.papers.count(), { isEmpty: true });
    await this.#apply({
      lists: this.#library.lists.heads().flatMap(({ id }) => listContents(this.#library, id) ?? []),
    });
  }

  /** Fills the graph without clearing it, which is slower: the library could not restore what users added. */
  async #rewrite(additions: Additions): Promise<void> {
    const papers = new Set<string>();
    for await (const page of this.#graph.allPapers()) for (const { id } of page) papers.add(id);
    for (const id of additions.papers) papers.delete(id);
    const moves = [...chunks(papers, batchSize)].flatMap((part) =>
      [...this.#library.papers.find(part)].flatMap(([from, { id }]) => (from === id ? [] : { from, to: id })),
    );
    for (const id of this.#library.papers.allIds()) papers.add(id);
    const lists = [...(await this.#graph.lists()), ...this.#library.lists.heads()].map(({ id }) => id);
    await this.follow({ moves, papers: [...papers], lists: [...new Set(lists)], lines: [] });
  }

  /** Papers first, so that citations find both ends. @param ids those that are no paper's any more go */
  async #write(ids: () => Iterable<string>, total: number, { isEmpty = false } = {}): Promise<void> {
    let done = 0;
    const gone = new Set<string>();
    for (const part of chunks(ids(), batchSize)) {
      const described = this.#library.papers.described(part);
      for (const id of described.gone) gone.add(id);
      await this.#apply({ removePapers: described.gone, papers: described.papers });
      this.#onProgress((done += part.length), 2 * total);
    }
    for (const part of chunks(ids(), batchSize)) {
      const whole = part.filter((id) => !gone.has(id));
      await this.#apply({ whole: isEmpty ? [] : whole, ...this.#library.papers.connected(whole) });
      this.#onProgress((done += part.length), 2 * total);
    }
  }

  async #apply(changes: GraphChanges): Promise<void> {
    if (Object.values(changes).every((rows) => Array.isArray(rows) && rows.length === 0)) return;
    const { papers, citations } = await this.#graph.apply(changes);
    this.counts.papers += papers.created + papers.updated;
    this.counts.citations += citations.created + citations.updated;
    this.counts.removedPapers += papers.removed;
  }
}
