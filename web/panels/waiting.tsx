/** What the stage says before the first answer, and when nothing was read in yet. */
import { useExplorer } from '../state/context.ts';

export function Waiting() {
  const { status } = useExplorer();
  // The left column says what went wrong.
  if (status.value.status === 'failed') return null;
  return (
    <div class="stage-message is-late">
      <p class="muted">Loading …</p>
    </div>
  );
}

export function EmptyGraph() {
  const { stats, actions } = useExplorer();
  if (stats.value === null || stats.value.papers > 0) return null;
  return (
    <div class="stage-message">
      <p>
        <strong>No papers yet.</strong> Start from a topic, one paper (a DOI, URL, PMID or title), or your files.
      </p>
      <button type="button" class="button is-main" onClick={() => actions.openAdding()}>
        Add papers
      </button>
    </div>
  );
}
