/** Jobs that a button starts. They are kept here, so that progress and result outlast the panel that shows the button. */
import { signal } from '@preact/signals';
import { createAddingApi, isOver, type RunningJob } from '../api/adding-client.ts';
import { ApiError, asApiError } from '../api/request.ts';

export interface JobRequest {
  readonly path: string;
  readonly body?: object;
}

interface PageJob {
  /** Null until the server has taken it. */
  readonly job: RunningJob | null;
  readonly error: ApiError | null;
}

const api = createAddingApi();
const jobs = signal<ReadonlyMap<string, PageJob>>(new Map());

/** The last run of this request. */
export function jobOf(request: JobRequest): PageJob & { readonly isRunning: boolean } {
  const last = jobs.value.get(JSON.stringify(request));
  if (last === undefined) return { job: null, error: null, isRunning: false };
  return { ...last, isRunning: last.error === null && (last.job === null || !isOver(last.job)) };
}

/** @returns whether the job was done; a failure is in `jobOf` */
export async function runJob(request: JobRequest): Promise<boolean> {
  const show = (job: RunningJob | null, error: ApiError | null = null) => {
    jobs.value = new Map(jobs.peek()).set(JSON.stringify(request), { job, error });
  };
  show(null);
  try {
    const ended = await api.watch(await api.start(request.path, request.body ?? {}), show);
    if (ended.problem !== null) show(ended, new ApiError('internal', ended.problem));
    return ended.status === 'done';
  } catch (error) {
    show(null, asApiError(error));
    return false;
  }
}

export function stopJob({ id }: RunningJob): void {
  // If the server is gone, watching the job reports it.
  api.stop(id).catch(() => {});
}
