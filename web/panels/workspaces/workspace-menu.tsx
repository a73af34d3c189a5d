/** The menu that names the open workspace, and switches, creates, renames and removes workspaces. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { type Workspace, workspacesApi } from '../../api/workspaces-client.ts';
import { ChangeForm } from '../change-form.tsx';
import './workspaces.css';

type Change = { readonly action: 'Create' } | { readonly action: 'Rename' | 'Remove'; readonly of: Workspace };

export function WorkspaceMenu() {
  const dialog = useRef<HTMLDialogElement>(null);
  const workspaces = useSignal<readonly Workspace[]>([]);
  const change = useSignal<Change | null>(null);
  const load = async () => {
    // The left column reports a server that does not answer.
    workspaces.value = await workspacesApi.all().catch(() => workspaces.peek());
  };
  const reset = () => {
    change.value = null;
    void load();
  };
  useEffect(reset, []);
  const begin = (next: Change) => () => {
    change.value = next;
  };
  const current = workspaces.value.length > 1 ? workspaces.value.find((each) => each.current)?.name : undefined;
  return (
    <>
      <button
        type="button"
        class="link-button workspace-name"
        aria-label={current === undefined ? 'Workspaces' : `Workspaces: ${current}`}
        onClick={() => {
          reset();
          dialog.current!.showModal();
        }}
      >
        {current ?? 'Workspaces'}
      </button>
      <dialog
        ref={dialog}
        class="workspaces card"
        aria-label="Workspaces"
        onKeyDown={(event) => event.stopPropagation()}
      >
        <p class="muted">A workspace has its own papers, lists and read marks. Keep one for each field.</p>
        <ul>
          {workspaces.value.map((of) => (
            <li key={of.name}>
              <a href={of.path} dir="auto" aria-current={of.current}>
                {of.name}
              </a>
              {(of.fixed ? [] : (['Rename', 'Remove'] as const)).map((action) => (
                <button
                  key={action}
                  type="button"
                  class="link-button"
                  aria-label={`${action} ${of.name}`}
                  onClick={begin({ action, of })}
                >
                  {action}
                </button>
              ))}
            </li>
          ))}
        </ul>
        {change.value === null ? (
          <p>
            <button type="button" class="button is-main" onClick={begin({ action: 'Create' })}>
              New workspace
            </button>{' '}
            <button type="button" class="button" onClick={() => dialog.current!.close()}>
              Close
            </button>
          </p>
        ) : (
          <WorkspaceChange key={change.value} change={change.value} onEnd={reset} />
        )}
      </dialog>
    </>
  );
}

function WorkspaceChange({ change, onEnd }: { readonly change: Change; onEnd(): void }) {
  const submit = async (fields: FormData) => {
    const name = String(fields.get('name'));
    if (change.action === 'Create') return location.assign((await workspacesApi.create(name)).path);
    const { action, of } = change;
    const next =
      action === 'Rename' ? await workspacesApi.rename(of.name, name) : (await workspacesApi.remove(of.name))[0]!;
    return of.current ? location.replace(next.path) : onEnd();
  };
  return (
    <ChangeForm action={change.action} onSubmit={submit} onCancel={onEnd}>
      {change.action === 'Remove' ? (
        <p>Remove {change.of.name} with its lists, decisions and read marks? This cannot be undone.</p>
      ) : (
        <WorkspaceName proposed={change.action === 'Rename' ? change.of.name : ''} />
      )}
    </ChangeForm>
  );
}

function WorkspaceName({ proposed }: { readonly proposed: string }) {
  return (
    <label>
      Name of the workspace <input name="name" defaultValue={proposed} maxLength={50} autocomplete="off" required />
    </label>
  );
}
