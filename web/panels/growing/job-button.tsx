/** A button that starts a job on the server, with its progress and then its result. The page reloads its answers afterwards. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { JobReport, RunningJob } from '../../api/adding-client.ts';
import { doneShare } from '../../state/added-lines.ts';
import { useExplorer } from '../../state/context.ts';
import { type JobRequest, jobOf, runJob, stopJob } from '../../state/page-jobs.ts';
import { ChangeForm } from '../change-form.tsx';
import { TokenForm } from '../token-form.tsx';
import './growing.css';

interface Props<Report> {
  readonly label: string;
  readonly request: JobRequest;
  /** False leaves the button out; the last result stays. */
  readonly isOffered?: boolean;
  /** Asks with these words before it starts. */
  readonly warning?: string | undefined;
  readonly result?: (report: Report) => ComponentChildren;
  /** Text before the button. */
  readonly children?: ComponentChildren;
}

export function JobButton<Report>({ label, request, isOffered = true, warning, result, children }: Props<Report>) {
  const { actions } = useExplorer();
  const { job, error, isRunning } = jobOf(request);
  const [isAsking, setAsking] = useState(false);
  const start = async () => {
    setAsking(false);
    if (!isRunning && (await runJob(request))) actions.refresh();
  };
  return (
    <div class="job">
      <p>
        <span class="muted">{children}</span>{' '}
        {isOffered && (
          <button
            type="button"
            class="link-button"
            aria-disabled={isRunning}
            onClick={warning === undefined ? start : () => setAsking(!isRunning)}
          >
            {label}
          </button>
        )}
      </p>
      {isAsking && (
        <ChangeForm action="Go on" onSubmit={start} onCancel={() => setAsking(false)}>
          {warning}
        </ChangeForm>
      )}
      {isRunning && <JobProgress job={job} label={label} stop={() => job !== null && stopJob(job)} />}
      <div aria-live="polite">
        {job?.status === 'done' && <Gaps report={job.report as Partial<JobReport>} />}
        {job?.status === 'done' && result?.(job.report as Report)}
        {job?.status === 'cancelled' && 'Stopped.'}
        {error !== null && error.code !== 'unauthorized' && <p class="failure">{error.message}</p>}
      </div>
      {error?.code === 'unauthorized' && <TokenForm why={error.message} onToken={start} />}
    </div>
  );
}

/** `job` is null until the server has taken it. */
export function JobProgress({ job, label, stop }: { job: RunningJob | null; label: string; stop(): void }) {
  return (
    <p class="job-progress">
      <progress value={job === null ? 0 : doneShare(job)} max={1} aria-label={label} />
      <button type="button" class="link-button" onClick={stop}>
        Stop
      </button>
    </p>
  );
}

function Gaps({ report: { online } }: { readonly report: Partial<JobReport> }) {
  if (online?.noNetwork === true) return <p class="failure">No source could be reached.</p>;
  const [first] = online?.missing ?? [];
  return first === undefined ? null : (
    <p class="failure">Not everything was fetched ({first.detail}). Try again later.</p>
  );
}
