/**
 * The graphs of `bench:scale`, each as a stream of papers: the real one around the surveys where a corpus has it, else one of the
 * copying model. What the files do not say (authors, most titles, topics, what readers noted) is made from a seed,
 * except for `plain`: that is the real graph as the files have it.
 */
import { join } from 'node:path';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { readPapers } from '../answers/benchmark-graph.ts';
import { copyingModel, randomNumbers } from '../data/copying-model.ts';
import { madeTitle, madeTopics, person, words } from '../data/made-words.ts';

export const sizes = {
  tiny: { papers: 10_000, kept: 1 / 3, goal: { cpuMs: 50, memoryMb: 250 } },
  plain: { papers: 360_000, kept: 1 / 3, goal: { cpuMs: 50, memoryMb: 250 } },
  field: { papers: 360_000, kept: 1 / 3, goal: { cpuMs: 50, memoryMb: 250 } },
  world: { papers: 1_000_000, kept: 4 / 5, goal: { cpuMs: 200, memoryMb: 800 } },
} as const;
export type SizeName = keyof typeof sizes;

export interface PaperWithReferences {
  readonly paper: StoredPaper;
  /** Places of the papers that it cites. */
  readonly references: readonly number[];
}

export interface LargeGraph {
  readonly title: string;
  readonly papers: Iterable<PaperWithReferences>;
  readonly idOf: (place: number) => string;
}

interface Outline {
  readonly id: string;
  readonly title: string | null;
  readonly year: number | null;
  readonly references: readonly number[];
}

const seed = 42;

export function largeGraph(size: SizeName, corpus: string | undefined): LargeGraph {
  const real =
    (size === 'plain' || size === 'field') && corpus !== undefined ? readPapers(join(corpus, 'benchmarks')) : null;
  if (real === null) {
    return {
      title: `made by the copying model, seed ${seed}`,
      papers: described(madeOutlines(size)),
      idOf: (place) => `s2:${place}`,
    };
  }
  const outlines = real.map((paper) => ({ ...paper, id: `s2:${paper.id}` }));
  const idOf = (place: number) => outlines[place]!.id;
  return size === 'plain'
    ? { title: 'around the surveys, as in the files', papers: undescribed(outlines), idOf }
    : {
        title: 'around the surveys, with made-up authors, topics and missing titles',
        papers: described(outlines),
        idOf,
      };
}

function* undescribed(outlines: readonly Outline[]): Generator<PaperWithReferences> {
  let place = 0;
  for (const {
    paper: { notes: _, ...paper },
    references,
  } of described(outlines)) {
    yield { paper: { ...paper, title: outlines[place++]!.title ?? '', authors: [] }, references };
  }
}

function* madeOutlines(size: SizeName): Generator<Outline> {
  const { papers, kept } = sizes[size];
  const { years, references } = copyingModel(papers, seed);
  const random = randomNumbers(seed);
  for (let at = 0; at < papers; at++) {
    const all = references.targets.subarray(references.offsets[at]!, references.offsets[at + 1]!);
    const some = Array.from(all).filter(() => random() < kept);
    yield { id: `s2:${at}`, title: null, year: years[at]!, references: some };
  }
}

function* described(outlines: Iterable<Outline>): Generator<PaperWithReferences> {
  const random = randomNumbers(seed);
  for (const { id, title, year, references } of outlines) {
    const isNoted = random() < notedPart;
    const paper: StoredPaper = {
      id,
      title: title ?? madeTitle(random),
      shortNames: [],
      year,
      publishedOn: null,
      authors: Array.from({ length: 1 + Math.floor(4 * random()) }, () => ({ name: person(random) })),
      venue: null,
      type: 'article-journal',
      abstract: null,
      identifiers: { s2: id.slice(3) },
      url: null,
      status: title !== null || references.length > 0 ? 'full' : 'stub',
      referencesStatus: references.length > 0 ? 'known' : 'unknown',
      reportedReferenceCount: null,
      notes: { topics: madeTopics(random), ...(isNoted ? { adds: words(random, 12), level: 2 } : {}) },
    };
    yield { paper, references };
  }
}

/** Papers with a sentence on what they added. */
const notedPart = 0.002;
