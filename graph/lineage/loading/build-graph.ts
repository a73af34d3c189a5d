/**
 * Owns turning papers with references into a `CitationGraph`: counts loops, repeats and stubs, imputes years, applies the
 * time policy and numbers papers. The result depends on the papers, never on the order in which they came.
 */
import { type CitationGraph, paperFlags, unknownYear } from '../arrays/citation-graph.ts';
import {
  type CompressedRows,
  identity,
  renumberedRows,
  transpose,
  withoutLoopsAndRepeats,
} from '../arrays/compressed-rows.ts';
import { atOnce, type Steps } from '../arrays/steps.ts';
import { type StringList, StringTable } from '../arrays/string-table.ts';
import { type PaperRow, type RawTopology, TopologyCollector } from './collect-topology.ts';
import { imputeYears } from './impute-years.ts';
import { datePrecision, dateSpan, middleOfYear } from './publication-date.ts';
import { applyTimePolicy, type DatedPapers, type SetAsideCitation, type TimePolicyDecision } from './time-policy.ts';

/**
 * `on`: citations against time and those that close cycles are set aside, numbers are a topological order of the rest.
 * `off`: nothing is; numbers follow time alone, so walk `within: 'all'` to follow every citation.
 */
export type TimePolicy = 'on' | 'off';

export interface BuildOptions {
  readonly timePolicy?: TimePolicy;
  /** How often each row's paper is cited, where the rows are a part of a graph; else it is counted. */
  readonly timesCited?: readonly number[];
}

/** What was met while building. Papers are given by their number in the graph. */
export interface GraphReport {
  readonly timePolicy: TimePolicy;
  readonly papers: number;
  readonly stubs: number;
  /** Distinct citations in the graph, those set aside too. */
  readonly citations: number;
  /** Citations of a paper by itself, left out. */
  readonly loops: number;
  /** Citations that were there already, left out. */
  readonly repeats: number;
  readonly unreadableDates: number;
  /** Papers without a year that got one for ordering, with that year. */
  readonly imputed: readonly { readonly paper: number; readonly year: number }[];
  /** Papers without a year whose neighbours have none either; they are numbered last unless a citation says otherwise. */
  readonly undetermined: number;
  /** By citing, then cited paper. */
  readonly setAside: readonly SetAsideCitation[];
  /** Papers that cite each other in circles, once citations against time are gone; each ascending. */
  readonly mutualCitations: readonly (readonly number[])[];
}

export interface BuiltGraph {
  readonly graph: CitationGraph;
  /** Place of each paper among those that came, by number. */
  readonly order: Uint32Array;
  /** Made when first read. */
  readonly report: GraphReport;
}

/** Builds from rows in memory; for a stream, feed a `TopologyCollector` and call `buildFromTopology`. */
export function buildGraph(rows: Iterable<PaperRow>, options: BuildOptions = {}): BuiltGraph {
  const collector = new TopologyCollector();
  collector.addAll(rows);
  return buildFromTopology(collector.finish(), options);
}

/** Builds from collected papers. Cost: O(citations + papers log papers). */
export function buildFromTopology(raw: RawTopology, options: BuildOptions = {}): BuiltGraph {
  return atOnce(buildSteps(raw, options));
}

/** The same in steps. */
export function* buildSteps(raw: RawTopology, { timePolicy = 'on', timesCited }: BuildOptions = {}): Steps<BuiltGraph> {
  const { rows, loops, repeats } = withoutLoopsAndRepeats(raw.references);
  yield;
  const years = imputeYears(raw.years, rows);
  const times = imputedTimes(raw.times, years);
  yield;
  const byRank = rankByTime(times, raw.ids);
  yield;
  const ranked = renumberedRows(rows, byRank);
  yield;
  const cited = timesCited === undefined ? undefined : byRank.map((u) => timesCited[u]!);
  const decision =
    timePolicy === 'on' ? yield* applyTimePolicy(ranked, datesByRank(raw, byRank), cited) : undecided(byRank.length);
  const order = compose(byRank, decision.numberOf);
  yield;
  const references = isIdentity(decision.numberOf) ? ranked : renumberedRows(rows, order);
  yield;
  const citations = transpose(references);
  yield;
  const graph = assemble({ raw, times, imputedYears: years, order, references, citations, decision });
  let report: GraphReport | undefined;
  return {
    graph,
    order,
    get report() {
      return (report ??= toReport(raw, years, order, graph, decision, { timePolicy, loops, repeats }));
    },
  };
}

function imputedTimes(known: Float64Array, years: Int16Array): Float64Array {
  const times = known.slice();
  for (let u = 0; u < times.length; u++) {
    if (Number.isNaN(times[u]) && years[u] !== unknownYear) times[u] = middleOfYear(years[u]!);
  }
  return times;
}

/** Sorts papers by time, undetermined last, then by id. */
function rankByTime(times: Float64Array, ids: StringList): Uint32Array {
  const papers = new Array<number>(times.length);
  for (let u = 0; u < papers.length; u++) papers[u] = u;
  // An array, not a typed one: its sort makes use of what is in order already.
  papers.sort((a, b) => {
    const first = times[a]!;
    const second = times[b]!;
    if (first < second) return -1;
    if (first > second) return 1;
    return Number(Number.isNaN(first)) - Number(Number.isNaN(second)) || ids.compare(a, b);
  });
  return new Uint32Array(papers);
}

function datesByRank(raw: RawTopology, byRank: Uint32Array): DatedPapers {
  const count = byRank.length;
  const dates = {
    firstDays: new Int32Array(count),
    lastDays: new Int32Array(count),
    unsure: new Uint8Array(count),
  };
  let span: readonly [number, number] = [0, 0];
  for (let rank = 0; rank < count; rank++) {
    const u = byRank[rank]!;
    const before = byRank[Math.max(0, rank - 1)]!;
    const isSameDate = rank > 0 && raw.times[u] === raw.times[before] && raw.precisions[u] === raw.precisions[before];
    if (!isSameDate) span = dateSpan(raw.years[u]!, raw.times[u]!, raw.precisions[u]!);
    dates.firstDays[rank] = span[0];
    dates.lastDays[rank] = span[1];
    dates.unsure[rank] = raw.years[u] === unknownYear ? 1 : 0;
  }
  return dates;
}

interface Parts {
  readonly raw: RawTopology;
  readonly times: Float64Array;
  readonly imputedYears: Int16Array;
  readonly order: Uint32Array;
  readonly references: CompressedRows;
  readonly citations: CompressedRows;
  readonly decision: TimePolicyDecision;
}

function assemble({ raw, times, imputedYears, order, references, citations, decision }: Parts): CitationGraph {
  const count = order.length;
  const flags = new Uint8Array(count);
  const years = new Int16Array(count);
  const orderedTimes = new Float64Array(count);
  for (let paper = 0; paper < count; paper++) {
    const u = order[paper]!;
    years[paper] = raw.years[u]!;
    orderedTimes[paper] = times[u]!;
    const precision = raw.precisions[u];
    if (precision === datePrecision.day) flags[paper] = paperFlags.dayKnown;
    else if (precision === datePrecision.month) flags[paper] = paperFlags.monthKnown;
    else if (raw.years[u] === unknownYear && imputedYears[u] !== unknownYear) flags[paper] = paperFlags.yearImputed;
    flags[paper]! |= raw.flags[u]!;
  }
  for (const members of decision.mutualGroups) {
    for (const rank of members) flags[decision.numberOf[rank]!]! |= paperFlags.inMutualCitation;
  }
  return {
    paperCount: count,
    citationCount: references.targets.length,
    referenceOffsets: references.offsets,
    referenceTargets: references.targets,
    citationOffsets: citations.offsets,
    citationSources: citations.targets,
    years,
    times: orderedTimes,
    flags,
    ids: new StringTable(raw.ids.pick(order)),
  };
}

function toReport(
  raw: RawTopology,
  imputedYears: Int16Array,
  order: Uint32Array,
  graph: CitationGraph,
  decision: TimePolicyDecision,
  counts: { timePolicy: TimePolicy; loops: number; repeats: number },
): GraphReport {
  const imputed: { paper: number; year: number }[] = [];
  let undetermined = 0;
  let stubs = 0;
  for (let paper = 0; paper < order.length; paper++) {
    const u = order[paper]!;
    if ((graph.flags[paper]! & paperFlags.stub) !== 0) stubs++;
    if (raw.years[u] !== unknownYear) continue;
    if (imputedYears[u] === unknownYear) undetermined++;
    else imputed.push({ paper, year: imputedYears[u]! });
  }
  return {
    ...counts,
    papers: graph.paperCount,
    stubs,
    citations: graph.citationCount,
    unreadableDates: raw.unreadableDates,
    imputed,
    undetermined,
    ...decisionByNumber(decision),
  };
}

/** What was decided by rank, in numbers of the graph. */
function decisionByNumber({
  numberOf,
  setAside,
  mutualGroups,
}: TimePolicyDecision): Pick<GraphReport, 'setAside' | 'mutualCitations'> {
  const toNumber = (rank: number): number => numberOf[rank]!;
  return {
    setAside: setAside()
      .map(({ citing, cited, reason, cycle }) => ({
        citing: toNumber(citing),
        cited: toNumber(cited),
        reason,
        cycle: cycle.map(toNumber),
      }))
      .sort((a, b) => a.citing - b.citing || a.cited - b.cited),
    mutualCitations: mutualGroups
      .map((members) => Array.from(members, toNumber).sort((a, b) => a - b))
      .sort((a, b) => a[0]! - b[0]!),
  };
}

function undecided(count: number): TimePolicyDecision {
  return { numberOf: identity(count), setAside: () => [], mutualGroups: [] };
}

function isIdentity(permutation: Uint32Array): boolean {
  return permutation.every((value, i) => value === i);
}

/** Paper behind each final number. */
function compose(byRank: Uint32Array, numberOf: Uint32Array): Uint32Array {
  const order = new Uint32Array(byRank.length);
  for (let rank = 0; rank < byRank.length; rank++) order[numberOf[rank]!] = byRank[rank]!;
  return order;
}
