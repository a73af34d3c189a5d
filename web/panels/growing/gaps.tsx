/** What an answer lacks, each with the button that fetches it: papers on its topic, and titles. */
import { untitledWorks } from '../../../graph/model/coverage.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import { thinNotice, topicWordsOf } from '../../../graph/model/topic.ts';
import type { Plan } from '../../api/client.ts';
import { useExplorer } from '../../state/context.ts';
import { fetchTopic } from '../../state/topic-fetch.ts';
import { JobButton } from './job-button.tsx';

/** The server takes no more in one request. */
const maxTitles = 300;

export function ThinTopic({ subject }: { readonly subject: Plan['goal'] | undefined }) {
  const explorer = useExplorer();
  if (subject?.thin !== true) return null;
  return (
    <p class="thin-topic" dir="auto">
      {thinNotice(subject)}{' '}
      <button type="button" class="button" onClick={() => fetchTopic(explorer, { words: topicWordsOf(subject) })}>
        Fetch this topic
      </button>
    </p>
  );
}

export function MissingTitles() {
  const works = untitledWorks(useExplorer().papers.value);
  if (works.length === 0) return null;
  const request = { path: '/api/fetch-titles', body: { ids: works.slice(0, maxTitles).map(({ id }) => id) } };
  const result = ({ titles }: { titles: { found: number } }): string => `Found ${counted(titles.found, 'title')}.`;
  return (
    <JobButton label="Fetch titles" request={request} result={result}>
      {counted(works.length, 'work')} without a full title, known only from references.
    </JobButton>
  );
}
