/** Reads one clause: takes out its qualifiers, finds its names, and lets the model say what is asked of them. */
import { termsIn } from './field-terms.ts';
import { doubtfulOdds, findNames, joinsTwo, likelyOdds, type Name } from './find-names.ts';
import { type Intent, intentRules } from './intents.ts';
import { type NamedList, takeLists } from './list-names.ts';
import type { Lookups } from './lookups.ts';
import type { QuestionModel, Role } from './model/question-model.ts';
import { type Qualified, takeQualifiers } from './qualifiers.ts';
import { foldedText, isQuoted, type Word } from './words.ts';

export interface Reader {
  readonly model: QuestionModel;
  readonly lookups: Lookups;
  readonly thisYear: number;
}

export interface Mention extends Name {
  readonly roles: Readonly<Record<Role, number>>;
  /** False for words that only may be a name: the tagger is in doubt, and nothing is called exactly so. */
  readonly isLikely: boolean;
}

export interface Clause extends Qualified {
  /** For each word, the log odds that it is part of a name. */
  readonly odds: readonly number[];
  readonly mentions: readonly Mention[];
  readonly list: NamedList | undefined;
  /** The folded words, with X for each name and L for a list. */
  readonly frame: readonly string[];
  /** The likeliest intent. */
  readonly intent: Intent;
  /** All, with their probabilities, the likeliest first. */
  readonly intents: readonly (readonly [Intent, number])[];
}

const terseWords = 12;

/** Where a reading departs from the usual one. */
export interface Variation {
  /** It may be a statement, whose words need not be those of questions. */
  readonly mayBeStatement?: boolean;
  /** Years and counts may belong to a title. */
  readonly keepsQualifiers?: true;
  /** Words that belong to the question, although they look like a name. */
  readonly plain?: readonly Word[];
}

export async function readClause(typed: readonly Word[], reader: Reader, variation: Variation = {}): Promise<Clause> {
  const { model, lookups, thisYear } = reader;
  const qualified = variation.keepsQualifiers
    ? { words: typed, qualifiers: {}, typed: {} }
    : takeQualifiers(typed, thisYear);
  const { words, list } = await takeLists(qualified.words, lookups);
  const isOutside = (word: Word): boolean =>
    word.folded === 'L' || isQuoted(word) || variation.plain?.includes(word) === true;
  const tagged = variation.mayBeStatement ? model.nameOdds(words) : nameOdds(words, model);
  const terms = await termsIn(words, tagged, lookups, model);
  const odds = tagged.map((each, at) =>
    isOutside(words[at]!) ? -Infinity : terms.includes(words[at]!) ? Math.max(each, likelyOdds) : each,
  );
  const names = await findNames(words, odds, lookups, model);
  const frame = words.flatMap(({ folded }, at) => {
    const name = names.find(({ start, end }) => start <= at && at < end);
    return name === undefined ? [folded] : name.start === at ? ['X'] : [];
  });
  const roles = model.rolesIn(frame);
  const mentions = names.map((name, at) => {
    // The names of a row have one role: "including Raft, Zab and Paxos".
    const isInRow = at > 0 && /^(?:and|or|)$/.test(foldedText(words.slice(names[at - 1]!.end, name.start)));
    if (isInRow && roles[at - 1]!.subject + roles[at - 1]!.about < 0.3) roles[at] = roles[at - 1]!;
    const isLikely = odds.slice(name.start, name.end).some((each) => each >= likelyOdds || each === -Infinity);
    return { ...name, roles: roles[at]!, isLikely: isLikely || name.meanings[0]?.isExact === true };
  });
  const intents = model.intentsOf(frame, qualified.qualifiers);
  return { ...qualified, words, odds, mentions, list, frame, intents, intent: intents[0]![0] };
}

/** Returns the tagger's odds, raised to just above even for the words of a short question that are worth a look-up. */
function nameOdds(words: readonly Word[], model: QuestionModel): number[] {
  const odds = model.nameOdds(words);
  return odds.map((own, at) => {
    const { text, folded } = words[at]!;
    if (own > 0 || words.length > terseWords || model.isCommon(folded)) return own;
    const isCapital = /^\p{Lu}./u.test(text) && /^\p{Ll}/u.test(words[at - 1]?.text ?? '');
    // No example has "X network", so the word may be the rest of a name.
    const goesOn =
      (odds[at - 1]! > 0 && !model.knowsPair('X', folded)) || (odds[at + 1]! > 0 && !model.knowsPair(folded, 'X'));
    return isCapital ||
      !model.knows(folded) ||
      (folded.includes(' ') && !model.has(folded) && odds[at + 1]! > 0) ||
      (goesOn && own > -3)
      ? doubtfulOdds
      : own;
  });
}

/** Lets a statement decide a question that is unclear alone: "I liked X. What else could I read?" */
export function readAfter(before: Clause | undefined, clause: Clause, { model }: Reader): Clause {
  if (before?.intent !== 'context' || clause.mentions.length > 0) return clause;
  const intents = model.intentsOf([...before.frame, ...clause.frame], clause.qualifiers);
  const [[best, probability]] = intents as [[Intent, number]];
  const fits = clause.intents.some(([intent, own]) => intent === best && own > 0.03);
  return fits && best !== 'context' && probability > 0.8 ? { ...clause, intents, intent: best } : clause;
}

/** Returns other readings of a clause, to try in turn if the first gives no answer. */
export async function* otherReadings(typed: readonly Word[], first: Clause, reader: Reader): AsyncGenerator<Clause> {
  const { model } = reader;
  const { words, mentions, odds } = first;
  const named = mentions.filter(({ meanings }) => meanings.length > 0);
  const kept = new Set(named.flatMap(({ start, end }) => words.slice(start, end)));
  const respelt = typed.map((word) => {
    const right = kept.has(word) ? undefined : model.corrected(word.folded);
    // "Recommender" is another word, not a slip for "recommend".
    const isLonger = right !== undefined && word.folded.startsWith(right) && word.folded.length > right.length + 1;
    return right === undefined || isLonger ? word : { text: right, folded: right };
  });
  if (respelt.some((word, at) => word !== typed[at])) yield readClause(respelt, reader);
  if (Object.keys(first.qualifiers).length > 0) {
    const whole = await readClause(typed, reader, { keepsQualifiers: true });
    const inNames = whole.mentions.flatMap(({ start, end, meanings }) =>
      meanings[0]?.isExact ? whole.words.slice(start, end) : [],
    );
    if (typed.every((word) => words.includes(word) || inNames.includes(word))) yield whole;
  }
  // One topic may be two: "from radiomics to lung cancer".
  const joining = mentions.flatMap(({ start, end }) => words.slice(start, end)).find(joinsTwo);
  if (joining !== undefined) yield readClause(typed, reader, { plain: [joining] });
  // A word that questions use may be a keyword of the graph too: "landmark radiomics papers".
  const doubtful = mentions
    .filter(({ start, end }) =>
      words.slice(start, end).every(({ folded }, at) => model.knows(folded) && odds[start + at]! < likelyOdds),
    )
    .sort((a, b) => odds[a.start]! - odds[b.start]!);
  if (mentions.length < 2) return;
  for (const { start, end } of doubtful.slice(0, 2))
    yield readClause(typed, reader, { plain: words.slice(start, end) });
}

/** Returns the likeliest role of a name. */
export function roleOf({ roles }: Mention): Role {
  return (Object.keys(roles) as Role[]).reduce((best, role) => (roles[role] > roles[best] ? role : best));
}

/** Whether a clause asks a question of its own, and does not only state a wish. */
export function isQuestion({ intent }: Clause): boolean {
  return intent in intentRules && intent !== 'wish';
}

/** Whether the clause has so few words that none of them is an ornament. */
export function isTerse({ frame }: Clause): boolean {
  return frame.length <= terseWords;
}
