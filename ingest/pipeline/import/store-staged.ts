/** Moves a staged graph into the library in short transactions, so that others can write in between. */
import { setImmediate } from 'node:timers/promises';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { keyImported } from '../../library/identity/carry-keys.ts';
import type { StagedGraph, StagedLinks, StagedPaper } from '../../library/imports/staged-graph.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { isOtherWork, toDescribed } from '../../works/merge/borrowed-identifiers.ts';
import { followIfThere } from '../follow-library.ts';

export interface ImportReport {
  readonly papers: number;
  /** Named by a citation only. */
  readonly stubs: number;
  readonly citations: number;
  readonly loops: number;
  /** Citations that stand there more than once, or were imported before. */
  readonly repeats: number;
  /** Rows of papers that a row before them described already, by id or DOI; the first one counts. */
  readonly repeatedPapers: number;
  /** Citations to papers that are not wanted. */
  readonly outside?: number;
  /** Wanted works that are left out because they have no title. */
  readonly untitled?: number;
}

/** Stores all papers before the first citation. @param name of the graph */
export async function storeStaged(
  stores: Stores,
  staged: StagedGraph,
  name: string,
  onProgress: (papers: number, citations: number) => void,
): Promise<Required<ImportReport>> {
  const run = new ImportRun(name, staged.count('papers'));
  const followsEach = stores.graph.kind === 'sqlite';
  const write = async (batch: (library: Library) => readonly string[]) => {
    await stores.library.transaction(async (library) => library.notes.note({ papers: batch(library) }));
    if (followsEach) await followIfThere(stores);
    onProgress(run.counts.papers, run.counts.citations);
    // The driver frees the memory of its answers only between turns of the event loop.
    await setImmediate();
  };
  const writeAll = async () => {
    for (const papers of staged.papers()) await write((library) => run.writePapers(library, papers));
    for (const links of staged.links()) await write((library) => run.writeLinks(library, links));
  };
  // Neo4j is updated once, at the end. Hold the lock until then, so that no other process copies a half-stored import.
  await (followsEach ? writeAll() : stores.library.alone('following', writeAll));
  const { repeated, untitled } = staged.leftOut();
  return { ...run.counts, repeatedPapers: run.counts.repeatedPapers + repeated, untitled };
}

class ImportRun {
  readonly counts = { papers: 0, stubs: 0, citations: 0, loops: 0, repeats: 0, repeatedPapers: 0, outside: 0 };
  readonly #name: string;
  /** The library's row of each staged paper. */
  readonly #rows: Uint32Array;

  constructor(name: string, papers: number) {
    this.#name = name;
    this.#rows = new Uint32Array(papers + 1);
  }

  /** @returns the ids of papers that changed */
  writePapers({ imports, works, keys, evidence }: Library, papers: readonly StagedPaper[]): string[] {
    const changed: StoredPaper[] = [];
    for (const { number, first, paper, cites } of papers) {
      if (first < number) {
        this.#rows[number] = this.#rows[first]!;
        if (paper.status === 'full') this.counts.repeatedPapers++;
        continue;
      }
      const referencesStatus = cites && paper.referencesStatus === 'unknown' ? 'partial' : paper.referencesStatus;
      const { n, isChanged } = imports.write(paper.id, this.#name, { ...paper, referencesStatus });
      this.#rows[number] = n;
      if (isChanged) changed.push(paper);
      this.counts.papers++;
      if (paper.status === 'stub') this.counts.stubs++;
    }
    const ids = changed.map(({ id }) => id);
    const merged = works.find(ids);
    // An entry that has borrowed the id of an imported paper would hide that paper.
    const isBorrowed = (paper: StoredPaper) =>
      paper.status === 'full' && isOtherWork(toDescribed(merged.get(paper.id)!.paper), toDescribed(paper));
    evidence.markStale(
      changed.filter((one) => merged.has(one.id) && isBorrowed(one)).map(({ id }) => merged.get(id)!.n),
    );
    keyImported(
      keys,
      changed.filter(({ id }) => !merged.has(id)),
    );
    return ids;
  }

  /** @returns the ids of papers that cite more than before */
  writeLinks({ imports }: Library, links: readonly StagedLinks[]): string[] {
    const references = new Map<number, Set<number>>();
    for (const [from, all] of links) {
      const citing = this.#rows[from]!;
      const cited = references.get(citing) ?? new Set();
      references.set(citing, cited);
      for (const to of all) {
        if (to === null) this.counts.outside++;
        else if (this.#rows[to] === citing) this.counts.loops++;
        else if (cited.has(this.#rows[to]!)) this.counts.repeats++;
        else cited.add(this.#rows[to]!);
      }
    }
    const { changed, added, repeated } = imports.cite(references);
    this.counts.citations += added;
    this.counts.repeats += repeated;
    return changed;
  }
}
