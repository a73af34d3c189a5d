/** Above the answer: the form that fetches a topic, its progress, and its meanings or the reason why it failed. */
import { useEffect, useRef } from 'preact/hooks';
import { allMeanings, type TopicMeaning } from '../../../graph/model/topic.ts';
import type { RunningJob } from '../../api/adding-client.ts';
import { useExplorer } from '../../state/context.ts';
import { fetchTopic, type TopicFetch, topicFetch } from '../../state/topic-fetch.ts';
import { TokenForm } from '../token-form.tsx';
import '../growing/growing.css';
import { counted } from '../../../graph/model/phrasing.ts';
import { JobProgress } from '../growing/job-button.tsx';
import { Problem } from '../use-work.tsx';

const steps: Partial<Record<RunningJob['progress'][number]['stage'], string>> = {
  search: 'Searching titles and abstracts …',
  expand: 'Following the references that the papers share …',
  citations: 'Adding recent work …',
};

const finds = { search: 'on the topic', expand: 'that they cite', citations: 'of recent years' } as const;

/** "212 papers on the topic, 96 that they cite": a finished stage has counted what it found. */
function foundSoFar({ progress }: RunningJob): string {
  const found = Object.entries(finds).flatMap(([name, words], at) => {
    const done = progress.find(({ stage }) => stage === name)?.done ?? 0;
    return done === 0 ? [] : `${at === 0 ? counted(done, 'paper') : done} ${words}`;
  });
  return found.length === 0 ? '' : `Found ${found.join(', ')}. `;
}

export function TopicCard({ state }: { readonly state: TopicFetch }) {
  const explorer = useExplorer();
  const card = useRef<HTMLElement>(null);
  const { words, asked, isRunning, job, error } = state;
  // Keep the counts once the stage `read` begins: reading the fetched list reports other counts under the same stage names.
  const found = useRef('');
  if (job?.progress.some(({ stage }) => stage === 'read') !== true) found.current = job === null ? '' : foundSoFar(job);
  const meanings = isRunning ? undefined : job?.meanings;
  useEffect(() => {
    card.current!.querySelector<HTMLElement>('input, button')?.focus();
    // On a phone the picture stands above.
    card.current!.scrollIntoView({ block: 'nearest' });
  }, [isRunning, words]);
  const start = (topic: string): void =>
    void fetchTopic(explorer, { words: topic, asked: asked?.replace(words, () => topic) });
  const submit = (event: Event): void => {
    event.preventDefault();
    start(String(new FormData(event.currentTarget as HTMLFormElement).get('topic')).trim());
  };
  const close = (): void => {
    topicFetch.value = null;
  };
  if (isRunning) {
    const stage = job?.progress.at(-1)?.stage ?? 'search';
    return (
      <section ref={card} class="topic-card card" aria-label="Fetch a topic">
        <b dir="auto">Fetching “{words}”</b>
        <JobProgress job={job} label="Fetching the topic" stop={() => state.stop?.()} />
        <p class="muted" role="status">
          {found.current}
          {steps[stage] ?? 'Building the graph …'}
        </p>
      </section>
    );
  }
  return (
    <section ref={card} class="topic-card card" aria-label="Fetch a topic">
      {meanings !== undefined && <Meanings words={words} meanings={meanings} choose={start} />}
      {error?.code === 'unauthorized' && <TokenForm why={error.message} onToken={() => start(words)} />}
      {error?.code !== 'unauthorized' && meanings === undefined && <Problem error={error} />}
      <form class="change-form" onSubmit={submit}>
        <label>
          Topic
          <input
            key={words}
            name="topic"
            dir="auto"
            defaultValue={words}
            maxLength={150}
            autocomplete="off"
            placeholder="optimal transport"
            required
          />
        </label>
        <p class="muted">Sends these words to OpenAlex, and fetches some hundred papers.</p>
        <p class="button-row">
          <button type="submit" class="button is-main">
            Fetch this topic
          </button>
          <button type="button" class="button" onClick={close}>
            Cancel
          </button>
        </p>
      </form>
    </section>
  );
}

interface MeaningsProps {
  readonly words: string;
  readonly meanings: readonly TopicMeaning[];
  readonly choose: (topic: string) => void;
}

function Meanings({ words, meanings, choose }: MeaningsProps) {
  return (
    <>
      <p role="status" dir="auto">
        <b>“{words}” has several meanings.</b> Which do you want?
      </p>
      <ul class="topic-meanings">
        {meanings.map(({ topic, papers, example }) => (
          <li key={topic} dir="auto">
            <button type="button" class="link-button" onClick={() => choose(topic)}>
              {topic}
            </button>
            <p class="muted">
              {papers} hits, such as “{example}”
            </p>
          </li>
        ))}
        <li>
          <button type="button" class="link-button" onClick={() => choose(`${words} ${allMeanings}`)}>
            All of them together
          </button>
        </li>
      </ul>
    </>
  );
}
