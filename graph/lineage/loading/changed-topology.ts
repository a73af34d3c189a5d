/**
 * A graph after a change, before its papers have new numbers: the former arrays, and what differs from them. Papers are given by
 * *place*: their former number, or a higher one if they are new. A paper with another date counts as removed and new.
 */
import { type CitationGraph, citersOf, paperFlags, referencesOf, unknownYear } from '../arrays/citation-graph.ts';
import { type StringList, stringList } from '../arrays/string-table.ts';
import type { PaperRow } from './collect-topology.ts';
import { imputedYear } from './impute-years.ts';
import { datePrecision, dateSpan, middleOfYear, readPublicationDate } from './publication-date.ts';

export interface TopologyChange {
  /** Papers of the former graph that changed or went, by number. */
  readonly touched: ReadonlySet<number>;
  /** Papers that are new, and the changed ones as they are now. */
  readonly papers: readonly Omit<PaperRow, 'handle' | 'references'>[];
  /** All citations that lead from or to `papers`, by id. One with an end that is no paper is passed over. */
  readonly citations: readonly { readonly citing: string; readonly cited: string }[];
}

export type Ends = readonly [citing: number, cited: number];
/** Whether the cited paper comes before the citing one. */
export type IsFollowed = (citing: number, cited: number) => boolean;

const precisionFlags = { [datePrecision.day]: paperFlags.dayKnown, [datePrecision.month]: paperFlags.monthKnown };

export class ChangedTopology {
  readonly former: CitationGraph;
  /** How many places there are, those of removed papers included. */
  readonly count: number;
  /** Ids of the places beyond the former numbers. */
  readonly newIds: StringList;
  readonly years: Int16Array;
  readonly times: Float64Array;
  /** `inMutualCitation` is as it was before the change. */
  readonly flags: Uint8Array;
  readonly gone: ReadonlySet<number>;
  /** The places of the change's papers, by id. */
  readonly changed = new Map<string, number>();
  /** The change's citations, each once. */
  readonly citations: readonly Ends[];
  readonly added: readonly Ends[];
  readonly removed: readonly Ends[];
  /** Papers without a year whose imputed one is not the same as before. */
  readonly reimputed: number[] = [];
  readonly #references: ReadonlyMap<number, Uint32Array>;
  readonly #citers: ReadonlyMap<number, Uint32Array>;

  constructor(former: CitationGraph, change: TopologyChange) {
    this.former = former;
    const room = former.paperCount + change.papers.length;
    this.years = filled(new Int16Array(room), former.years);
    this.times = filled(new Float64Array(room), former.times);
    this.flags = filled(new Uint8Array(room), former.flags);
    this.newIds = stringList(this.#place(change.papers));
    this.count = former.paperCount + this.newIds.length;
    const there = new Set(this.changed.values());
    this.gone = new Set([...change.touched].filter((paper) => !there.has(paper)));
    const [before, after] = [this.#formerCitations(change), this.#givenCitations(change)];
    this.citations = [...after.values()];
    this.added = [...after].flatMap(([key, ends]) => (before.has(key) ? [] : [ends]));
    this.removed = [...before].flatMap(([key, ends]) => (after.has(key) ? [] : [ends]));
    this.#references = this.#editedRows(0, referencesOf);
    this.#citers = this.#editedRows(1, citersOf);
    for (const paper of new Set([...this.#references.keys(), ...this.#citers.keys()])) this.#impute(paper);
  }

  /** In any order. */
  referencesOf(paper: number): Uint32Array {
    return this.#references.get(paper) ?? this.#formerRow(paper, referencesOf);
  }

  /** In any order. */
  citersOf(paper: number): Uint32Array {
    return this.#citers.get(paper) ?? this.#formerRow(paper, citersOf);
  }

  /** Visits the papers that a citation puts directly `before` or `after` this one. */
  eachNeighbour(paper: number, side: 'before' | 'after', isFollowed: IsFollowed, visit: (other: number) => void): void {
    const isBefore = side === 'before';
    const [references, citers] = [this.referencesOf(paper), this.citersOf(paper)];
    for (let at = 0; at < references.length; at++)
      if (isFollowed(paper, references[at]!) === isBefore) visit(references[at]!);
    for (let at = 0; at < citers.length; at++) if (isFollowed(citers[at]!, paper) !== isBefore) visit(citers[at]!);
  }

  /** By rank: time, undetermined last, then id. */
  readonly compare = (a: number, b: number): number => {
    const first = this.times[a]!;
    const second = this.times[b]!;
    if (first !== second && !(Number.isNaN(first) && Number.isNaN(second)))
      return first < second || Number.isNaN(second) ? -1 : 1;
    const { ids, paperCount } = this.former;
    const own = a < paperCount ? a : a - paperCount;
    const list = a < paperCount ? ids : this.newIds;
    return b < paperCount ? list.compare(own, b, ids) : list.compare(own, b - paperCount, this.newIds);
  };

  /** False for a citation against time. */
  readonly isInTime: IsFollowed = (citing, cited) => {
    const newer = this.years[citing]!;
    const older = this.years[cited]!;
    if (newer !== older) return newer > older || newer === unknownYear;
    return this.times[citing]! >= this.times[cited]! || this.spanOf(citing)[1] >= this.spanOf(cited)[0];
  };

  /** First and last day that the paper's date may mean. */
  spanOf(paper: number): readonly [number, number] {
    const flags = this.flags[paper]!;
    const finer = flags & paperFlags.dayKnown ? datePrecision.day : datePrecision.month;
    const isFiner = (flags & (paperFlags.dayKnown | paperFlags.monthKnown)) !== 0;
    return dateSpan(this.years[paper]!, this.times[paper]!, isFiner ? finer : datePrecision.year);
  }

  /** @returns the ids of the papers that get new places */
  #place(papers: TopologyChange['papers']): string[] {
    const { years, times, flags } = this;
    const ids: string[] = [];
    for (const { id, year, publishedOn, stub } of papers) {
      const date = readPublicationDate(year, publishedOn);
      const precision = precisionFlags[date.precision as keyof typeof precisionFlags] ?? 0;
      let place = this.former.ids.numberOf(id);
      const isSameDate = (paper: number) =>
        years[paper] === date.year &&
        (date.year === unknownYear || times[paper] === date.time) &&
        (flags[paper]! & (paperFlags.dayKnown | paperFlags.monthKnown)) === precision;
      if (place === undefined || !isSameDate(place)) {
        place = this.former.paperCount + ids.push(id) - 1;
        [years[place], times[place], flags[place]] = [date.year, date.time, precision];
      }
      flags[place] = (flags[place]! & ~paperFlags.stub) | (stub ? paperFlags.stub : 0);
      this.changed.set(id, place);
    }
    return ids;
  }

  #formerCitations({ touched }: TopologyChange): Map<number, Ends> {
    const citations = new Map<number, Ends>();
    for (const paper of touched) {
      for (const cited of referencesOf(this.former, paper)) citations.set(paper * this.count + cited, [paper, cited]);
      for (const citing of citersOf(this.former, paper)) citations.set(citing * this.count + paper, [citing, paper]);
    }
    return citations;
  }

  #givenCitations(change: TopologyChange): Map<number, Ends> {
    const citations = new Map<number, Ends>();
    const placeOf = (id: string) => {
      const place = this.changed.get(id) ?? this.former.ids.numberOf(id);
      return place === undefined || this.gone.has(place) ? undefined : place;
    };
    for (const citation of change.citations) {
      const [citing, cited] = [placeOf(citation.citing), placeOf(citation.cited)];
      if (citing === undefined || cited === undefined || citing === cited) continue;
      // A store that changes meanwhile may answer with citations of other papers.
      if (!this.changed.has(citation.citing) && !this.changed.has(citation.cited)) continue;
      citations.set(citing * this.count + cited, [citing, cited]);
    }
    return citations;
  }

  /** The rows that differ from the former ones. @param own which end of a citation the row belongs to */
  #editedRows(own: 0 | 1, rowOf: typeof referencesOf): Map<number, Uint32Array> {
    const rows = new Map<number, Set<number>>();
    const edited = (ends: Ends) => {
      if (!rows.has(ends[own])) rows.set(ends[own], new Set(this.#formerRow(ends[own], rowOf)));
      return rows.get(ends[own])!;
    };
    for (const ends of this.removed) edited(ends).delete(ends[1 - own]!);
    for (const ends of this.added) edited(ends).add(ends[1 - own]!);
    return new Map([...rows].map(([paper, row]) => [paper, new Uint32Array(row)]));
  }

  #formerRow(paper: number, rowOf: typeof referencesOf): Uint32Array {
    return paper < this.former.paperCount ? rowOf(this.former, paper) : new Uint32Array();
  }

  #impute(paper: number): void {
    const { years, times, flags } = this;
    if (years[paper] !== unknownYear || this.gone.has(paper)) return;
    const year = imputedYear(years, this.referencesOf(paper), this.citersOf(paper));
    const time = year === unknownYear ? Number.NaN : middleOfYear(year);
    if (Object.is(time, times[paper])) return;
    times[paper] = time;
    flags[paper] = (flags[paper]! & ~paperFlags.yearImputed) | (year === unknownYear ? 0 : paperFlags.yearImputed);
    this.reimputed.push(paper);
  }
}

function filled<T extends Uint8Array | Int16Array | Float64Array>(array: T, values: T): T {
  array.set(values);
  return array;
}
