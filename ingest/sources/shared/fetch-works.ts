/**
 * Looks works up by identifier at any API. Works are requested in batches but cached one by one, so that a list with one
 * more line requests one more work.
 */
import { setImmediate } from 'node:timers/promises';
import { identifierKeys, parseIdentifier } from '../../../graph/model/identifiers.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import type { Answer, ApiClient } from '../http/api-client.ts';
import type { ApiRequest } from '../http/api-request.ts';
import { isSourceFailure, SourceFailure } from '../http/failure.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { Drop, Mapped, MappingContext } from './record-parts.ts';

/** A record with its reference list, when the answer holds one. */
export interface MappedRecord {
  readonly record: SourceRecord;
  readonly references?: readonly SourceReference[];
}

/** How one API looks works up. */
export interface LookUpMethod {
  single(key: LookUpKey): ApiRequest;
  /** Reads the answer to a single request or to a batch. */
  map(content: unknown, context: MappingContext): Mapped<MappedRecord | null>;
  readonly batch?: BatchMethod;
  /** The status that an answer means, where the API sends another. */
  statusOf?(answer: Answer): number;
}

export interface BatchMethod {
  /** Forms batches; keys that are in none are requested singly. */
  group(keys: readonly LookUpKey[]): Iterable<LookUpKey[]>;
  request(keys: readonly LookUpKey[]): ApiRequest;
  /** The works of an answer, unread. */
  split(content: unknown): readonly unknown[];
  /** An answer with only these works. */
  join(works: readonly unknown[]): unknown;
  /** The answer has one element for each key, in order. */
  readonly isOrdered?: true;
  /** A single request may find this key although a batch does not. */
  hides?(key: LookUpKey): boolean;
}

export interface Fetching {
  readonly method: LookUpMethod;
  readonly client: ApiClient;
  readonly context: MappingContext;
  readonly signal: AbortSignal | undefined;
  /** Whether a key that a batch misses is left unknown instead of being requested singly. */
  readonly isMinor: (key: LookUpKey) => boolean;
  readonly onWork: (work: MappedRecord, key: LookUpKey) => void;
  readonly onDrops: (drops: readonly Drop[]) => void;
  readonly onFailure: (keys: readonly LookUpKey[], failure: SourceFailure) => void;
}

interface LookUpRequest {
  readonly keys: readonly LookUpKey[];
  readonly request: ApiRequest;
}

/** The requests for keys of which none is cached. */
export function lookUpRequests(keys: readonly LookUpKey[], { single, batch }: LookUpMethod): LookUpRequest[] {
  const groups = [...(batch?.group(keys) ?? [])].filter(({ length }) => length > 1);
  const batched = new Set(groups.flat());
  return [
    ...keys.filter((key) => !batched.has(key)).map((key) => ({ keys: [key], request: single(key) })),
    ...groups.map((group) => ({ keys: group, request: { ...batch!.request(group), uncached: true } })),
  ];
}

export async function fetchWorks(keys: readonly LookUpKey[], fetching: Fetching): Promise<void> {
  const uncached: LookUpKey[] = [];
  for (const [at, key] of keys.entries()) {
    // The cache is synchronous: let signals and other hosts' answers through.
    if (at % 200 === 199) await setImmediate();
    fetching.signal?.throwIfAborted();
    const answer = await fetching.client.cached(fetching.method.single(key));
    if (answer !== undefined) takeSingle(key, answer, fetching);
    else if (await wasPassedOver(key, fetching)) fetching.onDrops([{ what: key, reason: 'passed-over' }]);
    else uncached.push(key);
  }
  await fetchParts([uncached], fetching);
}

/** A miss is cached under the batch of its key alone, so that a look-up for which the key matters still requests it. */
async function wasPassedOver(key: LookUpKey, { method: { batch }, client, isMinor }: Fetching): Promise<boolean> {
  return isMinor(key) && batch !== undefined && (await client.cached(batch.request([key])))?.status === 404;
}

async function fetchParts(parts: readonly (readonly LookUpKey[])[], fetching: Fetching): Promise<void> {
  const requests = parts.flatMap((keys) => lookUpRequests(keys, fetching.method));
  await Promise.all(requests.map((request) => send(request, fetching)));
}

function fetchSingly(keys: readonly LookUpKey[], fetching: Fetching): Promise<void> {
  return fetchParts(
    keys.map((key) => [key]),
    fetching,
  );
}

async function send({ keys, request }: LookUpRequest, fetching: Fetching): Promise<void> {
  const { method, client, signal, onFailure } = fetching;
  let answer: Answer;
  try {
    answer = await client.ask(request, signal);
  } catch (error) {
    if (!isSourceFailure(error)) throw error;
    const areSinglesFree = keys.length > 1 && method.single(keys[0]!).cost === 0;
    return error.reason === 'budget' && areSinglesFree ? fetchSingly(keys, fetching) : onFailure(keys, error);
  }
  if (keys.length === 1) return takeSingle(keys[0]!, answer, fetching);
  if (answer.status === 404 || answer.status === 410) {
    return onFailure(
      keys,
      new SourceFailure(client.policy.name, 'bad-answer', `does not answer batches (${answer.status})`),
    );
  }
  const status = method.statusOf?.(answer) ?? answer.status;
  if (status === 200 || status === 404) return takeBatch(keys, answer, fetching);
  // A malformed identifier spoils its batch, and so does an answer that would be too large.
  const half = Math.ceil(keys.length / 2);
  await fetchParts([keys.slice(0, half), keys.slice(half)], fetching);
}

function takeSingle(key: LookUpKey, answer: Answer, { method, client, context, onWork, onDrops }: Fetching): void {
  const status = method.statusOf?.(answer) ?? answer.status;
  if (status === 200) {
    const { items, drops } = method.map(answer.content, context);
    onDrops(drops);
    for (const item of items) if (item !== null) onWork(item, key);
  } else if (status !== 404) onDrops([{ what: key, reason: 'question-refused' }]);
  else if (key.startsWith(`${client.policy.name}:`)) onDrops([{ what: key, reason: 'deleted' }]);
}

async function takeBatch(keys: readonly LookUpKey[], answer: Answer, fetching: Fetching): Promise<void> {
  const { method, client } = fetching;
  const batch = method.batch!;
  const { byKey, hasUnassigned } = assignWorks(
    keys,
    answer.status === 200 ? batch.split(answer.content) : [],
    fetching,
  );
  const hidden: LookUpKey[] = [];
  for (const [key, works] of byKey) {
    const mayBeHidden = works.length === 0 && (hasUnassigned || batch.hides?.(key) === true);
    if (mayBeHidden && fetching.isMinor(key)) {
      fetching.onDrops([{ what: key, reason: 'passed-over' }]);
      await client.cache.write(batch.request([key]), { ...answer, status: 404, body: '' });
    } else if (mayBeHidden) hidden.push(key);
    else if (!answer.fromCache) {
      const content = batch.join(works);
      const body = typeof content === 'string' ? content : JSON.stringify(content);
      await client.cache.write(method.single(key), { ...answer, status: works.length > 0 ? 200 : 404, body });
    }
  }
  await fetchSingly(hidden, fetching);
}

/** Reads the works of a batch and finds the key of each. One that came under another identifier stays unassigned. */
function assignWorks(
  keys: readonly LookUpKey[],
  works: readonly unknown[],
  { method, context, onWork, onDrops }: Fetching,
) {
  const batch = method.batch!;
  const byKey = new Map(keys.map((key) => [key, [] as unknown[]]));
  const canonical = keys.map(parseIdentifier);
  let hasUnassigned = false;
  for (const [at, work] of works.entries()) {
    const { items, drops } = method.map(batch.join([work]), context);
    onDrops(drops);
    const [item] = items;
    if (item === null || item === undefined) continue;
    const own = identifierKeys(item.record.identifiers);
    const isOwn = (key: LookUpKey, place: number) => own.includes(key) || own.includes(canonical[place] ?? key);
    const asked = batch.isOrdered === true ? keys.slice(at, at + 1) : keys.filter(isOwn);
    hasUnassigned ||= asked.length === 0;
    for (const key of asked) {
      byKey.get(key)!.push(work);
      onWork(item, key);
    }
  }
  return { byKey, hasUnassigned };
}
