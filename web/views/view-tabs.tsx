/** The tabs of the frame. They are links, so each can be opened in a new window. */
import { besidePage } from '../api/request.ts';
import { fieldOf } from '../questions/field.ts';
import { isSavedList, listOf } from '../questions/list.ts';
import { isNetwork, networkOf } from '../questions/network.ts';
import { planOf } from '../questions/plan.ts';
import { storyOf, wholeField } from '../questions/story.ts';
import { useExplorer } from '../state/context.ts';
import { lastPlan } from '../state/last-visit.ts';

/** Trees, paths and comparisons are pictures, and belong to the map. */
const tabOfKind: Readonly<Record<string, string>> = {
  plan: 'Study plan',
  story: 'Story',
  network: 'Network',
  list: 'Papers',
  'most-cited': 'Papers',
};

export function ViewTabs() {
  const { state, papers, actions, urlOf, questionAt } = useExplorer();
  const { question } = state.value;
  const current = isSavedList(question) ? 'Saved' : (tabOfKind[question.ask] ?? 'Map');
  const tabs = {
    Map: fieldOf(),
    'Study plan': lastPlan.value === null ? planOf(wholeField) : questionAt(lastPlan.value),
    Story: storyOf(),
    Papers: listOf('everything'),
    Network: isNetwork(question) ? question : networkOf(papers.value.length > 0 ? question : fieldOf()),
    Saved: listOf({ saved: '' }),
  };
  return (
    <nav class="view-tabs" aria-label="Views">
      {Object.entries(tabs).map(([name, target]) => (
        <a
          key={name}
          href={besidePage(urlOf(target))}
          aria-current={name === current ? 'page' : undefined}
          onClick={(event) => {
            if (event.ctrlKey || event.metaKey || event.shiftKey) return;
            event.preventDefault();
            actions.ask(target);
          }}
        >
          {name}
        </a>
      ))}
    </nav>
  );
}
