/** Decides what a clause asks about: its own names, or those of other clauses that it refers to. */
import type { IntentRule } from './intents.ts';
import { type Clause, isQuestion, type Mention, roleOf } from './read-clause.ts';

export interface Subjects {
  /** As many as the intent needs, in the order of the text; fewer if the request has no more. */
  readonly mentions: readonly Mention[];
  /** Another name fits as well: "I like Paxos and Dynamo. What builds on it?" */
  readonly isAmbiguous: boolean;
}

const pronoun = /\b(?:it|its|(?:the|this|that) (?:paper|term|one|study|idea|method|topic|subject))\b/;

export function subjectsOf(rule: IntentRule, clause: Clause, all: readonly Clause[]): Subjects {
  const wanted = rule.pair === undefined ? 1 : 2;
  const own = clause.mentions
    .filter((mention) => mention.roles.subject > (wanted === 2 ? 0.03 : 0.35) || isOnlyName(mention, rule, clause, all))
    .sort((a, b) => worthOf(b) - worthOf(a))
    .slice(0, wanted);
  const mayBeWhole = rule.alone !== undefined && !pronoun.test(clause.frame.join(' '));
  const others = referents(clause, all, mayBeWhole).filter(([mention]) => own.every((each) => !isSame(each, mention)));
  const kept = own.filter((mention) => !isCitedAuthor(mention, rule, all));
  const missing = wanted - kept.length;
  const chosen = [...kept, ...others.slice(0, missing).map(([mention]) => mention)];
  const [last, rival] = [others[missing - 1], others[missing]];
  const isAmbiguous = last !== undefined && rival !== undefined && areJoined(last[0], rival[0], all);
  return { mentions: all.flatMap(({ mentions }) => mentions).filter((each) => chosen.includes(each)), isAmbiguous };
}

/** "What did Burrows build on?" speaks of a paper that was named before. */
export function isCitedAuthor(mention: Mention, { ask }: IntentRule, all: readonly Clause[]): boolean {
  const kinds = all
    .flatMap(({ mentions }) => mentions)
    .map((each) => (each === mention ? 'own' : each.meanings[0]?.subject.kind));
  const followsPaper = kinds.slice(0, kinds.indexOf('own')).includes('paper');
  return ask === 'ancestors' && mention.meanings[0]?.subject.kind === 'author' && followsPaper;
}

/** The one name of a text is its subject, unless it says whose works are to be ranked, or who is asking. */
function isOnlyName(mention: Mention, { ask }: IntentRule, clause: Clause, all: readonly Clause[]): boolean {
  if (all.length > 1 || clause.mentions.length > 1) return false;
  const role = roleOf(mention);
  return role === 'by'
    ? ask === 'paper' && mention.meanings[0]?.subject.kind === 'author'
    : role !== 'aside' && role !== 'known';
}

/** A name that the graph has is likelier to be the subject than one beside it that the graph lacks. */
function worthOf({ roles, meanings, start }: Mention): number {
  return roles.subject - start / 200 + (meanings.length === 0 ? 0 : meanings[0]!.isExact ? 0.4 : 0.2);
}

/**
 * Ranks the names of the other clauses: likely subjects and near ones first.
 * @param onlyGoals takes only the names that the reader asks about or wants to learn
 */
function referents(clause: Clause, all: readonly Clause[], onlyGoals: boolean): [Mention, number][] {
  const at = all.indexOf(clause);
  const ranked = all.flatMap((other, place) =>
    (other === clause || (onlyGoals && place > at && isQuestion(other)) ? [] : other.mentions)
      .filter(
        (mention) =>
          (mention.roles.subject > 0.5 && (mention.isLikely || other.intent === 'wish')) ||
          (!onlyGoals && isSureName(mention)),
      )
      .map((mention): [Mention, number] => [
        mention,
        worthOf(mention) - (place < at ? 0.15 * (at - place) : place - at),
      ]),
  );
  ranked.sort((a, b) => b[1] - a[1]);
  return ranked.filter(([mention], index) => ranked.findIndex(([other]) => isSame(other, mention)) === index);
}

function isSureName(mention: Mention): boolean {
  return mention.meanings[0]?.isExact === true && roleOf(mention) !== 'not';
}

function isSame(one: Mention, other: Mention): boolean {
  return (one.meanings[0]?.subject.text ?? one.text) === (other.meanings[0]?.subject.text ?? other.text);
}

function areJoined(one: Mention, other: Mention, all: readonly Clause[]): boolean {
  const clause = all.find(({ mentions }) => mentions.includes(one) && mentions.includes(other));
  const between = clause?.words.slice(Math.min(one.end, other.end), Math.max(one.start, other.start));
  return between?.length === 1 && /^(?:and|or)$/.test(between[0]!.folded);
}
