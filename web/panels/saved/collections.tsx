/** Renames or deletes a collection. */
import { useSignal } from '@preact/signals';
import { listOf } from '../../questions/list.ts';
import { useExplorer } from '../../state/context.ts';
import { ChangeForm } from '../change-form.tsx';

export function EditCollection({ name }: { readonly name: string }) {
  const { api, saved, actions } = useExplorer();
  const action = useSignal<'Rename' | 'Delete' | null>(null);
  const begin = (next: typeof action.value) => (): void => {
    action.value = next;
  };
  const submit = async (fields: FormData): Promise<void> => {
    let next = '';
    if (action.value === 'Delete') await api.removeCollection(name);
    else next = (await api.changeCollection(name, { name: String(fields.get('name')) })).name;
    await saved.load();
    action.value = null;
    actions.ask(listOf({ saved: next }));
  };
  if (action.value === null) {
    return (['Rename', 'Delete'] as const).map((each) => (
      <button key={each} type="button" class="button" onClick={begin(each)}>
        {each}
      </button>
    ));
  }
  return (
    <ChangeForm action={action.value} onSubmit={submit} onCancel={begin(null)}>
      {action.value === 'Delete' ? (
        <p>Delete this collection? Its papers and your notes stay.</p>
      ) : (
        <label>
          Name of the collection <input name="name" defaultValue={name} maxLength={100} autocomplete="off" required />
        </label>
      )}
    </ChangeForm>
  );
}
