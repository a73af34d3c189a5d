/** Papers being added: what was sent, how far it is, and what a person decides. It goes on while its panel is closed. */
import { batch, type ReadonlySignal, signal } from '@preact/signals';
import {
  type AddingApi,
  type Decision,
  isOver,
  type JobReport,
  type NewList,
  type RunningJob,
} from '../api/adding-client.ts';
import { ApiError, asApiError } from '../api/request.ts';
import { type AddedList, groupsOf, notLookedUp, singlePaper, withReview } from './added-lines.ts';
import { asRequest, inJobs, jobOfList } from './joined-files.ts';

export interface Adding {
  readonly lists: ReadonlySignal<readonly AddedList[]>;
  /** Why the server wants a token, in its words: null when it wants none. */
  readonly tokenAsked: ReadonlySignal<string | null>;
  /** Whether the picture lacks what was added. */
  readonly isBehind: ReadonlySignal<boolean>;
  add(lists: readonly NewList[]): Promise<void>;
  /** Shows the lines of a reading list that is there, to settle those that are open. */
  settle(list: string): Promise<void>;
  stop(): void;
  /** Says what an entry means; the entry's group changes when the server has taken it. */
  decide(list: string, decision: Decision): Promise<void>;
  /** The entry means none of its candidates. */
  reject(key: string): void;
  /** The lists are gone, because none of their papers was found. */
  discard(): void;
  /** Repeats the requests that were refused, after the reader gave the token. */
  resume(): void;
  /** Lets the picture follow. */
  show(): void;
}

/** @param onShow brings the picture up to date; gets the id of the list if there is one only, and of a paper that was added alone */
export function createAdding(api: AddingApi, onShow: (list: string | null, paper: string | null) => void): Adding {
  const lists = signal<readonly AddedList[]>([]);
  const tokenAsked = signal<string | null>(null);
  const isBehind = signal(false);
  let refused: (() => void)[] = [];

  function change(given: NewList, to: Partial<AddedList>) {
    lists.value = lists.peek().map((each) => (each.given === given ? { ...each, ...to } : each));
  }

  /** Does it again with the token that the person gives when the server wants one. */
  async function allowed<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 'unauthorized') throw error;
      tokenAsked.value = error.message;
      await new Promise<void>((resolve) => refused.push(resolve));
      return allowed(work);
    }
  }

  async function addAll(groups: readonly (readonly NewList[])[]) {
    // One after the other, so that the server runs them in the order in which they are watched.
    let sent: Promise<unknown> = Promise.resolve();
    let turn = Promise.resolve();
    for (const group of groups) {
      const sending = sent.then(() => allowed(() => api.add(asRequest(group))));
      sent = sending.catch(() => {});
      turn = Promise.all([turn, addGroup(group, sending, turn)]).then(() => {});
    }
    await turn;
  }

  /** @param turn ends when the lists before them are done: a browser has few connections, and each watched job holds one */
  async function addGroup(group: readonly NewList[], sending: Promise<RunningJob>, turn: Promise<void>) {
    const tell = (job: RunningJob | null) =>
      batch(() => {
        for (const [at, given] of group.entries()) change(given, { job: job && jobOfList(job, at) });
      });
    try {
      const job = await sending;
      tell(job);
      await turn;
      const ended = await api.watch(job, tell);
      if (ended.status === 'done') {
        for (const [at, { id }] of (ended.report as JobReport).lists.entries()) await readAgain(group[at]!, id);
        follow();
      } else if (ended.status === 'cancelled') {
        // A job that had begun may have stored some of its records.
        if (ended.startedAt === null) showIfSettled();
        else follow();
      } else throw new Error(ended.problem ?? 'The list could not be read.');
    } catch (error) {
      const failure = asApiError(error);
      if (group.length === 1 || failure.code === 'offline') {
        for (const given of group) change(given, { failure });
        return;
      }
      // Again one by one, so that a bad file fails by itself.
      tell(null);
      await addAll(group.map((one) => [one]));
    }
  }

  async function readAgain(given: NewList, id: string) {
    const [{ title, items }, review] = await Promise.all([api.list(id), api.review(id)]);
    change(given, { read: { id, title, entries: items, candidates: withReview(review) } });
  }

  /** The graph has changed: the picture follows when nothing is left to settle. */
  function follow() {
    isBehind.value = true;
    showIfSettled();
  }

  function showIfSettled() {
    const isSettled = (each: AddedList) =>
      each.failure !== null ||
      each.job?.status === 'cancelled' ||
      (each.read !== null && groupsOf(each).open.length === 0);
    if (isBehind.peek() && lists.peek().every(isSettled)) show();
  }

  function show() {
    if (!isBehind.peek()) return;
    isBehind.value = false;
    const read = lists.peek().flatMap((each) => each.read ?? []);
    onShow(read.length === 1 ? read[0]!.id : null, singlePaper(lists.peek().at(-1)));
  }

  async function decide(id: string, decision: Decision) {
    const { changed, job } = await allowed(() => api.decide(id, decision));
    const decided = lists.peek().find(({ read }) => read?.id === id);
    if (decided?.read == null) return;
    const { given, read } = decided;
    if (job !== null) await api.watch(job, () => {});
    if (job !== null || changed.length === 0) await readAgain(given, id);
    else {
      const now = new Map(changed.map(({ entry }) => [entry.key, entry]));
      const entries = read.entries.map((entry) => now.get(entry.key) ?? entry);
      change(given, { read: { ...read, entries } });
    }
    follow();
  }

  return {
    lists,
    tokenAsked,
    isBehind,
    add: async (given) => {
      const fresh = given.map((one) => ({ ...begun, given: one }));
      lists.value = [...lists.peek(), ...fresh];
      await addAll(inJobs(given));
    },
    settle: async (id) => {
      const given: NewList = { name: id };
      lists.value = [...lists.peek().filter(({ read }) => read?.id !== id), { ...begun, given }];
      try {
        await readAgain(given, id);
      } catch (error) {
        change(given, { failure: asApiError(error) });
      }
    },
    stop: () => {
      const running = lists.peek().flatMap(({ job }) => (job === null ? [] : [job]));
      for (const job of running.filter((each) => !isOver(each))) void allowed(() => api.stop(job.id)).catch(() => {});
    },
    decide,
    reject: (key) => {
      lists.value = lists.peek().map((each) => ({ ...each, rejected: new Set([...each.rejected, key]) }));
      showIfSettled();
    },
    discard: () => {
      for (const { given, job } of lists.peek().filter(({ read }) => read !== null))
        change(given, {
          read: null,
          failure: { message: 'No paper was found, so nothing was added.', hint: notLookedUp(job?.report) },
        });
    },
    resume: () => {
      tokenAsked.value = null;
      const waiting = refused;
      refused = [];
      for (const goOn of waiting) goOn();
    },
    show,
  };
}

const begun = { job: null, read: null, rejected: new Set<string>(), failure: null } as const;
