/**
 * What the networked sources know of lists: identifiers first, which are cheap and sure, then titles that nothing at hand
 * knows, then the references and citing works. A source that cannot answer costs its own part only, and is named.
 */
import { identifierKeys, parseIdentifier } from '../../../graph/model/identifiers.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import type { PendingReference } from '../../library/evidence/pending-references.ts';
import { type IngestStage, type OnIngestEvent, stageProgress } from '../../progress.ts';
import { isIdentifier } from '../../read/citation/clean-text.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import type { OnFound } from '../line-events.ts';
import { recordCandidate } from '../resolve/candidates.ts';
import { askedMentions } from '../resolve/resolve-list.ts';
import { contradicts } from '../resolve/resolve-mention.ts';
import { askInfluence, withInfluence } from './ask-influence.ts';
import { type CitationCount, citingRequests } from './citing-sample.ts';
import { type CitingSearch, citingQuotes, citingWorks } from './citing-works.ts';
import { ExpansionBudget, type ExpansionLimits, type LeftOut } from './expansion-limit.ts';
import { type Edge, type FollowOptions, followReferences } from './follow-references.ts';
import { FoundWorks, hasReferences } from './found-works.ts';
import { type Asking, identify, type KeyGroup } from './identify.ts';
import { searchedKinds } from './search-rounds.ts';
import { type OpenMention, type SearchedItem, searchTitles, type TitleSearch } from './search-titles.ts';
import { type StageCount, Stages } from './stages.ts';

export interface OnlineRequest {
  readonly items: readonly ReadItem[];
  /** What local sources know of a mention. */
  readonly known: ReadonlyMap<PaperMention, readonly SourceRecord[]>;
  /** Identifiers that a person decided for. */
  readonly decided: readonly string[];
  /** Networked ones, in the order in which they are asked. */
  readonly sources: readonly MetadataSource[];
  /** Steps along references from the works of the lists. */
  readonly depth: number;
  /** How many of the works that cite a work of the lists are taken, most cited first. */
  readonly citations: CitationCount;
  /** Decides which citing works are recent; the system's year unless given. */
  readonly thisYear?: number;
  /** Lines that a growing list had before: their citing works were fetched when they were added. */
  readonly formerItems?: ReadonlySet<ReadItem>;
  readonly limits?: ExpansionLimits;
  /** Called when a source has the paper of a line. */
  readonly onFound?: OnFound | undefined;
}

export interface OnlineFindings {
  readonly records: readonly SourceRecord[];
  readonly references: readonly SourceReference[];
  /** Records whose lists were not followed: they do not replace what is stored already. */
  readonly edge: readonly SourceRecord[];
  /** References of those records that lead out of the run. */
  readonly pending?: readonly PendingReference[];
  /** What searches found for lines that no identifier named, by the item's key. */
  readonly searched: ReadonlyMap<string, SearchedItem>;
  /** References to identifiers that nobody knows. */
  readonly dangling: number;
  /** What the limits left. */
  readonly left: LeftOut;
  /** What each stage was planned to ask when it began, and what it asked. */
  readonly stages?: readonly StageCount[];
}

/** The first tree of a paper waits no longer for citing sentences; `expand` fetches more. */
const quotingSeconds = 10;

export async function findOnline(
  request: OnlineRequest,
  onEvent: OnIngestEvent,
  signal?: AbortSignal,
): Promise<OnlineFindings> {
  const { sources, known, onFound } = request;
  const found = new FoundWorks();
  const stages = new Stages();
  const asking: Asking = { found, stages, signal, onFound };
  const mentions = request.items.flatMap((item) => askedMentions(item).map((mention) => ({ item, mention })));
  const stage = (name: IngestStage) => stageProgress(name, onEvent);
  const decided = request.decided.flatMap((id) => parseIdentifier(id) ?? []).map((key) => [key]);
  const how = { known, decided, sources, reserves: true } as const;
  const { groups, search, searched } = await findMentions(mentions, how, asking, onEvent);
  const all = [...groups, ...decided, ...searched];
  const budget = new ExpansionBudget(request.limits);
  const own = await followWorks(all, sources, asking, { depth: request.depth, onProgress: stage('expand'), budget });
  const seeds = mentions.flatMap(({ item, mention }, at) =>
    request.formerItems?.has(item) === true
      ? []
      : [[...groups[at]!, ...identifierKeys(search.matched.get(mention)?.identifiers ?? {})]],
  );
  const citing = await sampleCiting([...seeds, ...decided], own.records, request, asking, {
    onProgress: stage('citations'),
    budget,
  });
  return { ...withEdges(own, ...citing), searched: search.searched, left: budget.left, stages: stages.counts };
}

/**
 * Finds the records of mentions: by their identifiers, else by a search.
 * @param how.reserves keeps a part of the sources' budgets for following references
 */
export async function findMentions(
  mentions: readonly OpenMention[],
  how: Pick<OnlineRequest, 'known' | 'sources'> & { readonly decided?: readonly KeyGroup[]; readonly reserves?: true },
  asking: Asking,
  onEvent: OnIngestEvent,
): Promise<{ readonly groups: string[][]; readonly search: TitleSearch; readonly searched: KeyGroup[] }> {
  const { known, sources, decided = [] } = how;
  const { found, onFound } = asking;
  const lookUp = stageProgress('look-up', onEvent);
  lookUp(0, 2);
  const groups = mentions.map(({ mention }) => groupOf(mention, known.get(mention) ?? []));
  await identify([...groups, ...decided], sources, asking);
  for (const [at, { item }] of mentions.entries()) {
    const [record] = found.related(groups[at]!);
    if (record !== undefined) onFound?.(item, record);
  }
  lookUp(1, 2);
  const open = mentions.filter((one) => isOpen(one, known, found));
  if (how.reserves) for (const source of sources) source.reserveFor?.(mentions.length);
  const search = await searchTitles(open, sources, asking, stageProgress('search', onEvent));
  // In the order of the list, whoever was answered first.
  const searched = open.flatMap(({ mention }) => {
    const record = search.matched.get(mention);
    return record === undefined ? [] : [identifierKeys(record.identifiers)];
  });
  await identify(searched, sources, asking);
  lookUp(2, 2);
  return { groups, search, searched };
}

/** The records of these works, their references (older), and how they use them. */
export async function followWorks(
  groups: readonly KeyGroup[],
  sources: readonly MetadataSource[],
  asking: Asking,
  options: FollowOptions,
): Promise<Pick<OnlineFindings, 'records' | 'references' | 'edge' | 'pending' | 'dangling'>> {
  const { found } = asking;
  const { references, ...followed } = await followReferences(found.related(groups.flat()), sources, asking, options);
  const influence = await askInfluence(groups, sources, asking);
  const edgeKeys = new Set(followed.edge.map(({ key }) => key));
  const records = [...found.records.values()].filter(({ key }) => !edgeKeys.has(key));
  return { ...followed, ...withInfluence({ records, references }, influence) };
}

export function withEdges<T extends Partial<OnlineFindings>>(findings: T, ...edges: readonly Edge[]): T {
  const { references = [], edge = [], pending = [] } = findings;
  return {
    ...findings,
    references: references.concat(...edges.map((each) => each.references)),
    edge: edge.concat(...edges.map((each) => each.records)),
    pending: pending.concat(...edges.map((each) => each.pending)),
  };
}

/** @param records those of the lists' works, from every source */
async function sampleCiting(
  groups: readonly KeyGroup[],
  records: readonly SourceRecord[],
  { sources, citations, thisYear = new Date().getUTCFullYear() }: OnlineRequest,
  asking: Asking,
  search: Omit<CitingSearch, 'requests'>,
): Promise<Edge[]> {
  const seeds = groups.filter((keys) => asking.found.related(keys).length > 0);
  const citing = await citingWorks(seeds, sources, asking, {
    ...search,
    requests: (own, source) => {
      const keys = own.filter((seed) => citations !== 'auto' || seed.reportedCitationCount !== 0).map(({ key }) => key);
      return citingRequests(keys, source, { citations, seeds: seeds.length, thisYear });
    },
  });
  if (citing.records.length === 0) return [];
  const keys = new Set(asking.found.related(seeds.flat()).flatMap(({ identifiers }) => identifierKeys(identifiers)));
  const ofSeeds = records.filter(({ identifiers }) => identifierKeys(identifiers).some((key) => keys.has(key)));
  return [citing, await citingQuotes(ofSeeds, sources, asking, { citers: citing.records, seconds: quotingSeconds })];
}

function groupOf(mention: PaperMention, records: readonly SourceRecord[]): string[] {
  return [
    ...new Set([
      ...identifierKeys(mention.identifiers),
      ...records.flatMap(({ identifiers }) => identifierKeys(identifiers)),
    ]),
  ];
}

/** Titles are searched for papers only, and not when a local source knows them with their references. */
function isOpen(
  { item, mention }: OpenMention,
  known: ReadonlyMap<PaperMention, readonly SourceRecord[]>,
  found: FoundWorks,
): boolean {
  const isMeant = (record: SourceRecord) => !contradicts(mention, recordCandidate(record));
  const records = (known.get(mention) ?? []).filter(isMeant);
  const isNameless = mention.title === '' && (mention.text === undefined || isIdentifier(mention.text));
  if (hasReferences(records) || !searchedKinds.has(item.kind) || isNameless) return false;
  return !found.related(groupOf(mention, records)).some(isMeant);
}
