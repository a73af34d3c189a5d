/**
 * A graph's papers as a stream would bring them after a change: those that stayed come out of the arrays, the changed ones from
 * whoever has read them. So a change of a few papers costs no reading of all.
 */
import { type CitationGraph, paperFlags, unknownYear } from '../arrays/citation-graph.ts';
import { stringList } from '../arrays/string-table.ts';
import type { PaperRow, RawTopology } from './collect-topology.ts';
import { datePrecision, readPublicationDate } from './publication-date.ts';

export interface TopologyChange {
  /** Papers of the former graph that changed or went, by number. */
  readonly touched: ReadonlySet<number>;
  /** Papers that are new, and the changed ones as they are now. */
  readonly papers: readonly Omit<PaperRow, 'handle' | 'references'>[];
  /** All citations that lead from or to `papers`, by id. One with an end that is no paper is passed over. */
  readonly citations: readonly { readonly citing: string; readonly cited: string }[];
}

/** @returns the papers, and the former number of each that stayed; these come first */
export function changedTopology(
  graph: CitationGraph,
  change: TopologyChange,
): { readonly topology: RawTopology; readonly stayed: Uint32Array } {
  const { touched, papers } = change;
  const all = papersBut(graph.paperCount + papers.length, touched);
  const count = all.length;
  const stayed = all.subarray(0, count - papers.length);
  const topology = {
    ids: graph.ids.pick(all, stringList(papers.map(({ id }) => id))),
    years: new Int16Array(count),
    times: new Float64Array(count),
    precisions: new Uint8Array(count),
    flags: new Uint8Array(count),
    references: changedReferences(graph, stayed, change),
    unreadableDates: 0,
  };
  for (let place = 0; place < stayed.length; place++) {
    const paper = stayed[place]!;
    const year = graph.years[paper]!;
    topology.years[place] = year;
    // What was supposed for a paper without a year may be another time now.
    topology.times[place] = year === unknownYear ? Number.NaN : graph.times[paper]!;
    topology.precisions[place] = precisionOf(year, graph.flags[paper]!);
    topology.flags[place] = graph.flags[paper]! & paperFlags.stub;
  }
  papers.forEach(({ year, publishedOn, stub }, at) => {
    const place = stayed.length + at;
    const date = readPublicationDate(year, publishedOn);
    topology.years[place] = date.year;
    topology.times[place] = date.time;
    topology.precisions[place] = date.precision;
    topology.flags[place] = stub ? paperFlags.stub : 0;
  });
  return { topology, stayed };
}

function papersBut(paperCount: number, left: ReadonlySet<number>): Uint32Array {
  const papers = new Uint32Array(paperCount);
  let count = 0;
  for (let paper = 0; paper < paperCount; paper++) if (!left.has(paper)) papers[count++] = paper;
  return papers.subarray(0, count);
}

function precisionOf(year: number, flags: number): number {
  if ((flags & paperFlags.dayKnown) !== 0) return datePrecision.day;
  if ((flags & paperFlags.monthKnown) !== 0) return datePrecision.month;
  return year === unknownYear ? datePrecision.none : datePrecision.year;
}

function changedReferences(
  { paperCount, ids, referenceOffsets, referenceTargets }: CitationGraph,
  stayed: Uint32Array,
  { papers, citations }: TopologyChange,
): RawTopology['references'] {
  /** By former number one more than the place, 0 for papers that did not stay. */
  const places = new Uint32Array(paperCount);
  stayed.forEach((paper, place) => {
    places[paper] = place + 1;
  });
  const ofChanged = new Map(papers.map(({ id }, at) => [id, stayed.length + at]));
  const placeOf = (id: string): number => ofChanged.get(id) ?? (places[ids.numberOf(id) ?? paperCount] ?? 0) - 1;
  const added = new Map<number, Set<number>>();
  for (const { citing, cited } of citations) {
    const [from, to] = [placeOf(citing), placeOf(cited)];
    if (from < 0 || to < 0) continue;
    added.set(from, (added.get(from) ?? new Set<number>()).add(to));
  }
  const offsets = new Uint32Array(stayed.length + papers.length + 1);
  const targets = new Uint32Array(referenceTargets.length + citations.length);
  let size = 0;
  for (let place = 0; place < offsets.length - 1; place++) {
    if (place < stayed.length) {
      const end = referenceOffsets[stayed[place]! + 1]!;
      for (let e = referenceOffsets[stayed[place]!]!; e < end; e++) {
        const cited = places[referenceTargets[e]!]!;
        if (cited > 0) targets[size++] = cited - 1;
      }
    }
    // Changed papers have the last places, so that rows stay ascending.
    const more = added.get(place);
    if (more !== undefined) for (const cited of Uint32Array.from(more).sort()) targets[size++] = cited;
    offsets[place + 1] = size;
  }
  return { offsets, targets: targets.subarray(0, size) };
}
