/** Splits a request of several sentences into clauses, each of which asks for one thing at most. */
import { takeQualifiers } from './qualifiers.ts';
import { type Word, wordsOf } from './words.ts';

const sentenceEnd =
  /(?:(?<=[.?!;]\)?)(?<!(?:^|[\s(])(?:vs|al|[Dd]r|[Pp]rof|e\.g|i\.e|\p{L})\.) +|(?<=[.?!]["”]) +(?=\p{Lu}))|\n+/u;
const connectives = 'and|but|so|then|also|plus|now|next|please|finally|first|second|after that|afterwards|as well as';
const verbs =
  'tell|show|give|explain|list|name|say|point|suggest|recommend|find|remind|walk|break|sort|add|compare|contrast|make|build|draft|put|lay|describe|summari[sz]e|flag|help|trace|map|sketch|turn|plan|spread|group|define|outline|pull|design|create|narrate|take me|set|spell|organi[sz]e|arrange|split|divide|chart|connect|identify|teach|schedule|order|weigh|recount|let me|note|mention|include|gather|fill|dig';
const questionWords = 'what|whats|which|who|whos|whose|where|when|why|how';
const auxiliaries = 'is|are|was|were|does|do|did|can|could|would|should|has|have|got|any\\w*';

/** A new request starts after "and" or "then", or after a comma or dash with a question word. */
const clauseStart = new RegExp(
  `(?:,| [-–—]|[–—:])? +(?:and|but|so|then|also|plus),? +(?:(?:${connectives}),? +)*(?=(?:${verbs}|${questionWords}|(?:${auxiliaries}) (?:you|there|it)|whether)\\b)` +
    `|(?:,| [-–—]|[–—:]) +(?=(?:${questionWords}|(?:${auxiliaries}) (?:you|there))\\b)|, +and +(?=(?:the|an?|any|some) \\w+ \\w+ \\w+)|, +(?:plus|and also|along with|followed by|(?:and )?then) +| \\+ `,
  'i',
);

/** A shorter part of a sentence is no clause: "before Raft, what should I read?" */
const minWords = 4;

/** Returns the words of each clause. */
export function clausesOf(text: string, thisYear: number): Word[][] {
  if (isTitle(text)) return [wordsOf(text)];
  // A name in quotes may have full stops, and words such as "and what": its spaces are protected.
  const sentences = text
    .replace(/"[^"]*"/g, (name) => name.replaceAll(' ', '\u00a0'))
    .trim()
    .split(sentenceEnd);
  const clauses: Word[][] = [];
  for (const sentence of sentences) {
    const parts = sentence.split(clauseStart);
    const isOne = parts.length === 2 && parts.some((part) => part.split(' ').length < minWords);
    for (const words of (isOne ? [sentence] : parts).map(wordsOf)) {
      // "What builds on Paxos? Since 2010." asks once.
      if (clauses.length > 0 && takeQualifiers(words, thisYear).words.length === 0) clauses.at(-1)!.push(...words);
      else if (words.length > 0) clauses.push(words);
    }
  }
  return clauses;
}

/** A pasted title may start with a question. */
function isTitle(text: string): boolean {
  const long = text.match(/\p{L}{5,}/gu) ?? [];
  return long.length > 5 && long.every((word) => /^\p{Lu}\p{Ll}/u.test(word));
}
