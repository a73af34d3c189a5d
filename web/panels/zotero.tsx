/** The page's use of Zotero, where the server offers it. */
import { signal, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { counted } from '../../graph/model/phrasing.ts';
import type { SentToZotero } from '../api/saved-client.ts';
import { useExplorer } from '../state/context.ts';
import { paperIds } from '../state/system-id.ts';
import { ChangeForm } from './change-form.tsx';

const isOffered = signal(false);
let asked: Promise<unknown> | undefined;

export function useZotero(): boolean {
  const { api } = useExplorer();
  asked ??= api.offersZotero().then(
    (offered) => (isOffered.value = offered),
    () => (asked = undefined),
  );
  return isOffered.value;
}

/** Says how many papers it will add and where, and adds them only when the reader agrees. */
export function SendToZotero({ ids: all }: { readonly ids: readonly string[] }) {
  const { api, actions } = useExplorer();
  const ids = paperIds(all);
  const step = useSignal<'closed' | 'checking' | SentToZotero>('closed');
  const added = useSignal<string | null>(null);
  const close = (): void => void (step.value = 'closed');
  useEffect(() => {
    close();
    added.value = null;
  }, [ids.join(' ')]);
  if (!useZotero() || ids.length === 0) return null;
  const plan = typeof step.value === 'string' ? null : step.value;
  const check = async (): Promise<void> => void (step.value = await api.sendToZotero(ids, true));
  const send = async (): Promise<void> => {
    const sent = await api.sendToZotero(ids, false);
    added.value = `${counted(sent.added, 'paper')} added to ${sent.target}`;
    actions.announce(added.value);
    close();
  };
  const isReady = plan !== null && plan.lacking > 0;
  return (
    <div class="menu">
      <button
        type="button"
        class="button"
        aria-expanded={step.value !== 'closed'}
        onClick={() => (step.value = step.value === 'closed' ? 'checking' : 'closed')}
      >
        {added.value ?? 'Send to Zotero'}
      </button>
      {step.value !== 'closed' && (
        <div class="menu-items card">
          <ChangeForm
            action={isReady ? `Add ${counted(plan.lacking, 'paper')}` : 'Check again'}
            onSubmit={isReady ? send : check}
            onCancel={close}
            startsAtOnce
          >
            <p aria-live="polite">
              {plan === null ? 'Papers go into the collection that is selected in Zotero.' : inWords(plan)}
            </p>
          </ChangeForm>
        </div>
      )}
    </div>
  );
}

function inWords({ target, lacking, owned, untitled }: SentToZotero): string {
  return [
    lacking === 0
      ? 'Nothing to add.'
      : `${counted(lacking, 'paper')} will go to ${target}, which is selected in Zotero.`,
    owned === 0 ? '' : `Zotero has ${owned} already.`,
    untitled === 0 ? '' : `Left out for lack of a title: ${untitled}.`,
  ].join(' ');
}
