import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { keepToken } from '../api/storage.ts';
import { Problem, useWork } from './use-work.tsx';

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
  const { isBusy, failure, run } = useWork();
  // Without a field the focus goes to Cancel, so that a second Enter removes nothing.
  useEffect(() => form.current!.querySelector<HTMLElement>('input, [type=button]')!.focus(), []);
  useEffect(() => void (startsAtOnce && form.current!.requestSubmit()), []);
  const submit = (event: Event): void => {
    event.preventDefault();
    const fields = new FormData(form.current!);
    if (fields.has('token')) keepToken(String(fields.get('token')).trim());
    void run(() => onSubmit(fields));
  };
  return (
    <form ref={form} class="change-form" aria-busy={isBusy} onSubmit={submit}>
      {children}
      <Problem error={failure} />
      {failure?.code === 'unauthorized' && (
        <label>
          The value of STEMMA_TOKEN <input name="token" type="password" autocomplete="off" required />
        </label>
      )}
      <p>
        <button type="submit" class="button is-main" aria-disabled={isBusy}>
          {isBusy ? 'Working …' : action}
        </button>{' '}
        <button type="button" class="button" aria-disabled={isBusy} onClick={() => isBusy || onCancel()}>
          Cancel
        </button>
      </p>
    </form>
  );
}
