/** What became of the lines of a list that is being added, in the groups in which a person wants to see them. Pure. */

import { distinctBy } from '../../graph/model/arrays.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import type { AddedLine, Candidate, JobReport, NewList, ReviewItem, RunningJob } from '../api/adding-client.ts';
import type { Entry, Paper } from '../api/client.ts';
import type { JustAdded } from './own-workspace.ts';
import { papersOfEntry } from './paper-words.ts';

export interface AddedList {
  readonly given: NewList;
  /** Null until the server has taken it. */
  readonly job: RunningJob | null;
  /** What the server made of it; null until it is read. */
  readonly read: {
    readonly id: string;
    readonly title: string;
    readonly entries: readonly Entry[];
    readonly candidates: ReadonlyMap<string, readonly Candidate[]>;
  } | null;
  /** Keys of entries that mean none of their candidates, as the person said. */
  readonly rejected: ReadonlySet<string>;
  readonly failure: { readonly message: string; readonly hint: string | null } | null;
}

export interface FoundPaper {
  readonly key: string;
  readonly paper: Paper;
  readonly isNew: boolean;
}

export interface LineGroups {
  /** A person has to say which paper is meant. */
  readonly open: readonly { readonly entry: Entry; readonly candidates: readonly Candidate[] }[];
  readonly found: readonly FoundPaper[];
  readonly missing: readonly Entry[];
  /** Talks, blogs, courses. */
  readonly others: readonly Entry[];
}

export function groupsOf({ given, job, read, rejected }: AddedList): LineGroups {
  const lines = new Map(ownLines(given, job?.lines ?? []).map((line) => [line.key, line]));
  const entries = (read?.entries ?? []).filter(({ key }) => lines.size === 0 || lines.has(key));
  const isOpen = ({ status }: Entry) => status === 'ambiguous' || status === 'unresolved';
  const candidatesOf = ({ key }: Entry) => (rejected.has(key) ? [] : (read?.candidates.get(key) ?? []));
  const found = entries.flatMap((entry) => {
    const isNew = lines.size > 0 && (lines.get(entry.key)?.paper?.id ?? null) === null;
    return papersOfEntry(entry).map((paper) => ({ key: `${entry.key} ${paper.id}`, paper, isNew }));
  });
  const open = entries.filter(isOpen);
  return {
    open: open
      .map((entry) => ({ entry, candidates: candidatesOf(entry) }))
      .filter(({ candidates }) => candidates.length > 0),
    found: distinctBy(found, (each) => each.paper.id),
    missing: open.filter((entry) => candidatesOf(entry).length === 0),
    others: entries.filter(({ status }) => status === 'not-a-paper'),
  };
}

/** Lines that were sent now: a list that grows has others too. */
export function ownLines({ url, text = url, adds }: NewList, lines: readonly AddedLine[]): readonly AddedLine[] {
  if (adds !== true || text === undefined) return lines;
  const own = lines.filter((line) => text.includes(line.text.replace(/…$/, '')));
  // The URL of a list has that list's lines.
  return url !== undefined && !own.some((line) => line.text.startsWith('http')) ? lines : own;
}

/** The id of a paper that was added by itself and has a tree to show; null when there is more to tell. */
export function singlePaper(list: AddedList | undefined): string | null {
  if (list?.given.adds !== true) return null;
  const { found, open, missing } = groupsOf(list);
  const [only] = found;
  if (only === undefined || found.length + open.length + missing.length > 1) return null;
  const { id, counts } = only.paper;
  return counts.citations + counts.references > 0 ? id : null;
}

/** What it takes to move a list that was just added to another workspace; null until it is read. */
export function movableOf(list: AddedList): Omit<JustAdded, 'name'> | null {
  const { given, job, read } = list;
  if (read === null || job === null) return null;
  const sent = given.text === undefined ? 1 : ownLines(given, job.lines).length;
  const isWhole =
    (given.adds !== true || read.entries.length <= sent) && read.entries.every(({ decidedBy }) => decidedBy === 'rule');
  return { given, list: read, isWhole };
}

export function warningsOf({ job }: AddedList): readonly string[] {
  return (job?.report as JobReport | null)?.lists[0]?.warnings ?? [];
}

export function withReview(items: readonly ReviewItem[]): ReadonlyMap<string, readonly Candidate[]> {
  return new Map(items.map(({ entry, candidates }) => [entry.key, candidates]));
}

/** The stages in their order, and which part of the whole each is for a person who waits. */
const shares = {
  pdfs: 5,
  read: 2,
  resolve: 8,
  'look-up': 20,
  search: 18,
  expand: 20,
  citations: 15,
  merge: 5,
  store: 5,
  'fetch-pdfs': 2,
} as const;

/** How much of the job is done, in [0, 1]. For a large list it starts again at the merge, which takes most of the time. */
export function doneShare({ status, progress }: Pick<RunningJob, 'status' | 'progress'>): number {
  if (status === 'done') return 1;
  const storing = storingOf(progress);
  if (storing !== null) return 0.75 * shareOf(storing.merge) + 0.25 * shareOf(storing.store);
  const stages = Object.keys(shares) as (keyof typeof shares)[];
  const last = Math.max(-1, ...progress.map(({ stage }) => stages.indexOf(stage)));
  const through = stages.slice(0, Math.max(0, last)).reduce((sum, stage) => sum + shares[stage], 0);
  const current = progress.find(({ stage }) => stage === stages[last]);
  return (through + shareOf(current) * (current === undefined ? 0 : shares[current.stage])) / 100;
}

function shareOf(stage: RunningJob['progress'][number] | undefined): number {
  return stage === undefined || stage.total === 0 ? 0 : stage.done / stage.total;
}

/** From this many records on, merging and storing take long enough to be told. */
const manyRecords = 200;

function storingOf(progress: RunningJob['progress']) {
  const [merge, store] = ['merge', 'store'].map((name) => progress.find(({ stage }) => stage === name));
  return merge === undefined || merge.total < manyRecords ? null : { merge, store };
}

/** How far a large list is merged or stored, with the time left; null before that, and for a small list. */
export function storingWords({ progress }: Pick<RunningJob, 'progress'>): string | null {
  const { merge, store } = storingOf(progress) ?? {};
  if (merge === undefined) return null;
  const [done, total] = [merge.done, merge.total].map(printNumber);
  const seconds = Math.ceil((store ?? merge).secondsLeft ?? 0);
  const left = seconds === 0 ? '' : `, ${seconds < 90 ? `${seconds} s` : `${Math.round(seconds / 60)} min`} left`;
  return store === undefined ? `${done} of ${total} records merged${left}` : `Storing the graph${left}`;
}

/** What could not be looked up, and why; null when everything was. */
export function notLookedUp(report: unknown): string | null {
  const { online } = (report ?? {}) as Partial<JobReport>;
  if (online === undefined) return null;
  if (online.noNetwork)
    return 'No network: only what is on this machine was searched. Add the list again when you are online.';
  if (online.notAsked > 0) return 'Stemma runs offline: only what is on this machine was searched.';
  const silent = [...new Set(online.missing.map(({ source }) => source))];
  if (silent.length === 0) return null;
  return `Not everything was looked up: ${silent.join(', ')} did not answer. Add the list again later for the rest.`;
}
