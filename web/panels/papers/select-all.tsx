/** Adds these papers, or every paper of the answer, to the selection. */
import { useExplorer } from '../../state/context.ts';

export function SelectAll({ ids }: { readonly ids?: readonly string[] }) {
  const { actions } = useExplorer();
  return (
    <button type="button" class="link-button select-all" onClick={() => actions.addSelected(ids)}>
      Select all
    </button>
  );
}
