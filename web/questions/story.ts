/** How a topic, a cluster or the whole field developed. */
import { saidYears } from '../../graph/model/said-years.ts';
import type { SaidQuestion, Story } from '../api/client.ts';
import { numberIn, yearsIn } from '../state/address.ts';
import { subjectName } from '../state/paper-words.ts';
import type { Kind } from '../state/question.ts';

export interface StoryQuestion {
  readonly ask: 'story';
  /** A name or an id, or the number of a cluster. */
  readonly of: string | number;
  readonly from?: number;
  readonly to?: number;
}

export const wholeField = 'the whole field';
const maxCluster = 1_000_000;

export function storyOf(of: string | number = wholeField): StoryQuestion {
  return { ask: 'story', of };
}

export const storyKind: Kind<StoryQuestion, Story> = {
  ask: 'story',
  opensAs: () => 'list',
  fromAddress(query) {
    const name = query.get('story');
    if (name === null) return null;
    const of = numberIn(query, 'cluster', 0, maxCluster) ?? (name.trim() || wholeField);
    return { ...storyOf(of), ...yearsIn(query) };
  },
  toAddress: ({ of, from, to }) => ({
    ...(typeof of === 'number' ? { story: '', cluster: of } : { story: of }),
    from,
    to,
  }),
  load: (api, { ask: _, of, ...years }, abort) => api.story(of, years, abort),
  title: ({ from, to }, story) => `How ${storyName(story)} developed${saidYears(from, to)}`,
  papers: ({ papers }) => papers,
  fromAsked: ({ question }: SaidQuestion) => (question.ask === 'story' ? { ...question, of: question.of.text } : null),
};

export function storyName({ of, papers }: Story): string {
  return subjectName(of, papers).replace(/^The (?=whole field$)/, 'the ');
}
