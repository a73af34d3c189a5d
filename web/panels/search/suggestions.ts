/**
 * What the search box offers for a text: the question that it is, or the papers that it names and what can be asked of the
 * first. A paper that only looks a little like the text is none of them. Pure.
 */
import { fold, searchWords } from '../../../graph/model/folding.ts';
import { hasWords } from '../../../graph/model/paper-search.ts';
import type { Paper, SaidQuestion, Understood } from '../../api/client.ts';
import type { Offer } from '../../state/question.ts';

export type Suggestion =
  | { readonly is: 'paper'; readonly paper: Paper }
  | { readonly is: 'offer'; readonly paper: Paper; readonly offer: Offer }
  | { readonly is: 'search'; readonly words: string }
  /** `others`: the other parts of a long request. */
  | { readonly is: 'question'; readonly asked: SaidQuestion; readonly others?: readonly SaidQuestion[] };

export interface SuggestionGroup {
  /** Null for the first one, which needs none. */
  readonly title: string | null;
  readonly suggestions: readonly Suggestion[];
}

export interface Suggestions {
  readonly groups: readonly SuggestionGroup[];
  /** What is to be said when nothing fits; null when something does. */
  readonly nothing: 'not-here' | 'not-understood' | 'not-sure' | null;
  /** The first suggestion is only offered: Enter does not take it. */
  readonly isGuess?: true;
  /** Why the text is not answered as it stands. */
  readonly why?: string;
}

const mostOthers = 4;

export function suggestionsFor(
  text: string,
  understood: Understood,
  found: readonly Paper[],
  offersOf: (paper: Paper) => readonly Offer[],
): Suggestions {
  const named = found.filter((paper) => isNamedBy(paper, text)).length;
  const suggestions = forQuestion(text, understood, named > 0) ?? forName(text, understood, found, offersOf);
  const hasMore = named > 1 + mostOthers;
  return hasMore
    ? { ...suggestions, groups: [...suggestions.groups, ...group('More', [{ is: 'search', words: text }])] }
    : suggestions;
}

/** Null for a text that is only a name. @param isName whether papers have all its words */
function forQuestion(text: string, understood: Understood, isName: boolean): Suggestions | null {
  const format = 'export' in understood && understood.export !== undefined ? { export: understood.export } : undefined;
  const isQuestion = ({ question }: SaidQuestion) =>
    question.ask !== 'paper' || format !== undefined || isRequest(text);
  if ('question' in understood && isQuestion(understood)) {
    const { also = [], next = [], ...asked } = understood;
    const parts = [asked, ...next];
    const [main, ...others] = parts.map(
      (part): Suggestion => ({
        is: 'question',
        asked: part,
        ...(isRequest(text) || next.length > 0 ? { others: parts.filter((other) => other !== part) } : {}),
      }),
    );
    return {
      groups: [
        ...group(null, [main!]),
        ...group('You also asked', others),
        ...group('Or did you mean', questions(also)),
      ],
      nothing: null,
    };
  }
  if ('choices' in understood && understood.choices.some(isQuestion)) {
    return {
      groups: group('Which do you mean?', questions(understood.choices.map((each) => ({ ...each, ...format })))),
      nothing: null,
    };
  }
  if (!('notUnderstood' in understood)) return null;
  // If the words name a known subject and no paper, offer the nearest questions about that subject.
  const first = understood.nearest[0]?.question;
  const [name] = first === undefined || 'and' in first ? [] : searchWords(first.of?.text ?? '');
  const hasSubject = understood.topic === undefined && searchWords(text).includes(name ?? '');
  if (!(looksLikeQuestion(text) || isRequest(text) || (hasSubject && !isName))) return null;
  return {
    groups: [...group('The nearest questions', questions(understood.nearest)), ...hitsOf(understood)],
    nothing: isRequest(text) ? 'not-sure' : 'not-understood',
    isGuess: true,
    why: understood.notUnderstood,
  };
}

function hitsOf(understood: Understood): SuggestionGroup[] {
  const hits = 'papers' in understood ? understood.papers : [];
  return group(
    'Papers with these words',
    hits.map((paper) => ({ is: 'paper', paper })),
  );
}

function questions(all: readonly SaidQuestion[]): Suggestion[] {
  return all.map((asked) => ({ is: 'question', asked }));
}

function forName(
  text: string,
  understood: Understood,
  found: readonly Paper[],
  offersOf: (paper: Paper) => readonly Offer[],
): Suggestions {
  const asked = 'question' in understood ? understood : null;
  const choices = 'choices' in understood ? understood.choices : [];
  const matching = found.filter((paper) => isNamedBy(paper, text));
  const [meant] = asked === null || isSet(asked) ? [] : found.filter(({ id }) => id === meantPaper(asked));
  const named = [
    ...matching.filter(({ status }) => status === 'full'),
    ...matching.filter(({ status }) => status === 'stub'),
  ];
  // A topic, a section or somebody's work: several papers with one name.
  const sets = [asked, ...choices].flatMap((each) => (each !== null && isSet(each) ? [each] : []));
  const asPapers = (some: readonly Paper[]) =>
    some.slice(0, mostOthers).map((paper): Suggestion => ({ is: 'paper', paper }));
  if (asked !== null && isSet(asked)) {
    const groups = [
      ...group(null, questions([asked, ...plansFor(asked)])),
      ...group('Papers with this name', asPapers(named)),
    ];
    return { groups, nothing: null };
  }
  const [first = meant, ...others] = named;
  if (first === undefined) {
    // Two names that stand side by side: "paxos and raft".
    const pairs = 'notUnderstood' in understood ? understood.nearest.filter(({ question }) => 'and' in question) : [];
    const offered = [...sets, ...pairs];
    const hits = hitsOf(understood);
    return {
      groups: [...group(null, questions(offered)), ...hits],
      nothing: offered.length === 0 ? 'not-here' : null,
      ...(pairs.length + hits.length > 0 ? { isGuess: true } : {}),
    };
  }
  const offers = offersOf(first).map((offer): Suggestion => ({ is: 'offer', paper: first, offer }));
  const groups = [
    ...group(named.length === 0 ? 'Did you mean' : null, [{ is: 'paper', paper: first }]),
    ...group('Ask about it', [...offers, ...questions(sets)]),
    ...group('Other papers with this name', asPapers(others)),
  ];
  return { groups, nothing: null };
}

/** The id of the paper that the server takes the text for, also when it is misspelled; null when it means something else. */
export function meantPaper(understood: Understood): string | null {
  if (!('question' in understood) || understood.question.ask !== 'paper') return null;
  const { kind, papers } = understood.question.of;
  return kind === 'paper' ? (papers[0] ?? null) : null;
}

/** What to read first is the other thing that people want to know of a topic. */
function plansFor({ question }: SaidQuestion): SaidQuestion[] {
  if (question.ask !== 'paper' || (question.of.kind !== 'topic' && question.of.system === undefined)) return [];
  return [{ question: { ask: 'plan', of: question.of }, said: `What to read first about ${question.of.text}` }];
}

function group(title: string | null, suggestions: readonly Suggestion[]): SuggestionGroup[] {
  return suggestions.length === 0 ? [] : [{ title, suggestions }];
}

function isSet({ question }: SaidQuestion): boolean {
  return question.ask === 'paper' && question.of.kind !== 'paper';
}

/** Several sentences in the first or second person; a title or a citation has neither. */
function isRequest(text: string): boolean {
  return text.split(/\s+/).length > 8 && /\b(?:I|me|my|our|please|(?:can|could|would) you)\b(?!\.)/i.test(text);
}

function looksLikeQuestion(text: string): boolean {
  return /\?\s*$|^\s*(what|which|who|how|when|why|where|should|show|list|papers|compare|path|plan)\b/i.test(text);
}

/** Whether every word of the text begins a word of name, title, authors, venue or year, or the text is an identifier. */
export function isNamedBy(paper: Paper, text: string): boolean {
  const { id, identifiers } = paper;
  if (fold(text) !== '' && hasWords(paper, text)) return true;
  const plain = text.trim().toLowerCase();
  const names = [id, ...Object.values(identifiers)].filter((name) => name !== undefined);
  return names.some((name) => name.length > 4 && plain.endsWith(name.toLowerCase()));
}

/** The suggestion to which an arrow key leads, or null: none is marked, what was typed stands. Wraps around through null. */
export function movedTo(marked: number | null, key: string, suggestions: number): number | null {
  if (suggestions === 0) return null;
  if (key === 'ArrowDown') return marked === null ? 0 : marked + 1 < suggestions ? marked + 1 : null;
  if (key === 'ArrowUp') return marked === null ? suggestions - 1 : marked > 0 ? marked - 1 : null;
  return marked;
}
