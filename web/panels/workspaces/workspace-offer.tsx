/** Offers a workspace of its own to a list that has nothing to do with the others. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { createAddingApi, type NewList } from '../../api/adding-client.ts';
import { type Workspace, workspacesApi } from '../../api/workspaces-client.ts';
import { ChangeForm } from '../change-form.tsx';
import { useLoaded } from '../use-loaded.ts';
import { WorkspaceName } from './workspace-menu.tsx';

interface Props {
  readonly given: NewList;
  readonly list: { readonly id: string; readonly title: string };
  /** Whether `given` is all there is of the list. Otherwise earlier lines or decisions would be lost, and it stays here too. */
  readonly isWhole: boolean;
}

export function WorkspaceOffer({ given, list, isWhole }: Props) {
  const [{ value: fit }] = useLoaded(list.id, () => workspacesApi.fit(list.id));
  const isOpen = useSignal(false);
  // Kept for a second try after a failure.
  const created = useRef<Workspace | null>(null);
  if (fit.value?.unrelated !== true) return null;
  const action = isWhole ? 'Move' : 'Copy';
  const toggle = () => {
    isOpen.value = !isOpen.value;
  };
  const move = async (fields: FormData) => {
    created.current ??= await workspacesApi.create(String(fields.get('name')));
    const there = createAddingApi(undefined, created.current.path);
    await there.finish(await there.add(given));
    if (isWhole) await createAddingApi().remove(list.id);
    location.assign(created.current.path);
  };
  return (
    <div class="workspace-offer card">
      <p>These papers share almost no references with the other lists here.</p>
      {isOpen.value ? (
        <ChangeForm action={action} onSubmit={move} onCancel={toggle}>
          <WorkspaceName
            proposed={
              list.title
                .toLowerCase()
                .match(/[\p{L}\p{M}\p{N}]+/gu)
                ?.slice(0, 3)
                .join('-') ?? ''
            }
          />
        </ChangeForm>
      ) : (
        <button type="button" class="link-button" onClick={toggle}>
          {action} them to a new workspace
        </button>
      )}
    </div>
  );
}
