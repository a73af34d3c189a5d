/** What the page asks of the server while papers are added: lists sent, their jobs watched, their open lines settled. */
import type { Answer } from '../../graph/answers/answer.ts';
import { withLines } from '../../graph/model/job-lines.ts';
import type { newListBody, runningJob } from '../../server/schemas/jobs.ts';
import type { decided, decisionBody, reviewPage } from '../../server/schemas/review.ts';
import type { ListWithEntries } from './client.ts';
import { ApiError, besidePage, items, json, listPath, send } from './request.ts';

export type NewList = Answer<typeof newListBody>;
export type RunningJob = Answer<typeof runningJob>;
export type AddedLine = RunningJob['lines'][number];
export type Decision = Answer<typeof decisionBody>;
export type Decided = Answer<typeof decided>;
export type ReviewItem = Answer<typeof reviewPage>['items'][number];
export type Candidate = ReviewItem['candidates'][number];

/** What the page reads of the report at the end of a job. */
export interface JobReport {
  readonly lists: readonly { readonly id: string; readonly title: string; readonly warnings?: readonly string[] }[];
  readonly online: {
    readonly missing: readonly { readonly source: string; readonly detail: string }[];
    /** Questions that were not sent: the server is offline on purpose. */
    readonly notAsked: number;
    readonly noNetwork: boolean;
  };
}

export type AddingApi = ReturnType<typeof createAddingApi>;

/** @param page gives the path of another workspace's page */
export function createAddingApi(page: () => string | undefined = () => undefined) {
  const start = (path: string, body: object) => json<RunningJob>(path, { body, page: page() });
  const finish = async (job: RunningJob): Promise<void> => {
    const { status, problem } = await watch(job, () => {}, page());
    if (status !== 'done') throw new ApiError('internal', problem ?? 'The job was stopped.');
  };
  return {
    /** Starts a job by its route. */
    start,
    /** Sends a list; the server reads it in a job of its own. */
    add: (list: NewList) => start('/api/lists', list),
    /** Calls back with the whole job as it changes, until it is over; rejects when the server is gone. */
    watch: (job: RunningJob, onChange: (job: RunningJob) => void) => watch(job, onChange, page()),
    /** Waits for the end of a job; rejects unless it is done. */
    finish,
    /** Removes a list, and the papers that no other list leads to. */
    remove: async (list: string) =>
      finish(await json(listPath(list, '?prune=true'), { method: 'DELETE', page: page() })),
    stop: (job: string) => send(`/api/jobs/${encodeURIComponent(job)}/cancel`, { method: 'POST', page: page() }),
    list: (id: string) => json<ListWithEntries>(listPath(id), { page: page() }),
    review: (list: string) => items<ReviewItem>(listPath(list, '/review'), { page: page() }),
    decide: (list: string, body: Decision) => json<Decided>(listPath(list, '/decisions'), { body, page: page() }),
  };
}

/** A large list sends thousands of events, and drawing its lines for each would freeze the page. */
const pauseMs = 100;

function watch(job: RunningJob, onChange: (job: RunningJob) => void, page?: string): Promise<RunningJob> {
  return new Promise((resolve, reject) => {
    let current = job;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const tell = () => {
      clearTimeout(timer);
      timer = undefined;
      onChange(current);
    };
    const events = new EventSource(besidePage(`/api/jobs/${encodeURIComponent(job.id)}/events`, page));
    const on = <T>(name: string, change: (told: T) => RunningJob) =>
      events.addEventListener(name, ({ data }: MessageEvent<string>) => {
        current = change(JSON.parse(data) as T);
        timer ??= setTimeout(tell, pauseMs);
        if (!isOver(current)) return;
        tell();
        // The browser would ask again for a stream that ends.
        events.close();
        resolve(current);
      });
    on<RunningJob>('job', (told) => told);
    on<RunningJob['progress'][number]>('stage', (told) => {
      const { stage, done, total, secondsLeft = null } = told;
      const others = current.progress.filter((each) => each.stage !== stage);
      return { ...current, progress: [...others, { stage, done, total, secondsLeft }] };
    });
    on<Pick<RunningJob, 'lines'>>('lines', ({ lines }) => ({ ...current, lines: withLines(current.lines, lines) }));
    events.addEventListener('error', () => {
      // Otherwise the browser connects again by itself, and gets the whole job first.
      if (events.readyState !== EventSource.CLOSED) return;
      reject(new ApiError('offline', 'The server stopped before the job was done.', 'It goes on at its next start.'));
    });
  });
}

export function isOver({ status }: Pick<RunningJob, 'status'>): boolean {
  return status === 'done' || status === 'failed' || status === 'cancelled';
}
