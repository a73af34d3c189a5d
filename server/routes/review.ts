/** Reviewing a list: its open entries, and a person's decisions. */
import PQueue from 'p-queue';
import type { z } from 'zod';
import { noSuchList, withPapers } from '../../graph/engine/queries/lists.ts';
import { type Engine, isStemmaError, parseIdentifier, StemmaError, shorten } from '../../graph/index.ts';
import {
  type Decision,
  decisionsToEdit,
  findDecisions,
  reviewEntries,
  settle,
  withDecision,
  writeWhole,
} from '../../ingest/index.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { storesOf } from '../http/stores.ts';
import { listParams } from '../schemas/parameters.ts';
import { decided, decisionBody, reviewPage, reviewQuery } from '../schemas/review.ts';

type Body = z.output<typeof decisionBody>;

export const reviewRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/lists/{list}/review',
    summary: 'Entries that a person may want to settle, with candidates and what speaks for each',
    example: '/api/lists/distributed-systems/review',
    heavy: true,
    params: listParams,
    query: reviewQuery,
    response: reviewPage,
    handle: async ({ params, query: { all, q } }, context) => {
      const { engine } = context;
      const shown = await engine.list(params.list);
      const byKey = new Map(shown.items.map((item) => [item.key, item]));
      const filter = { all: all === 'true', ...(q === undefined ? {} : { words: q }) };
      const { list, entries } = await reviewEntries(storesOf(context), params.list, filter, context.signal);
      const items = entries.flatMap(({ entry, candidates }) => {
        const item = byKey.get(entry.key);
        return item === undefined ? [] : [{ entry: item, candidates }];
      });
      return { list: list.id, title: list.title, items, next: null };
    },
  }),
  route({
    method: 'post',
    path: '/api/lists/{list}/decisions',
    summary: 'Settle an entry, or say that two works are the same or different: what changed',
    example: '/api/lists/distributed-systems/decisions',
    writes: true,
    params: listParams,
    body: decisionBody,
    response: decided,
    handle: ({ params, body }, context) => deciding.add(() => decide(params.list, body, context)),
  }),
];

/** A person waits two seconds for an ingest that writes. What is slow becomes a job, so that other requests go on. */
const quickly = { patience: 2_000, onlyQuick: true };

/** Runs decisions one at a time: two at once would overwrite each other's file. */
const deciding = new PQueue({ concurrency: 1 });

async function decide(listId: string, body: Body, context: RouteContext) {
  const { engine, config, jobs } = context;
  const stores = storesOf(context);
  const list = stores.library.lists.head(listId);
  if (list === undefined) throw await noSuchList(engine.store, listId);
  const decision = toDecision(body, (key) => stores.library.lists.entriesWith(listId, [key])[0]?.text);
  await checkIds(engine, decision);
  const file = await findDecisions(list, config.home);
  const current = decisionsToEdit(stores.library, list.id, file.json);
  const json = withDecision(current, list.id, decision, new Date().toISOString().slice(0, 10));
  await writeWhole(file.path, json);
  const settled = await settle(stores, list.id, () => findDecisions(list, config.home), quickly).catch(
    (error: unknown) => {
      // While an ingest writes, the decision waits in its file; a job brings it into the graph.
      if (isStemmaError(error) && error.code === 'store-busy') return null;
      throw error;
    },
  );
  if (settled === null) {
    const job = jobs.start({ kind: 'decisions', list: list.id }, `decisions of ${list.title}`);
    return { file: file.path, changed: [], job };
  }
  const papers = await engine.store.papers(settled.flatMap(({ after }) => after.papers));
  const changed = settled.map(({ before: { status, decidedBy, papers: ids }, after: { evidence, ...line } }) => ({
    before: { status, decidedBy, papers: ids },
    entry: withPapers(line, papers, evidence),
  }));
  return { file: file.path, changed, job: null };
}

function toDecision(body: Body, textOf: (key: string) => string | undefined): Decision {
  const { key, papers, notAPaper, note, same, different, unsaid } = body;
  if (same !== undefined) return { kind: 'same', pair: same };
  if (different !== undefined) return { kind: 'different', pair: different };
  if (unsaid !== undefined) return { kind: 'unsaid', pair: unsaid };
  const text = textOf(key!);
  if (text === undefined) {
    throw new StemmaError('not-found', `The list has no entry with the key "${shorten(key!)}".`, {
      hint: 'Keys change when the text of an entry is edited; fetch the list again.',
    });
  }
  const remark = note === undefined ? {} : { note };
  if (papers !== undefined) return { kind: 'papers', key: key!, text, papers, ...remark };
  return notAPaper === true ? { kind: 'not-a-paper', key: key!, text, ...remark } : { kind: 'open', key: key! };
}

/**
 * Checks ids: an entry may mean a work that is not in the graph yet if it has an identifier; pairs need works in the
 * graph.
 */
async function checkIds({ store }: Engine, decision: Decision): Promise<void> {
  const isPair = decision.kind === 'same' || decision.kind === 'different';
  const ids = isPair ? decision.pair : decision.kind === 'papers' ? decision.papers : [];
  const spelt = ids.map((id) => [id, parseIdentifier(id)] as const);
  const known = await store.resolve(spelt.flatMap(([id, key]) => (key === null ? [id] : [id, key])));
  for (const [id, key] of spelt) {
    const isKnown = known.has(id) || (key !== null && known.has(key));
    if (isKnown || (!isPair && key !== null)) continue;
    throw new StemmaError(
      'bad-input',
      `"${shorten(id)}" is neither the id of a paper in this graph nor an identifier.`,
    );
  }
}
