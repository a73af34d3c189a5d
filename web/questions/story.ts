/** How a topic, a cluster or the whole field developed. */
import type { SaidQuestion, Story } from '../api/client.ts';
import { numberIn } from '../state/address.ts';
import { subjectName } from '../state/paper-words.ts';
import type { Kind } from '../state/question.ts';

export interface StoryQuestion {
  readonly ask: 'story';
  /** A name or an id, or the number of a cluster. */
  readonly of: string | number;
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
    return storyOf(numberIn(query, 'cluster', 0, maxCluster) ?? (name.trim() || wholeField));
  },
  toAddress: ({ of }) =>
    typeof of === 'number'
      ? [
          ['story', ''],
          ['cluster', of],
        ]
      : [['story', of]],
  load: (api, { of }, abort) => api.story(of, abort),
  title: (_, story) => `How ${storyName(story)} developed`,
  papers: ({ papers }) => papers,
  fromAsked: ({ question }: SaidQuestion) => (question.ask === 'story' ? storyOf(question.of.text) : null),
};

export function storyName({ of, papers }: Story): string {
  return subjectName(of, papers).replace(/^The (?=whole field$)/, 'the ');
}
