/** What a name alone may mean, for questions that are asked by name: the command line's, and those of `?of=`. */
import type { Subject } from '../../answers/study.ts';
import { StemmaError } from '../../model/errors.ts';
import { type Meaning, type Names, nameVariants } from '../../questions/names.ts';
import { fetchAdvice } from '../missing-topic.ts';

/** The likeliest first. */
export async function findMeanings(names: Names, text: string): Promise<readonly Meaning[]> {
  for (const { text: name, kinds, isExact } of nameVariants(text.trim())) {
    const found = await names.meanings(name, isExact && 'exact');
    const meanings = found.filter(({ subject }) => kinds?.includes(subject.kind) ?? true);
    if (meanings.length > 0) return meanings.sort((a, b) => b.weight - a.weight);
    if (text.trim().endsWith('(topic)')) return names.meanings(name, 'topic');
  }
  return [];
}

/** The likeliest first. @throws StemmaError `not-found` when nothing in the graph has to do with the words */
export async function findSubjects(names: Names, text: string): Promise<readonly [Subject, ...Subject[]]> {
  const [likeliest, ...others] = (await findMeanings(names, text)).map(({ subject }) => subject);
  if (likeliest !== undefined) return [likeliest, ...others];
  const topics = ((await names.nearestTopics?.(text)) ?? []).map((topic) => `"${topic.text}"`);
  const advice =
    topics.length > 0
      ? `The nearest topics: ${topics.join(', ')}.`
      : 'Try the name of a paper, system or topic, or words of a title.';
  throw new StemmaError('not-found', `Nothing in this graph is called "${text.slice(0, 80)}".`, {
    hint: `${advice} ${fetchAdvice(text)}`.trim(),
  });
}
