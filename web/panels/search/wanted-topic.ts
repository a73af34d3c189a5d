/** The topic that the search box offers to fetch for a text. Pure. */
import type { Understood } from '../../api/client.ts';
import type { WantedTopic } from '../../state/topic-fetch.ts';

/** A topic that the graph knows is offered too: it may have only a few of its papers. */
export function wantedTopic(text: string, understood: Understood): WantedTopic | null {
  if ('notUnderstood' in understood)
    return understood.topic === undefined ? null : { words: understood.topic, asked: text };
  const subject = 'question' in understood && !('and' in understood.question) ? understood.question.of : undefined;
  return subject?.kind === 'topic' ? { words: subject.text.replace(/ \(topic\)$/, ''), asked: text } : null;
}
