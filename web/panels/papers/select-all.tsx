/** Selects these papers, or every paper of the answer: the tray below has their BibTeX. */
import { useExplorer } from '../../state/context.ts';

export function SelectAll({ ids }: { readonly ids?: readonly string[] }) {
  const { actions } = useExplorer();
  return (
    <button
      type="button"
      class="link-button"
      onClick={() => (ids === undefined ? actions.selectAnswer() : actions.select(ids))}
    >
      Select all
    </button>
  );
}
