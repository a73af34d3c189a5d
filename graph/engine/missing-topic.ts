/** The topic that a text asks about, for offering to fetch it when the graph cannot answer. */
import { parsePaperIdentifier } from '../model/identifiers.ts';
import { adviceToFetch, topicIn } from '../model/topic.ts';
import { type ReadOptions, readQuestion } from '../questions/read-question.ts';

const maxWords = 8;
const lead = /^(?:(?:the|an?) )?(?:(?:topic|subject|field|area) (?:of )?)?/i;
const questionWord = /^(?:what|which|who|how|when|why|where|is|are|should|can|do|does)\b/i;

/** Returns undefined for questions about two things, identifiers, and texts too long for a name. */
export function topicAskedFor(text: string, options: ReadOptions): string | undefined {
  const readings = readQuestion(text, options);
  const asked = readings.find(({ bare, of, and }) => bare !== true && of !== undefined && and === undefined);
  const name = topicIn(text) ?? asked?.of ?? (questionWord.test(text) ? '' : text);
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
