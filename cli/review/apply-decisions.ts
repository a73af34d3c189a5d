/** Applies decisions to the graph: directly where that is enough, else by ingesting the list's stored text again. */

import type { Config } from '../../app/config.ts';
import { budgetOf, sourceName } from '../../app/ingest-plan.ts';
import { describeOnline, withOnline } from '../../app/online.ts';
import { warn } from '../../app/session.ts';
import { bundledBibliographies } from '../../data/index.ts';
import type { ReadingList, StoredEntry } from '../../graph/index.ts';
import { findDecisions, openLocalFile, type Stores, settle, storedListText } from '../../ingest/index.ts';
import { runPlan } from '../run/ingesting.ts';

export interface ChangedLine {
  readonly key: string;
  readonly line: number;
  readonly text: string;
  readonly before: Pick<StoredEntry, 'status' | 'papers' | 'decidedBy'>;
  readonly after: Pick<StoredEntry, 'status' | 'papers' | 'decidedBy'>;
}

export interface Applied {
  readonly changed: readonly ChangedLine[];
  /** Invalid decisions, and what sources could not answer. */
  readonly warnings: readonly string[];
  readonly partsMissing: boolean;
}

export interface ApplyOptions {
  readonly bibliographies: readonly string[];
  readonly names: boolean;
  readonly json: boolean;
  readonly offline: boolean;
  readonly config: Config;
}

export async function applyDecisions(stores: Stores, list: ReadingList, options: ApplyOptions): Promise<Applied> {
  const { config, json, offline } = options;
  const quick = await settle(stores, list.id, () => findDecisions(list, config.home));
  if (quick !== null) {
    return { changed: quick.map(({ before, after }) => toLine(before, after)), warnings: [], partsMissing: false };
  }
  const before = entriesOf(stores, list.id);
  return withOnline(config, { offline }, async (online) => {
    const files = [bundledBibliographies(), ...options.bibliographies];
    const local = await Promise.all(
      files.map((file, at) => openLocalFile(file, { name: sourceName(file, at), names: options.names })),
    );
    const request = {
      lists: [storedListText(list)],
      collections: [],
      sources: [...local, ...online.open.sources],
      depth: online.depth,
      citations: online.citations,
    };
    const inputs = [{ name: list.origin, contents: [list.text, ...online.inputs] }];
    const plan = { inputs, request: async () => request, ...budgetOf(online) };
    const report = await runPlan(stores, plan, { json, always: true, home: config.home });
    const told = report === null ? [] : describeOnline(report.online, online);
    if (!json) for (const line of told) warn(line);
    const after = entriesOf(stores, list.id);
    return {
      changed: [...after].flatMap(([key, entry]) => {
        const former = before.get(key);
        return former === undefined || isSame(former, entry) ? [] : [toLine(former, entry)];
      }),
      warnings: report?.lists[0]?.warnings ?? [],
      partsMissing: (report?.online.missing.length ?? 0) > 0,
    };
  });
}

function entriesOf({ library }: Stores, list: string): ReadonlyMap<string, StoredEntry> {
  return new Map(library.lists.entries(list).map((entry) => [entry.key, entry]));
}

function isSame(a: StoredEntry, b: StoredEntry): boolean {
  return a.status === b.status && a.decidedBy === b.decidedBy && a.papers.join('\n') === b.papers.join('\n');
}

function toLine(before: StoredEntry, after: StoredEntry): ChangedLine {
  const { key, line, text } = after;
  return { key, line, text, before: outcomeOf(before), after: outcomeOf(after) };
}

function outcomeOf({ status, papers, decidedBy }: StoredEntry): ChangedLine['before'] {
  return { status, papers, decidedBy };
}
