/** What went wrong with the question that was asked last. It stands over the list, so that nothing lies on the picture. */
import { splitFetchAdvice } from '../../graph/model/topic.ts';
import { useExplorer } from '../state/context.ts';
import { fetchTopic, topicFetch } from '../state/topic-fetch.ts';
import { TokenForm } from './token-form.tsx';

export function Failure() {
  const explorer = useExplorer();
  const { status, shown, actions } = explorer;
  const { error } = status.value;
  if (status.value.status !== 'failed' || error === null || topicFetch.value !== null) return null;
  // Asking again does not help.
  const isMissing = error.code === 'not-found';
  const [hint, words] = splitFetchAdvice(error.hint ?? '');
  return (
    <div class="failed" role="alert">
      <p>
        <strong>{error.message}</strong> {hint}
        {shown.value !== null && <span class="muted"> Below is the answer before.</span>}
      </p>
      <p class="button-row">
        {words !== undefined && (
          <button type="button" class="button is-main" onClick={() => fetchTopic(explorer, { words })}>
            Fetch this topic
          </button>
        )}
        {!isMissing && (
          <button type="button" class="button is-main" onClick={() => actions.refresh()}>
            Try again
          </button>
        )}
        {error.code !== 'offline' && (
          <button
            type="button"
            class={isMissing && words === undefined ? 'button is-main' : 'button'}
            onClick={() => actions.goHome()}
          >
            To the whole field
          </button>
        )}
      </p>
    </div>
  );
}

/** Says that a collection, a note or a plan could not be stored, and tries again, with the token if one is needed. */
export function NotSaved() {
  const { saved } = useExplorer();
  const failed = saved.failed.value;
  const error = failed[0]?.error;
  if (error === undefined) return null;
  const dismiss = (): void => {
    saved.failed.value = [];
  };
  const retry = (): void => {
    dismiss();
    for (const { change } of failed) void saved.change(change);
  };
  return (
    <section class="not-saved failed card" aria-label="Not saved">
      <p role="alert">
        <strong>Not saved.</strong> {error.message}
      </p>
      {error.code === 'unauthorized' && <TokenForm why="Saving needs the token." onToken={retry} />}
      <p class="button-row">
        <button type="button" class="button" onClick={retry}>
          Try again
        </button>
        <button type="button" class="button" onClick={dismiss}>
          Discard the change
        </button>
      </p>
    </section>
  );
}
