/** Finds the words of a short question that neither its names nor the model account for. Such a question is offered, not run. */
import type { QuestionModel } from './model/question-model.ts';
import { type Clause, isTerse } from './read-clause.ts';
import { foldedText, nameOf } from './words.ts';

const negation =
  /\b(?:not|no|never|without|except|excluding|unless|neither|nor|dont|doesnt|didnt|isnt|arent|least)\b(?! (?:\w+ )?(?:know|understand|follow|get|sure|ready|familiar|background|idea|heard|experience|read|miss|skip))/;

export function unexplainedWords(clause: Clause, model: QuestionModel): string[] {
  const { words, mentions, odds, frame } = clause;
  if (!isTerse(clause)) return [];
  const outside = words.filter((_, at) => mentions.every(({ start, end }) => at < start || at >= end));
  const unknown = outside.filter((word) => {
    if (word.folded === 'L' || model.isCommon(word.folded)) return false;
    const at = frame.indexOf(word.folded);
    // A word that no example has beside a name may be the rest of it. Without a name, an unusual first word may start one.
    const isOutOfPlace =
      (frame[at - 1] === 'X' && !model.knowsPair('X', word.folded)) ||
      (frame[at + 1] === 'X' && !model.knowsPair(word.folded, 'X'));
    const own = odds[words.indexOf(word)]!;
    return (
      !model.knows(word.folded) ||
      (isOutOfPlace && own > -1.5) ||
      (mentions.length === 0 && at === 0 && frame.length > 2 && own > -2.5)
    );
  });
  // The subject is still to come.
  const isCut =
    mentions.length === 0 && /\b(?:read|first|papers|plan|history) (?:about|on|of|for)$/.test(frame.join(' '));
  return [
    ...(isCut ? frame.slice(-1) : []),
    ...(negation.exec(foldedText(outside)) ?? []),
    ...unknown.map((word) => nameOf([word])),
  ];
}
