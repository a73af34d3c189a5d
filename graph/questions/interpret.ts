/** Makes typed questions of a clause for one intent, and lists the words that they would leave out. */
import { maxIncluded } from '../answers/parameters.ts';
import type { AskedFormat, Question } from '../answers/question.ts';
import { type Ask, buildQuestion, qualifiersOf, type Resolved } from './build-question.ts';
import { isCitedAuthor, subjectsOf } from './choose-subjects.ts';
import { type Intent, type IntentRule, intentRules } from './intents.ts';
import { type Meaning, preference } from './names.ts';
import { type Clause, isQuestion, isTerse, type Mention, type Reader, roleOf } from './read-clause.ts';
import { unexplainedWords } from './unexplained-words.ts';

export interface Weighed {
  readonly question: Question;
  readonly weight: number;
}

export interface Interpretation {
  /** One for each meaning of the subject, the likeliest first. None if the question cannot be asked of it. */
  readonly questions: readonly Weighed[];
  /** The meanings of the first subject. */
  readonly subject: readonly Meaning[];
  /** The subject as typed, if the graph lacks it. */
  readonly unknown: string | undefined;
  /** Words that narrow the question in a way that `questions` do not. */
  readonly dropped: readonly string[];
  readonly isAmbiguous: boolean;
  readonly export: AskedFormat | undefined;
}

/** @param intent one that asks a question */
export async function interpret(
  intent: Intent,
  clause: Clause,
  all: readonly Clause[],
  reader: Reader,
): Promise<Interpretation> {
  const rule = intentRules[intent]!;
  const { mentions, isAmbiguous } = subjectsOf(rule, clause, all);
  const [first, second] = rule.pair === 'reversed' ? mentions.toReversed() : mentions;
  const { export: format, ...qualifiers } = { ...rule.implies?.(reader.thisYear), ...clause.qualifiers };
  const stated = await statedFields(rule, clause, all, mentions, reader);
  const fields: Resolved = { ...qualifiers, ...stated.fields };
  const dropped = [...stated.dropped, ...unexplainedWords(clause, reader.model)];
  const list = first === undefined ? all.find((each) => each.list)?.list : undefined;
  const unknown = [...mentions, ...(list ? [list] : [])].find(({ meanings }) => meanings.length === 0)?.text;
  const subject =
    first === undefined ? await impliedSubject(rule, fields, all, reader) : await meaningsOf(first, rule, reader);
  const { list: _, ...unlisted } = fields;
  const variants = await withLists(subject[0]?.isList && fields.list === '' ? unlisted : fields, reader);
  const questions: Weighed[] = [];
  for (const of of subject.length === 0 && first === undefined && unknown === undefined ? [undefined] : subject) {
    const isMain = all.find(isQuestion) === clause;
    const ask = askOf(rule, of, isMain ? fields : qualifiers, first === undefined, all.length > 1);
    if (ask === undefined) continue;
    for (const variant of variants) {
      const { kept, lost } = fieldsFor(ask, of, variant);
      if (questions.length === 0) dropped.push(...lost.flatMap((name) => wordsOf(name, clause, stated.typed)));
      for (const and of rule.pair === undefined ? [undefined] : (second?.meanings ?? [])) {
        const question = questionOf(intent, ask, of, and, kept);
        if (question !== null) questions.push({ question, weight: weightOf(ask, of) + weightOf(ask, and) });
      }
    }
  }
  questions.sort((a, b) => b.weight - a.weight);
  return { questions, subject, unknown, dropped: [...new Set(dropped)], isAmbiguous, export: format };
}

/** Returns the fields once for each list that they may mean. "My library" is the one from Zotero, if there is one. */
async function withLists(fields: Resolved, { lookups: { names } }: Reader): Promise<Resolved[]> {
  const { list, notIn } = fields;
  const inside = list === undefined ? [{}] : (await names.lists(list)).map((id) => ({ list: id }));
  const named = notIn === undefined ? [] : await names.lists(notIn || 'zotero');
  // The answer says so if no list or collection has the name.
  const ids = named.length > 0 ? named : notIn === '' ? await names.lists('') : [notIn];
  return inside.flatMap((one) => ids.map((id) => ({ ...fields, ...one, ...(id !== undefined && { notIn: id }) })));
}

function questionOf(
  intent: Intent,
  ask: Ask,
  of: Meaning | undefined,
  and: Meaning | undefined,
  fields: Resolved,
): Question | null {
  if (of === undefined) return { ask, ...fields } as Question;
  const isOnTopic = intent === 'influence' && and?.subject.kind === 'topic' && of.subject.system === undefined;
  return isOnTopic
    ? buildQuestion('descendants', of, undefined, { ...fields, about: and.subject.text })
    : buildQuestion(ask, of, and, fields);
}

async function meaningsOf(mention: Mention, rule: IntentRule, { lookups }: Reader): Promise<readonly Meaning[]> {
  const { meanings, text } = mention;
  const sets = meanings.filter(({ subject }) => subject.kind !== 'paper');
  if (meanings.length === 0) return mention.part?.slice(0, 1) ?? [];
  // "The origin of the moon" is not that of an author's works.
  const mayBePerson = /\p{Lu}/u.test(text) || ['paper', 'descendants', 'most-cited', 'authors'].includes(rule.ask);
  if (rule.prefersTopic === undefined)
    return meanings.filter(({ subject }) => mayBePerson || subject.kind !== 'author');
  const topics = sets.length > 0 ? sets : await lookups.topic(text);
  return topics.length > 0 ? topics : meanings;
}

/** Returns what a clause that names no subject is about: an author's papers, a list, or the whole field. */
async function impliedSubject(
  rule: IntentRule,
  { by, list: within }: Resolved,
  all: readonly Clause[],
  { lookups }: Reader,
): Promise<readonly Meaning[]> {
  if (rule.of !== undefined) return lookups.exactly(rule.of);
  if (by !== undefined && rule.ask !== 'most-cited') return lookups.exactly(`${by} (author)`);
  if (rule.alone === undefined || rule.alone === 'subjects') return [];
  // "My library" is all the lists together.
  if (within === '' && (await lookups.names.lists('')).length > 1) return lookups.exactly('my list');
  if (rule.alone === 'most-cited') return all.find((each) => each.list)?.list?.meanings ?? [];
  const list =
    all.find((each) => each.list)?.list?.meanings ?? (rule.alone === 'plan' ? await lookups.exactly('my list') : []);
  return list.length > 0 || all.some((each) => each.list) ? list : lookups.exactly('the whole field');
}

/** Returns undefined if the intent needs a subject and has none. */
function askOf(
  rule: IntentRule,
  of: Meaning | undefined,
  fields: Resolved,
  isUnnamed: boolean,
  isRequest: boolean,
): Ask | undefined {
  const has = (...names: readonly (keyof Resolved)[]): boolean => names.some((name) => name in fields);
  // "Papers" alone asks nothing.
  if (of === undefined)
    return rule.ask === 'paper' && !has('from', 'to', 'list', 'notIn', 'limit') ? undefined : rule.alone;
  const isOne = of.subject.kind === 'paper' || of.subject.kind === 'system';
  const ask = isUnnamed && of.isList ? rule.alone! : isOne ? (rule.ofPaper ?? rule.ask) : rule.ask;
  if (ask === 'authors' && of.subject.kind === 'author') return 'paper';
  // Weeks that another sentence mentions do not turn what to read first into a plan.
  if (ask === 'prerequisites' && (has('hours', 'known', 'include') || (has('weeks') && !isRequest))) return 'plan';
  return ask === 'plan' && has('limit', 'from', 'to', 'by') && !has('weeks', 'hours') && !isRequest
    ? 'prerequisites'
    : ask;
}

/** Splits the fields into those that the question takes and those that it would drop. */
function fieldsFor(ask: Ask, of: Meaning | undefined, fields: Resolved): { kept: Resolved; lost: (keyof Resolved)[] } {
  const names = (Object.keys(fields) as (keyof Resolved)[]).filter(
    (name) => !(name === 'by' && of?.subject.text === fields.by),
  );
  const takes = (name: keyof Resolved): boolean => qualifiersOf[ask].includes(name);
  const kept = Object.fromEntries(names.filter(takes).map((name) => [name, fields[name]]));
  return { kept, lost: names.filter((name) => !takes(name)) };
}

/** Returns the words that a lost field was read from; none if they do not narrow the question. */
function wordsOf(name: keyof Resolved, clause: Clause, typed: Stated['typed']): string[] {
  const words = typed[name] ?? (clause.typed as Stated['typed'])[name];
  const isForPlan = qualifiersOf.plan.includes(name) || name === 'list';
  return words === undefined || (isForPlan && (name === 'known' || !isTerse(clause))) ? [] : [words];
}

interface Stated {
  readonly fields: Resolved;
  /** The words that each field was read from, if they are in the asking clause. */
  readonly typed: { readonly [Name in keyof Resolved]?: string };
  readonly dropped: readonly string[];
}

/** Collects what the names besides the subjects add to a question, and for a plan what the whole request says. */
async function statedFields(
  rule: IntentRule,
  clause: Clause,
  all: readonly Clause[],
  subjects: readonly Mention[],
  { lookups }: Reader,
): Promise<Stated> {
  const isStudy = rule.ask === 'plan' || rule.ask === 'prerequisites';
  const fields: { -readonly [Name in keyof Resolved]: Resolved[Name] } = isStudy ? timeIn([clause, ...all]) : {};
  const [typed, dropped]: [Record<string, string>, string[]] = [{}, []];
  const isSubject = ({ meanings: [own] }: Mention): boolean =>
    own !== undefined && subjects.some(({ meanings }) => meanings[0]?.subject.text === own.subject.text);
  for (const other of all) {
    for (const mention of other.mentions.filter((each) => !subjects.includes(each) && !isSubject(each))) {
      const { text, meanings } = mention;
      const [role, isOwn] = [roleOf(mention), other === clause];
      const paper = meanings.find(({ subject }) => subject.kind === 'paper')?.subject;
      const author = isOwn && role === 'by' ? await lookups.names.author(text) : undefined;
      const isAbout = isOwn && role === 'about' && fields.about === undefined;
      const isTopic = isAbout && (meanings.some(({ subject }) => !subject.thin) || (await lookups.isInTitles(text)));
      const isWanted = role === 'include' || (role === 'subject' && rule.ask === 'plan' && !isTerse(clause) && isOwn);
      if (author !== undefined && fields.by === undefined) [fields.by, typed.by] = [author, text];
      else if (isTopic) [fields.about, typed.about] = [text, text];
      else if (isStudy && role === 'known' && paper) fields.known = [...(fields.known ?? []), ...paper.papers];
      else if (rule.ask === 'plan' && isWanted && paper)
        fields.include = [...(fields.include ?? []), paper].slice(0, maxIncluded);
      else if (role === 'not' || (isOwn && narrows(mention, clause) && !isCitedAuthor(mention, rule, all)))
        dropped.push(text);
    }
  }
  return { fields, typed, dropped };
}

/** Whether a name that the question has no field for would change its answer. Examples and remarks do not. */
function narrows(mention: Mention, clause: Clause): boolean {
  const role = roleOf(mention);
  if (role === 'aside' || role === 'known') return mention.roles[role] < 0.6 && isTerse(clause);
  return isTerse(clause) || (role !== 'include' && mention.isLikely);
}

/** Weeks and hours, each from the first clause that states it for the future. */
function timeIn(clauses: readonly Clause[]): Pick<Resolved, 'weeks' | 'hours'> {
  const future = clauses.filter(({ frame }) => !frame.some((word) => /^(?:ago|last|past|spent)$/.test(word)));
  const [weeks, hours] = (['weeks', 'hours'] as const).map(
    (name) => future.find(({ qualifiers }) => name in qualifiers)?.qualifiers[name],
  );
  return { ...(weeks !== undefined && { weeks }), ...(hours !== undefined && { hours }) };
}

/** Of a name that is a paper's and a topic's, these questions mean the topic. */
const asksOfTopics: readonly Ask[] = ['plan', 'authors', 'subjects', 'story', 'most-cited'];
/** These mean a paper's own name, but not a title that is a common phrase. */
const asksOfBoth: readonly Ask[] = ['paper', 'prerequisites'];

function weightOf(ask: Ask, meaning: Meaning | undefined): number {
  if (meaning === undefined) return 0;
  const { subject, isFromWords, weight } = meaning;
  const isUsual =
    subject.kind === 'author'
      ? ask === 'paper' || ask === 'most-cited'
      : subject.kind === 'paper'
        ? !asksOfTopics.includes(ask)
        : asksOfTopics.includes(ask) || ask === 'compare' || (isFromWords === true && asksOfBoth.includes(ask));
  return weight + (isUsual ? preference : 0);
}
