/**
 * Reads a request as people write it to an assistant: some sentences that say who is asking, name a list, and ask for a thing or
 * two. The grammar reads each asking clause first. Any other clause gets its names, then its likeliest intent.
 */
import type { GrammarReader } from '../grammar-reader.ts';
import type { Reading } from '../reading.ts';
import { foldedText, type Word } from '../sentence.ts';
import { clausesOf } from './clauses.ts';
import { cuesIn } from './cue-phrases.ts';
import { isEveryday } from './everyday-words.ts';
import { intentModel, type Scored } from './intent.ts';
import { type Mention, mentionsIn } from './mentions.ts';
import { type Part, partOf, type ScoredClause, sure } from './read-clause.ts';

/** A shorter single clause is the grammar's, which knows every word of it. */
const minWords = 13;
const beyondDoubt = 0.97;
const wishToLearn = /\b(?:want|like|need) to (?:\w+ )?(?:understand|learn|read|study|implement)\b/;
const restricting =
  /(?:^only|\b(?:except|exclud\w+|ignor\w+|avoid|leave out|but not|(?:not|dont) (?:want|interested in|care about))) (?:the |any )?(\w+)/;

export function isLongRequest(text: string): boolean {
  const clauses = clausesOf(text);
  const words = clauses.flatMap((clause) => clause.words);
  const isPersonal = words.some(({ folded }) => /^(?:i|me|my|our|please)$/.test(folded));
  // A pasted title or citation may sound like a question.
  const long = words.filter(({ folded }) => folded.length > 4);
  const isTitle = long.filter((word) => /^\p{Lu}/u.test(word.text)).length > 0.7 * long.length;
  const isAsking = isPersonal || (!isTitle && clauses.some(({ isRequest }) => isRequest));
  return isAsking && (clauses.length > 1 || words.length >= minWords);
}

/** The main question first. Empty if nothing is asked that Stemma answers. */
export async function readRequest(text: string, grammar: GrammarReader): Promise<Part[]> {
  const clauses = clausesOf(text);
  const { score, usage } = await intentModel();
  const all: ScoredClause[] = [];
  const lookups = {
    exactly: grammar.exactly,
    nearly: grammar.thorough,
    nearby: (name: string) => grammar.names.nearby(name),
  };
  const isAsking = clauses.some(({ isRequest }) => isRequest);
  for (const clause of clauses) {
    const { words } = clause;
    const mentions = await mentionsIn(words, { ...lookups, usage });
    // "I am a student. Raft descendants" asks with its last words.
    const mayAsk = clause.isRequest || (!isAsking && clause === clauses.at(-1));
    const parsed = mayAsk ? await parse(clause.text, mentions, grammar) : undefined;
    const isRequest = clause.isRequest || parsed !== undefined;
    const masked = maskedWords(words, mentions);
    const scoreOf = (some: readonly Word[]) => score(some.map(({ folded }) => folded));
    const own = scoreOf(masked);
    // "Before I open X, what should I know?" is clear only as a whole.
    const before = all.at(-1);
    const joined =
      isRequest &&
      !isClear(own) &&
      before?.isRequest === false &&
      (!/[.!]$/.test(before.words.at(-1)!.text) || /\b(?:that|it)\b/.test(foldedText(masked)))
        ? scoreOf([...before.masked, ...masked])
        : own;
    const guessed = isClear(joined) && isQuestion(joined[0]!) ? joined : own;
    const scores = parsed === undefined ? guessed : [{ intent: parsed.ask, probability: 1 }];
    all.push({ ...clause, mentions, masked, isRequest, scores, parsed });
  }
  // Instructions that follow "Write an e-mail" are a part of it.
  const isOther = all
    .slice(0, 1 + all.findIndex(({ isRequest }) => isRequest))
    .some(
      ({ isRequest, masked, scores }) =>
        isRequest && !isQuestion(scores[0]!) && cuesIn(foldedText(masked))[0] === 'other',
    );
  const isRestricted =
    isOther || all.some(({ masked }) => !isEveryday(restricting.exec(foldedText(masked))?.[1] ?? 'it'));
  const parts: Part[] = [];
  for (const clause of askingClauses(all)) {
    const part = await partOf({ clause, all, isMain: parts.length === 0, grammar, usage });
    parts.push(isRestricted && 'reading' in part ? { ...part, isSure: false } : part);
  }
  // The systems on each side of a trade-off come with its explanation.
  const [first, second] = parts.map((part) => ('reading' in part ? part.reading : undefined));
  const areSides =
    first?.ask === 'paper' && second?.ask === 'systems' && first.of === second.of && /trade.?off/i.test(text);
  return areSides ? [parts[1]!, parts[0]!, ...parts.slice(2)] : parts;
}

/** The grammar's reading of a clause, unless the rest of the request may give it another meaning. */
async function parse(text: string, mentions: readonly Mention[], grammar: GrammarReader): Promise<Reading | undefined> {
  const reading = (await grammar.readExactly(text))?.reading;
  if (reading === undefined || reading.bare === true) return undefined;
  // A surname may stand for a paper that was named before, and where to start with a list is a plan.
  const isOpen = ({ isPerson, isList }: Mention): boolean =>
    isPerson === true || (isList && reading.ask === 'prerequisites');
  return mentions.some(isOpen) ? undefined : reading;
}

/** The main one first. A statement may ask too ("A plan would be nice"), but only where it leaves no doubt. */
function askingClauses(all: readonly ScoredClause[]): ScoredClause[] {
  const questions = all.filter(({ scores }) => isQuestion(scores[0]!));
  const requests = questions.filter(({ isRequest }) => isRequest);
  const likely = requests.filter(({ scores }) => isClear(scores));
  // A wish introduces a question: "I want to understand X. What should I read first?"
  const isWish = ({ masked, scores }: ScoredClause): boolean =>
    /^(?!(?:and |so )?(?:wh|how|can|could|is|are))(?:.* )?i /.test(foldedText(masked)) &&
    (scores[0]!.probability < 0.85 || wishToLearn.test(foldedText(masked)));
  const clear = likely.filter((clause, at) => at === likely.length - 1 || !isWish(clause));
  const first = clear[0] === undefined ? -1 : all.indexOf(clear[0]);
  const statements = questions.filter(
    (clause) => !clause.isRequest && clause.scores[0]!.probability >= beyondDoubt && all.indexOf(clause) > first,
  );
  if (clear.length === 0 && all.some(({ isRequest }) => isRequest)) return requests;
  // An unclear request before the first clear one may be the main one.
  const vague = requests.filter(
    (clause) =>
      !isClear(clause.scores) &&
      !isWish(clause) &&
      clause.scores[0]!.intent !== clear[0]?.scores[0]?.intent &&
      clause.words.length > 5 &&
      all.indexOf(clause) < first,
  );
  const asking = all.filter((clause) => [...vague, ...clear, ...statements].includes(clause));
  return asking.length > 0 ? asking : requests;
}

function isClear([best]: readonly Scored[]): boolean {
  return best!.probability >= sure;
}

function isQuestion({ intent }: Scored): boolean {
  return intent !== 'other';
}

/** A single common word stays as it is: it is more often a part of the request than a name. */
function maskedWords(words: readonly Word[], mentions: readonly Mention[]): Word[] {
  return words.flatMap((word, at): Word[] => {
    const mention = mentions.find(({ start, end }) => start <= at && at < end);
    if (mention === undefined || mention.certainty === 1 || /^the whole field/.test(mention.name)) return [word];
    return mention.start === at ? [{ text: word.text, folded: mention.isList ? 'L' : 'X' }] : [];
  });
}
