/** A small form that changes something on the server: shows a failure, and asks for the token when the server wants it. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { ApiError } from '../api/request.ts';
import { keepToken } from '../api/token.ts';

interface Props {
  /** The label of the button that submits. */
  readonly action: string;
  readonly children: ComponentChildren;
  /** Submits itself once, when it appears. */
  readonly startsAtOnce?: boolean;
  onSubmit(fields: FormData): Promise<void>;
  onCancel(): void;
}

export function ChangeForm({ action, children, startsAtOnce, onSubmit, onCancel }: Props) {
  const form = useRef<HTMLFormElement>(null);
  const isBusy = useSignal(false);
  const failure = useSignal<ApiError | null>(null);
  // Without a field the focus goes to Cancel, so that a second Enter removes nothing.
  useEffect(() => form.current!.querySelector<HTMLElement>('input, [type=button]')!.focus(), []);
  useEffect(() => void (startsAtOnce && form.current!.requestSubmit()), []);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy.peek()) return;
    const fields = new FormData(form.current!);
    if (fields.has('token')) keepToken(String(fields.get('token')).trim());
    isBusy.value = true;
    failure.value = await onSubmit(fields).then(
      () => null,
      (error: Error) => (error instanceof ApiError ? error : new ApiError('internal', error.message)),
    );
    isBusy.value = false;
  };
  const needsToken = failure.value?.code === 'unauthorized';
  return (
    <form ref={form} class="change-form" aria-busy={isBusy.value} onSubmit={submit}>
      {children}
      {failure.value !== null && (
        <p class="failure" role="alert">
          {failure.value.message} {needsToken ? '' : failure.value.hint}
        </p>
      )}
      {needsToken && (
        <label>
          The value of STEMMA_TOKEN <input name="token" type="password" autocomplete="off" required />
        </label>
      )}
      <p>
        <button type="submit" class="button is-main" aria-disabled={isBusy.value}>
          {isBusy.value ? 'Working …' : action}
        </button>{' '}
        <button type="button" class="button" aria-disabled={isBusy.value} onClick={() => isBusy.peek() || onCancel()}>
          Cancel
        </button>
      </p>
    </form>
  );
}
