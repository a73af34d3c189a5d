/** Offers a workspace of its own to a paper, list or topic that has nothing to do with the others. One click moves and opens it. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { messageOf } from '../../../graph/model/errors.ts';
import { createAddingApi } from '../../api/adding-client.ts';
import { type Workspace, workspacesApi } from '../../api/workspaces-client.ts';
import { createOwnWorkspace, type JustAdded, justAdded } from '../../state/own-workspace.ts';
import { useLoaded } from '../use-loaded.ts';

interface Props extends JustAdded {
  /** The answer on the screen is about these papers: it opens there too. */
  readonly isBesideAnswer?: boolean;
}

export function WorkspaceOffer({ given, list, isWhole, name, isBesideAnswer = false }: Props) {
  const [{ value: fit }] = useLoaded(`${list.id} ${name}`, () => workspacesApi.fit(list.id));
  const isBusy = useSignal(false);
  const failure = useSignal<string | null>(null);
  // Kept for a second try after a failure.
  const created = useRef<Workspace | null>(null);
  const answer = useRef(isBesideAnswer ? location.search : '');
  if (fit.value?.unrelated !== true) return null;
  const move = async (): Promise<void> => {
    if (isBusy.peek()) return;
    isBusy.value = true;
    try {
      created.current ??= await createOwnWorkspace(name);
      const there = createAddingApi(undefined, () => created.current!.path);
      await there.finish(await there.add(given));
      if (isWhole) await createAddingApi().remove(list.id);
      location.assign(created.current.path + answer.current);
    } catch (error) {
      failure.value = messageOf(error);
      isBusy.value = false;
    }
  };
  const keep = (): void => {
    justAdded.value = null;
  };
  return (
    <div class="workspace-offer card" aria-busy={isBusy.value}>
      <p>These papers share almost no references with the other lists here.</p>
      <p class="button-row">
        <button type="button" class="button is-main" aria-disabled={isBusy.value} onClick={move}>
          {isBusy.value ? 'Working …' : `${isWhole ? 'Move' : 'Copy'} them to a new workspace`}
        </button>
        {isBesideAnswer && !isBusy.value && (
          <button type="button" class="link-button" onClick={keep}>
            Keep them here
          </button>
        )}
      </p>
      {failure.value !== null && (
        <p class="failure" role="alert">
          {failure.value}
        </p>
      )}
    </div>
  );
}
