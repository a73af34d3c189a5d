/** The papers of a story in order, and the other stories of the field. */
import { summaryInList } from '../../../graph/model/summary.ts';
import type { Story } from '../../api/client.ts';
import { CopyBibtex } from '../../panels/copy-bibtex.tsx';
import { Heading } from '../../panels/heading.tsx';
import { ModelNote } from '../../panels/model-note.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { Opening } from '../../panels/opening.tsx';
import { PaperList } from '../../panels/papers/paper-list.tsx';
import { SelectAll } from '../../panels/papers/select-all.tsx';
import { WayBack } from '../../panels/way-back.tsx';
import { type StoryQuestion, storyName, storyOf } from '../../questions/story.ts';
import { clusterName } from '../../state/belonging.ts';
import { useExplorer } from '../../state/context.ts';
import { count } from '../../state/paper-words.ts';
import type { Shown } from '../../state/question.ts';

export function StoryPanel({ question, answer }: Shown<StoryQuestion, Story>) {
  const { actions, clusters } = useExplorer();
  const ids = answer.papers.map(({ id }) => id);
  const papers = answer.papers.map((paper) => ({ paper, says: summaryInList(paper) ?? null }));
  const others = clusters.value.filter(({ number }) => number !== question.of);
  return (
    <>
      <WayBack />
      <Heading>
        How did <NameField label="Topic" value={storyName(answer)} choose={(of) => actions.ask(storyOf(of))} /> develop?
      </Heading>
      <Opening of={answer} />
      {ids.length === 0 ? (
        <p>No citation joins its papers. Fetch their references to see how they follow from each other.</p>
      ) : (
        <>
          <p class="muted">
            {ids.length} of {count(answer.among, 'paper')}, oldest first; {answer.main.length} lie on the main path.
          </p>
          <p class="button-row story-actions">
            <CopyBibtex ids={ids} />
            <SelectAll ids={ids} />
          </p>
          <PaperList papers={papers} label="Papers of the story" />
          <ModelNote papers={answer.papers} />
        </>
      )}
      {others.length > 0 && (
        <>
          <h3>The story of a cluster</h3>
          <p class="story-others">
            {others.map((cluster) => (
              <button
                key={cluster.number}
                type="button"
                class="link-button"
                onClick={() => actions.ask(storyOf(cluster.number))}
              >
                {clusterName(cluster)}
              </button>
            ))}
          </p>
        </>
      )}
    </>
  );
}
