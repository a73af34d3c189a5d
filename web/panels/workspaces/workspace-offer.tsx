import { useRef } from 'preact/hooks';
import { createAddingApi } from '../../api/adding-client.ts';
import { type Workspace, workspacesApi } from '../../api/workspaces-client.ts';
import { createOwnWorkspace, type JustAdded, justAdded } from '../../state/own-workspace.ts';
import { useLoaded } from '../use-loaded.ts';
import { Problem, useWork } from '../use-work.tsx';

interface Props extends JustAdded {
  /** The answer on the screen is about these papers: it opens there too. */
  readonly isBesideAnswer?: boolean;
}

export function WorkspaceOffer({ given, list, isWhole, name, isBesideAnswer = false }: Props) {
  const [{ value: fit }] = useLoaded(`${list.id} ${name}`, () => workspacesApi.fit(list.id));
  const { isBusy, failure, run } = useWork();
  // Kept for a second try after a failure.
  const created = useRef<Workspace | null>(null);
  const answer = useRef(isBesideAnswer ? location.search : '');
  if (fit.value?.unrelated !== true) return null;
  const move = async (): Promise<void> => {
    created.current ??= await createOwnWorkspace(name);
    const there = createAddingApi(() => created.current!.path);
    await there.finish(await there.add(given));
    if (isWhole) await createAddingApi().remove(list.id);
    location.assign(created.current.path + answer.current);
  };
  const keep = (): void => {
    justAdded.value = null;
  };
  return (
    <div class="workspace-offer card" aria-busy={isBusy}>
      <p>These papers share almost no references with the other lists here.</p>
      <p class="button-row">
        <button type="button" class="button is-main" aria-disabled={isBusy} onClick={() => run(move)}>
          {isBusy ? 'Working …' : `${isWhole ? 'Move' : 'Copy'} them to a new workspace`}
        </button>
        {isBesideAnswer && !isBusy && (
          <button type="button" class="link-button" onClick={keep}>
            Keep them here
          </button>
        )}
      </p>
      <Problem error={failure} />
    </div>
  );
}
