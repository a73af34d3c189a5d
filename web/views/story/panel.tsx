/** The papers of a story in order, and the other stories of the field. */

import { counted } from '../../../graph/model/phrasing.ts';
import { saidYears } from '../../../graph/model/said-years.ts';
import { summaryInList } from '../../../graph/model/summary.ts';
import type { Story } from '../../api/client.ts';
import { ThinTopic } from '../../panels/growing/gaps.tsx';
import { Heading } from '../../panels/heading.tsx';
import { Ask } from '../../panels/links.tsx';
import { NameField } from '../../panels/name-field.tsx';
import { Opening } from '../../panels/opening.tsx';
import { WideList } from '../../panels/papers/wide-list.tsx';
import { type StoryQuestion, storyName, storyOf } from '../../questions/story.ts';
import { clusterName } from '../../state/belonging.ts';
import { useExplorer } from '../../state/context.ts';
import type { Shown } from '../../state/question.ts';
import { reasonsOf } from './reasons.ts';

export function why(story: Story, id: string): string | null {
  const role = story.main.includes(id) ? 'On the main line of this story' : 'A key paper of this story';
  return story.papers.some((paper) => paper.id === id) ? `${[role, ...reasonsOf(story, id)].join('. ')}.` : null;
}

export function StoryPanel({ question, answer }: Shown<StoryQuestion, Story>) {
  const { actions, clusters } = useExplorer();
  const papers = answer.papers.map((paper) => ({
    paper,
    says: summaryInList(paper) ?? reasonsOf(answer, paper.id)[0] ?? null,
  }));
  const others = clusters.value.filter(({ number }) => number !== question.of);
  return (
    <>
      <ThinTopic subject={answer.of} />
      <Heading>
        How did <NameField label="Topic" value={storyName(answer)} choose={(of) => actions.ask(storyOf(of))} /> develop
        {saidYears(question.from, question.to)}?
      </Heading>
      <Opening of={answer} />
      {papers.length === 0 ? (
        <p>No citation joins its papers. Fetch their references to see how they follow from each other.</p>
      ) : (
        <>
          <p class="muted">
            Chosen from {counted(answer.among, 'paper')}.{' '}
            {answer.main.length > 1 &&
              `${answer.main.length} form the main line: the chain of citations that most later work passes through.`}
          </p>
          <WideList
            groups={[{ title: null, papers }]}
            label={`The story of ${storyName(answer)}`}
            order="oldest first"
          />
        </>
      )}
      {others.length > 0 && (
        <>
          <h3 class="more">The story of a cluster</h3>
          <p class="chips">
            {others.map((cluster) => (
              <Ask key={cluster.number} class="chip" to={storyOf(cluster.number)}>
                {clusterName(cluster)}
              </Ask>
            ))}
          </p>
        </>
      )}
    </>
  );
}
