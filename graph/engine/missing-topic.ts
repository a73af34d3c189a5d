/** The topic that a text asks about, for offering to fetch it when the graph cannot answer. */
import { parsePaperIdentifier } from '../model/identifiers.ts';
import { adviceToFetch, topicIn } from '../model/topic.ts';

const maxWords = 8;
const lead = /^(?:(?:the|an?) )?(?:(?:topic|subject|field|area) (?:of )?)?/i;

/**
 * Returns undefined for identifiers, and for texts too long for a name.
 * @param unknown the subject of the text, which the graph lacks
 */
export function topicAskedFor(text: string, unknown = ''): string | undefined {
  const name = topicIn(text) ?? unknown;
  const words = name.replace(lead, '').replace(/^["“\s]+|["”?.!\s]+$/g, '');
  return isTopicName(words) ? words : undefined;
}

function isTopicName(words: string): boolean {
  const isIdentifier = parsePaperIdentifier(words) !== null || /^\w+:\S+$/.test(words);
  return /\p{L}{2}/u.test(words) && words.length <= 100 && words.split(/\s+/).length <= maxWords && !isIdentifier;
}

/** A sentence with the command that fetches these words as a topic; empty if they cannot be one. */
export function fetchAdvice(words: string | undefined): string {
  return words !== undefined && isTopicName(words) ? adviceToFetch(words) : '';
}
