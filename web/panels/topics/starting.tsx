/** The top of the left column while a field of one's own begins: the ways in, a topic being fetched, the offer of a workspace. */
import { useExplorer } from '../../state/context.ts';
import { justAdded } from '../../state/own-workspace.ts';
import { offerTopic, topicFetch } from '../../state/topic-fetch.ts';
import { droppedFiles } from '../adding/dropped-files.ts';
import { onDemand } from '../on-demand.tsx';
import './topics.css';

const TopicCard = onDemand(async () => (await import('./topic-card.tsx')).TopicCard);
const WorkspaceOffer = onDemand(async () => (await import('../workspaces/workspace-offer.tsx')).WorkspaceOffer);

export function Starting() {
  const { isOnlyDemo, stats, state, adding } = useExplorer();
  if (topicFetch.value !== null) return <TopicCard state={topicFetch.value} />;
  if (adding.value !== null) return null;
  if (justAdded.value !== null) return <WorkspaceOffer {...justAdded.value} isBesideAnswer />;
  const isFirstScreen = state.value.question.ask === 'field' && state.value.paper === null;
  return isFirstScreen && (isOnlyDemo.value || stats.value?.papers === 0) ? <WaysIn /> : null;
}

function WaysIn() {
  const { actions } = useExplorer();
  return (
    <nav class="ways-in" aria-label="Start your own field">
      <span class="muted">Start your own field from</span>
      <span class="button-row">
        <button type="button" class="button" onClick={() => offerTopic({ words: '' })}>
          A topic
        </button>
        <button type="button" class="button" onClick={() => actions.openAdding()}>
          A paper
        </button>
        <label class="button">
          Files
          <input
            type="file"
            multiple
            onChange={({ currentTarget }) => {
              droppedFiles.value = [...(currentTarget.files ?? [])];
              actions.openAdding();
            }}
          />
        </label>
      </span>
    </nav>
  );
}
