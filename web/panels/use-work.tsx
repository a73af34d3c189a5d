/** The state of a button that starts a request: whether it runs, and why it failed. */
import { useSignal } from '@preact/signals';
import { type ApiError, asApiError } from '../api/request.ts';

/** `run` ignores clicks while the work runs. Mark the button `aria-disabled` then: a disabled one would lose the focus. */
export function useWork() {
  const isBusy = useSignal(false);
  const failure = useSignal<ApiError | null>(null);
  const run = async (work: () => Promise<unknown>): Promise<void> => {
    if (isBusy.peek()) return;
    isBusy.value = true;
    failure.value = null;
    failure.value = await work().then(() => null, asApiError);
    isBusy.value = false;
  };
  return { isBusy: isBusy.value, failure: failure.value, run };
}

export function Problem({ error }: { readonly error: ApiError | null }) {
  if (error === null) return null;
  // The server's hint about the token is for programs.
  return (
    <p class="failure" role="alert" dir="auto">
      {error.message} {error.code !== 'unauthorized' && error.hint}
    </p>
  );
}
