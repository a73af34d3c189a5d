/** Decides what a clause asks about: the best name in it, or else the one that it refers back to. */
import type { Ask } from '../reading.ts';
import { foldedText, type Word } from '../sentence.ts';
import { isEveryday } from './everyday-words.ts';
import type { Mention } from './mentions.ts';

/** A clause with its names found. */
export interface Clause {
  readonly text: string;
  readonly words: readonly Word[];
  readonly mentions: readonly Mention[];
  /** The words, with X for a name and L for a list. */
  readonly masked: readonly Word[];
  readonly isRequest: boolean;
}

export interface Chosen {
  /** Undefined: nothing is named. */
  readonly subject: Mention | undefined;
  readonly isSure: boolean;
}

export const ofWholeList: readonly Ask[] = ['plan', 'story', 'subjects', 'authors'];

const pronoun =
  /\b(?:it|its|them|they|their|(?:the|this|that) (?:paper|term|phrase|one|study|idea|technique|method|concept|protocol|topic|subject|two|pair)|(?:this|that)(?= from| using| for|$))\b/;
/** The words before a name say what it is to the reader. */
const familiar =
  /\b(?:i|we) (?:\w+ )?(?:know|(?:have|already|just) (?:\w+ )?(?:read|finished|done)|familiar with|comfortable with|understand)\b(?: \w+){0,3}$/;
const denied =
  /\b(?:not|no|never|dont|doesnt|didnt|havent|cant|doubt|barely|want|like|need|to|nothing|little|should|must|what)\b/;
const inUse =
  /\b(?:uses?|using|run|running|work(?:ing)? (?:on|with|at|in)|mostly|years (?:of|on|with)|comfortable with|coming from|background in|in my|for (?:my|our|an?)|(?:am|as) an?)\b(?: \w+){0,2}$/;
const aimedAt =
  /\b(?:on|about|new to|learn|understand|study|master|into|cover|covering|implement|implementing|teach|teaching|is)(?: the)?$/;
const slot = /\b(?:on|of|for|about|in|is|are|how|did|has|shaped|before)(?: \w+)?$/;
const reason = /\b(?:so|because|since|though|although)\b/;
const role = /^(?:developer|dev|engineer|programmer|admin|dba|user|shop|person|company|interview|team|startup|exam)s?$/;
const included =
  /\b(?:includ\w+|cover\w*|with|especially|sure|like|such as|ending|ends?|must|both|and)\b(?: \w+){0,3}$/;

export function named({ mentions }: Clause): Mention[] {
  return mentions.filter(({ isList, isPerson = false }) => !isList && !isPerson);
}

function before({ words }: Clause, { start }: Mention): string {
  return foldedText(words.slice(0, start));
}

/** Whether the reader says that they know it. */
export function isKnown(clause: Clause, mention: Mention): boolean {
  const words = before(clause, mention);
  const match = familiar.exec(words);
  return match !== null && !denied.test(words.slice(Math.max(0, match.index - 20)));
}

/** Whether it only tells who the reader is. */
export function isAside(clause: Clause, mention: Mention): boolean {
  return isKnown(clause, mention) || inUse.test(before(clause, mention)) || hasRole(clause, mention);
}

function hasRole({ words }: Clause, { end }: Mention): boolean {
  return role.test(words[end]?.folded ?? '');
}

/** Whether it stands in a remark within a question: "…, so that the part on X makes sense". */
function isRemark(clause: Clause, mention: Mention): boolean {
  const words = before(clause, mention);
  return hasRole(clause, mention) || reason.test(words.slice(1)) || /\b(?:my|our) (?:\w+ )?$/.test(`${words} `);
}

/** Whether the reader wants it in their plan. */
export function isWanted(clause: Clause, mention: Mention): boolean {
  const words = before(clause, mention);
  return !isAside(clause, mention) && (aimedAt.test(words) || included.test(words));
}

function refersTo({ masked }: Clause): boolean {
  return pronoun.test(foldedText(masked));
}

function isTopic({ meanings }: Mention): boolean {
  return meanings.some(({ subject }) => subject.kind === 'topic' || subject.kind === 'section');
}

function identity({ name, meanings }: Mention): string {
  return meanings[0]?.subject.text ?? name;
}

export function subjectOf(ask: Ask, clause: Clause, all: readonly Clause[]): Chosen {
  const isOfList = ofWholeList.includes(ask);
  const text = foldedText(clause.masked);
  const refers = refersTo(clause);
  const worth = (mention: Mention): number =>
    Math.min(2.1, mention.certainty) -
    mention.start / 200 +
    (isOfList && isTopic(mention) ? 0.25 : 0) -
    (isRemark(clause, mention) ? 1 : 0);
  const own = named(clause).filter((mention) => !isKnown(clause, mention));
  const [best] = own.sort((a, b) => worth(b) - worth(a));
  const list = clause.mentions.find(({ isList }) => isList);
  const isPart =
    ask === 'plan' && list !== undefined && best !== undefined && !isTopic(best) && included.test(before(clause, best));
  if (best !== undefined && best.certainty > 1 && worth(best) > 1.5 && !isPart) return { subject: best, isSure: true };
  const [earlier, rival] = referredTo(clause, all, isOfList);
  // A doubtful name is the subject if it follows a word such as "on"; so is that of "the storage papers".
  const isSlot =
    best !== undefined &&
    !isPart &&
    !isAside(clause, best) &&
    !isRemark(clause, best) &&
    (best.certainty === 0
      ? !refers || ask === 'paper'
      : !refers && (slot.test(before(clause, best)) || clause.words[best.end]?.folded === 'papers'));
  if (isSlot && (best.certainty > 0 || !isOfList || list === undefined)) {
    // Of "text visualization", the graph may know only the second word.
    const isWhole = best.start === 0 || isEveryday(clause.words[best.start - 1]!.folded) || !isOfList;
    return { subject: best, isSure: isWhole && (isOfList || earlier === undefined || ask === 'paper') };
  }
  const isListMeant = list !== undefined && !/\b(?:from|using|in|on|by|with|of|to)(?: the| papers)? L/.test(text);
  if (
    isOfList &&
    ((earlier?.mention.certainty ?? 0) < 2 ||
      isListMeant ||
      isPart ||
      (ask === 'subjects' && /\b(?:them|they)\b/.test(text)))
  ) {
    return { subject: list ?? all.flatMap(({ mentions }) => mentions).find(({ isList }) => isList), isSure: true };
  }
  if (earlier === undefined) return { subject: best, isSure: false };
  return { subject: earlier.mention, isSure: earlier.mention.certainty > 1 && earlier.worth > (rival?.worth ?? 0) };
}

const goalStart =
  /\b(?:(?:i|we) (?:\w+ ){0,2}(?:want|need|have|like|trying|going|plan|hope) to(?: (?:learn|understand|study|get into|know|read)(?: more)?(?: about)?)?|new to|interested in|getting into|(?:thesis|phd|dissertation|project|paper) (?:is )?(?:on|about)|(?:i|we) (?:am |are )?(?:work|working) on)$/;
const goalEnd =
  /^(?:but|so|because|since|and (?:i|we|have|want|need|would|am|feel|dont)|for (?:my|our|an?)|as|i|this|next)\b/;

/** What the reader says that they want to learn or do, before they ask: "I need to count tigers, what should I read?" */
export function goalBefore(clause: Clause, all: readonly Clause[]): readonly Word[] {
  for (const { words } of all.slice(0, all.indexOf(clause)).reverse()) {
    const start = words.findLastIndex((_, at) => goalStart.test(foldedText(words.slice(0, at))));
    const rest = start < 0 ? [] : words.slice(start);
    const end = rest.findIndex(
      (_, at) => goalEnd.test(foldedText(rest.slice(at, at + 2))) || /[,;:]$/.test(rest[at - 1]?.text ?? ''),
    );
    const goal = end < 0 ? rest : rest.slice(0, end);
    if (goal.some(({ folded }) => !isEveryday(folded))) return goal;
  }
  return [];
}

interface Referred {
  readonly mention: Mention;
  readonly worth: number;
}

/**
 * Ranks the names of other clauses: sure, near and repeated ones first, asides last.
 * @param isAim takes only what the reader wants to learn, or has asked about
 */
function referredTo(clause: Clause, all: readonly Clause[], isAim = false): Referred[] {
  const at = all.indexOf(clause);
  const everywhere = all.flatMap(named).map(identity);
  const ranked = all.flatMap((other, place) =>
    (place === at ? [] : named(other)).flatMap((mention, index, mentions) => {
      const aside = !other.isRequest && isAside(other, mention);
      const isGoal =
        !aside &&
        mention.certainty > 1 &&
        place < at &&
        (other.isRequest || (isTopic(mention) && refersTo(clause)) || aimedAt.test(before(other, mention)));
      if (isAim && !isGoal) return [];
      // The subject of a sentence is its theme, and else its last name. Of names that "and" joins, none is preferred.
      const isJoined = mentions.some(
        ({ start, end }) =>
          [start - mention.end, mention.start - end].includes(1) &&
          /^(?:and|or)$/.test(other.words[Math.min(end, mention.end)]!.folded),
      );
      const position = isJoined ? 0 : mention.start === 0 ? 0.4 : 0.1 * index;
      const repeats = everywhere.filter((each) => each === identity(mention)).length - 1;
      const distance = place < at ? 0.3 * (at - place) : 2 * (place - at);
      const standing = other.isRequest ? 0.7 : !aside ? 0 : isKnown(other, mention) ? -1 : -1.4;
      // An unknown name may be what is meant; a common word hardly is.
      const certainty = mention.certainty === 0 ? 1.5 : mention.certainty;
      return [{ mention, worth: 3 + 1.5 * certainty + 0.5 * repeats + position - distance + standing }];
    }),
  );
  return distinct(
    ranked.sort((a, b) => b.worth - a.worth),
    ({ mention }) => identity(mention),
  );
}

/** The two best names of the clause, made up from other clauses where it has fewer; in the order of the text. */
export function pairOf(clause: Clause, all: readonly Clause[]): Mention[] {
  const own = named(clause).filter((mention) => mention.certainty > 1 || !isAside(clause, mention));
  const isJoined = /X (?:\w+ )?(?:and|or|vs|versus|to|from|with|against) (?:the )?X/.test(foldedText(clause.masked));
  const sure = own.filter(({ certainty }) => certainty > 1 || isJoined).sort((a, b) => b.certainty - a.certainty);
  const others = referredTo(clause, all)
    .map(({ mention }) => mention)
    .filter(({ certainty }) => certainty !== 1);
  const pair = distinct([...sure, ...others], identity).slice(0, 2);
  return all.flatMap(({ mentions }) => mentions).filter((mention) => pair.includes(mention));
}

function distinct<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return items.filter((item, at) => items.findIndex((other) => keyOf(other) === keyOf(item)) === at);
}
