/** Topics that are fetched from the sources: how users name one, and how its list is recognized. */

/** The only section of a fetched topic's list. The list's title then names a topic, not a course. */
export const topicHeading = 'Key papers of this topic';

/** After the words of a topic: fetch all of its meanings together. */
export const allMeanings = '(all meanings)';

/** One of several things that the words of a topic mean. */
export interface TopicMeaning {
  /** A narrower topic that fetches this meaning. */
  readonly topic: string;
  /** Search hits that have it. */
  readonly papers: number;
  /** The title of the best of them. */
  readonly example: string;
}

/** Returns the words of "topic: WORDS", which may be empty; null for any other text. */
export function topicIn(text: string): string | null {
  const words = /^topic\s*:(.*)$/i.exec(text.trim())?.[1];
  return words === undefined ? null : words.replace(/\s+/g, ' ').trim();
}

export function topicCommand(words: string): string {
  return `stemma ingest ${quoted(`topic: ${words}`)}`;
}

const advice = 'To fetch it as a topic: ';

export function adviceToFetch(words: string): string {
  return advice + topicCommand(words);
}

interface MaybeThin {
  readonly text: string;
  readonly thin?: true;
  readonly onTopic?: number;
}

/** Returns the search words for fetching papers on a subject. */
export function topicWordsOf({ text }: MaybeThin): string {
  return text.replace(/ \(topic\)$/, '');
}

/** Says how few papers a thin topic has; nothing for any other subject. */
export function thinNotice(subject: MaybeThin): [string] | [] {
  const { thin, onTopic = 0 } = subject;
  const few =
    onTopic === 0 ? 'No paper here is' : onTopic === 1 ? 'Only 1 paper here is' : `Only ${onTopic} papers here are`;
  return thin ? [`${few} really about "${topicWordsOf(subject)}", so this answer may miss its main works.`] : [];
}

/** Splits a hint that ends with `adviceToFetch` into the rest and the topic: the page shows a button instead of the command. */
export function splitFetchAdvice(hint: string): [rest: string, words: string | undefined] {
  const [rest = '', command] = hint.split(advice);
  return [rest.trim(), /"topic: (.*)"$/.exec(command ?? '')?.[1]];
}

/** Words as one argument of a command. Drops what a shell would interpret inside double quotes; searches ignore it too. */
export function quoted(words: string): string {
  return `"${words.replace(/[\s"`$\\!\p{Cc}]+/gu, ' ').trim()}"`;
}
