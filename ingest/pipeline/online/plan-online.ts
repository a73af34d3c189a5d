/**
 * What a run would ask, stage by stage: requests by host, their price and how long they take at the host's pace. The first
 * stage is counted from the lists by the requests that it will send; the others depend on answers and are estimated from
 * what such lists have, until each of them begins (`online/stages.ts`).
 */
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { type PlannedAsking, sumPlanned } from '../../sources/source-planner.ts';
import { askedMentions } from '../resolve/resolve-list.ts';
import { type CitationCount, citingRequests, plannedCiting } from './citing-sample.ts';
import { maxQuotedSeeds } from './citing-works.ts';
import { hasReferences } from './found-works.ts';
import { searchedKinds, searchOrder } from './search-rounds.ts';

export interface PlannedRequests extends PlannedAsking {
  readonly source: string;
}

export interface PlannedStage {
  readonly stage: 'look-up' | 'search' | 'expand' | 'citations';
  /** False: it depends on answers. */
  readonly isCounted: boolean;
  readonly requests: readonly PlannedRequests[];
}

export interface OnlinePlan {
  readonly papers: number;
  readonly stages: readonly PlannedStage[];
}

/**
 * Shares and numbers of such lists: references of a paper that lead to works not met before, titles that a search settles,
 * works that the sources which are always asked do not know, and those whose reference lists none of them gives.
 */
const usual = { newReferences: 20, settled: 0.7, withoutRecord: 0.02, withoutReferences: 0.1 };

export function planOnline(
  items: readonly ReadItem[],
  known: ReadonlyMap<PaperMention, readonly SourceRecord[]>,
  sources: readonly MetadataSource[],
  { depth, citations }: { readonly depth: number; readonly citations: CitationCount },
): OnlinePlan {
  const mentions = items.flatMap((item) => askedMentions(item).map((mention) => ({ item, mention })));
  const groups = mentions.map(({ mention }) => [
    ...identifierKeys(mention.identifiers),
    ...(known.get(mention) ?? []).flatMap(({ identifiers }) => identifierKeys(identifiers)),
  ]);
  const identified = new Set(groups.filter((group) => group.length > 0).map((group) => group[0]!));
  const titles = mentions.filter(
    ({ item, mention }, at) =>
      groups[at]!.length === 0 &&
      searchedKinds.has(item.kind) &&
      mention.title !== '' &&
      !hasReferences(known.get(mention) ?? []),
  ).length;
  const papers = identified.size + titles;
  const always = sources.filter(({ capabilities }) => (capabilities.asked ?? 'always') === 'always');
  // The more lines have a DOI, the more of the other papers have one too, and the first search finds those.
  const withDoi = groups.filter((keys) => keys.some((key) => key.startsWith('doi:'))).length;
  const hardTitles = titles * (1 - withDoi / Math.max(1, withDoi + titles));
  const searches = searchOrder(sources).map((source, at) =>
    named(source, searchOf(source, at === 0 ? titles : hardTitles, at)),
  );
  return {
    papers,
    stages: [
      {
        stage: 'look-up',
        isCounted: true,
        requests: some(always.map((one) => named(one, lookUpOf(one, groups.flat())))),
      },
      { stage: 'search', isCounted: false, requests: some(searches) },
      { stage: 'expand', isCounted: false, requests: some(expansion(papers, titles, sources, depth)) },
      ...citing(papers, sources, citations),
    ],
  };
}

function lookUpOf({ planner }: MetadataSource, keys: readonly string[]): PlannedAsking {
  return planner?.lookUp(keys) ?? nothing;
}

/** Half of what a source that wants all words is asked for comes a second time, without subtitles. */
function searchOf({ planner, capabilities }: MetadataSource, titles: number, at: number): PlannedAsking {
  const open = titles * (1 - usual.settled) ** at;
  return planner?.search(capabilities.searchesForAllWords === true ? open * 1.5 : open) ?? nothing;
}

/** What was found by title is looked up, missing records and lists are asked for elsewhere, and references get records. */
function expansion(
  papers: number,
  titles: number,
  sources: readonly MetadataSource[],
  depth: number,
): PlannedRequests[] {
  const [first] = sources.filter(({ planner }) => planner !== undefined);
  if (first === undefined || papers === 0) return [];
  return sources.map((source) => {
    const { asked = 'always', identifiers } = source.capabilities;
    const works = source.planner?.works ?? (() => nothing);
    if (identifiers.length === 0) return named(source, nothing);
    if (asked === 'without-record') return named(source, works(papers * usual.withoutRecord));
    const use = source.planner?.influence(papers) ?? nothing;
    if (asked === 'without-references')
      return named(source, sumPlanned([works(papers * usual.withoutReferences), use]));
    const again = source === first || identifiers.includes('doi') ? works(titles * usual.settled) : nothing;
    return named(source, source === first ? sumPlanned([again, ...levels(papers, source, depth)]) : again);
  });
}

/** Works that the papers cite, step by step. */
function levels(papers: number, { planner }: MetadataSource, depth: number): PlannedAsking[] {
  if (planner === undefined) return [];
  return Array.from({ length: depth }, (_, step) => planner.works(papers * usual.newReferences ** (step + 1)));
}

/** Works that cite the papers, from the first source that knows such; for a few papers, the citing sentences too. */
function citing(seeds: number, sources: readonly MetadataSource[], citations: CitationCount): PlannedStage[] {
  const first = sources.find(({ capabilities }) => capabilities.citations === true);
  if (first === undefined || citations === 0) return [];
  const keys = Array.from({ length: seeds }, (_, at) => `work:${at}`);
  const requests = sources.map((source) => {
    const works = source === first ? citingRequests(keys, source, { citations, seeds, thisYear: 0 }) : [];
    const quoted = source.quote !== undefined && seeds <= maxQuotedSeeds ? keys : [];
    return named(source, plannedCiting([...works, ...quoted.map((key) => ({ cited: [key], limit: 1 }))], source));
  });
  return [{ stage: 'citations', isCounted: false, requests: some(requests) }];
}

const nothing: PlannedAsking = { requests: 0, credits: 0, seconds: 0 };

function named({ name }: MetadataSource, asking: PlannedAsking): PlannedRequests {
  return { source: name, ...asking };
}

function some(requests: readonly PlannedRequests[]): PlannedRequests[] {
  return requests.filter((one) => one.requests > 0);
}
