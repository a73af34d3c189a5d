/** From a text to every way in which the grammar can understand it, best first. Names are not looked up here. */
import { matchPattern, type Span } from './match-pattern.ts';
import { grammar, type Rule, timed, withoutName } from './patterns.ts';
import { takeQualifiers } from './qualifiers.ts';
import { type Ask, type Qualifiers, qualifiersOf, type Reading } from './reading.ts';
import { nameOf, Sentence, type Word, wordsOf } from './sentence.ts';
import { withoutWrapping } from './wrapping.ts';

/** A question is a sentence; a longer text can only be a title. */
export const mostWords = 40;

export interface ReadOptions {
  /** For "in the last five years". */
  readonly thisYear: number;
}

export function readQuestion(text: string, { thisYear }: ReadOptions): readonly Reading[] {
  const typed = wordsOf(text);
  if (typed.length === 0 || typed.length > mostWords) return [];
  const words = withoutWrapping(typed);
  // "By" may belong to the question ("inspired by Paxos") and years to a title: without them taken out is tried too.
  const divided = [
    takeQualifiers(words, thisYear, { by: false }),
    takeQualifiers(words, thisYear, { by: true }),
    { words, qualifiers: {} },
    takeQualifiers(words, thisYear, { by: false, include: true }),
  ];
  // "… are the most cited" closes other questions without changing them, and is a question too.
  const ranking = takeQualifiers(withoutWrapping(typed, 'opening'), thisYear, { by: true });
  const rankings = typed.at(-1)!.folded.endsWith('cited') ? readingsOf(ranking.words, ranking.qualifiers) : [];
  return distinct([
    ...rankings.filter(({ ask }) => ask === 'most-cited'),
    ...distinct(divided).flatMap((each) => readingsOf(withoutWrapping(each.words), each.qualifiers)),
  ]);
}

function distinct<T>(all: readonly T[]): T[] {
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

function readingsOf(words: readonly Word[], qualifiers: Qualifiers): Reading[] {
  const sentence = new Sentence(words);
  const name = (span: Span | undefined) => (span === undefined ? undefined : nameOf(words.slice(...span)));
  const fits = (rule: Rule) =>
    matchPattern(rule.pattern, sentence).flatMap(({ OF, AND, BY }) => {
      const [of, and, by] = [rule.of ?? name(OF), name(AND), name(BY)];
      if (of === '' || and === '' || by === '' || rule.shape?.test(of ?? '') === false) return [];
      return [
        {
          ask: personalAsk(rule.ask, qualifiers),
          ...(of === undefined ? {} : { of }),
          ...(and === undefined ? {} : { and }),
          ...(rule.isInfluence && { isInfluence: rule.isInfluence }),
          ...(rule.kinds === undefined ? {} : { kinds: rule.kinds }),
          ...(rule.isLoose && { isLoose: rule.isLoose }),
          qualifiers: { ...rule.implies, ...(by === undefined ? {} : { by }), ...qualifiers },
        },
      ];
    });
  const subjects = withoutName.some((pattern) => matchPattern(pattern, sentence).length > 0);
  return [
    ...(subjects ? [{ ask: 'subjects', qualifiers } as const] : []),
    ...grammar.flatMap(fits),
    ...(hasTime(qualifiers) ? timed.flatMap(fits) : []),
    ...bareName(words, qualifiers),
  ].filter(isComplete);
}

/** A name alone asks what it is; with a time to spend, for a plan. */
function bareName(words: readonly Word[], qualifiers: Qualifiers): Reading[] {
  if (words.length === 0) return [];
  return [{ ask: hasTime(qualifiers) ? 'plan' : 'paper', of: nameOf(words), bare: true, qualifiers }];
}

/** What to read for somebody who says what they know, or how much time they have, is a plan. */
function personalAsk(ask: Ask, qualifiers: Qualifiers): Ask {
  return ask === 'prerequisites' && (qualifiers.known !== undefined || hasTime(qualifiers)) ? 'plan' : ask;
}

function hasTime({ weeks, hours }: Qualifiers): boolean {
  return weeks !== undefined || hours !== undefined;
}

/** A question that does not take one of its qualifiers would be answered as if nobody had said it. */
function isComplete({ ask, qualifiers }: Reading): boolean {
  return Object.keys(qualifiers).every((name) => (qualifiersOf[ask] as readonly string[]).includes(name));
}
