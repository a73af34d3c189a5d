/** Splits a request of several sentences into clauses, each of which asks for one thing at most. */
import { foldedText, type Word, wordsOf } from '../sentence.ts';

const sentenceEnd = /(?<=[.?!;]["”)]?)(?<!(?:^|[\s(])(?:vs|al|e\.g|i\.e|[a-z])\.)\s+|\n+/i;
const connectives = 'and|but|so|then|also|plus|now|next|please|finally|first|second|after that|afterwards|as well as';
const verbs =
  'tell|show|give|explain|list|name|say|point|suggest|recommend|find|remind|walk|break|sort|add|compare|contrast|make|build|draft|put|lay|describe|summari[sz]e|flag|help|trace|map|sketch|turn|plan|spread|group|define|outline|pull|design|create|narrate|take me|set|spell|organi[sz]e|arrange|split|divide|chart|connect|identify|teach|schedule|order|weigh|recount|let me|note|mention|include|gather|fill|dig';
const questionWords = 'what|whats|which|who|whos|whose|where|when|why|how';
const auxiliaries = 'is|are|was|were|does|do|did|can|could|would|should|has|have|got|any\\w*';

/** A new request starts after "and" or "then", or after a comma or dash with a question word. */
const clauseStart = new RegExp(
  `(?:,|\\s[-–—]|[–—:])?\\s+(?:and|but|so|then|also|plus),?\\s+(?:(?:${connectives}),?\\s+)*(?=(?:${verbs}|${questionWords}|(?:${auxiliaries}) (?:you|there|it)|whether)\\b)` +
    `|(?:,|\\s[-–—]|[–—:])\\s+(?=(?:${questionWords}|(?:${auxiliaries}) (?:you|there))\\b)|,\\s+and\\s+(?=(?:the|an?|any|some) \\w+ \\w+ \\w+)|,\\s+(?:plus|and also|along with|followed by|(?:and )?then)\\s+|\\s\\+\\s`,
  'i',
);

export interface PlainClause {
  readonly text: string;
  readonly words: readonly Word[];
  /** It is a question, a command or a wish; other clauses say who is asking and why. */
  readonly isRequest: boolean;
}

const opening = `^(?:(?:${connectives}|just|ok|hey|hi|separately|kindly|briefly|basically) )*`;
const subjects =
  'and|but|or|so|made|got|left|built|wrote|i|im|we|my|our|the|a|an|this|that|it|its|there|they|he|she|hi|hello|thanks|as|in|on|at|for|with|of|by|from|to|since|after|before|if|half|most|all|some|every\\w*|\\w+(?:ing|ed|ly|s)';
const asking = new RegExp(
  `${opening}(?:(?:${verbs}|${questionWords}|${auxiliaries}|need|want|more)\\b|(?!(?:${subjects}) )\\w+ (?:me|us|it|the|them|my|up|out|an?|its|what\\w*|how|others) )`,
);
const wishing = new RegExp(
  `\\b(?:please|pls|and (?:want|need) to|(?:can|could|would) (?:you|someone)|(?:${verbs}|let) (?:me|us)|(?:i|we) (?:\\w+ ){0,2}(?:want|need|wonder|could use)|would (?:\\w+ ){0,2}(?:like|love|help|appreciate|welcome|be|do)|(?:am|just|also|^) ?(?:curious|wondering|looking for|interested in|hoping)|(?:am|are) after|keen to|welcome|appreciated)\\b`,
);

export function clausesOf(text: string): PlainClause[] {
  return text
    .trim()
    .split(sentenceEnd)
    .flatMap((sentence) => {
      let isRequest = false;
      return sentence.split(clauseStart).flatMap((part, at, { length }) => {
        const words = wordsOf(part);
        const starts = part.split(/[,:]\s/).map((piece) => foldedText(wordsOf(piece)));
        const isQuestion = at === length - 1 && /\?\W*$/.test(part);
        // A request goes on to the end of its sentence.
        isRequest ||= isQuestion || starts.some((start) => asking.test(start)) || wishing.test(foldedText(words));
        return words.length === 0 ? [] : [{ text: part, words, isRequest }];
      });
    });
}
