/** Removes a reading list, after asking. */
import { useSignal } from '@preact/signals';
import { createAddingApi } from '../../api/adding-client.ts';
import { besidePage } from '../../api/request.ts';
import { ChangeForm } from '../change-form.tsx';

export function RemoveList({ id }: { readonly id: string }) {
  const isAsking = useSignal(false);
  const toggle = () => {
    isAsking.value = !isAsking.value;
  };
  const remove = async () => {
    await createAddingApi().remove(id);
    location.replace(besidePage('/'));
  };
  return isAsking.value ? (
    <ChangeForm action="Remove" onSubmit={remove} onCancel={toggle}>
      <p>
        Remove this list with its decisions, and all papers that no other list leads to? Your files stay as they are.
      </p>
    </ChangeForm>
  ) : (
    <button type="button" class="link-button" onClick={toggle}>
      Remove this list
    </button>
  );
}
