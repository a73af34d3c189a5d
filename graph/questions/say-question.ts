/** A typed question in plain words, so that a reader sees how it was understood. Read again, it is the same question. */
import type { Question } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';
import { counted } from '../model/phrasing.ts';
import { saidYears } from '../model/said-years.ts';
import { wordsOf } from './words.ts';

export function sayQuestion(question: Question): string {
  switch (question.ask) {
    case 'plan':
      return `How do I learn ${name(question.of)}${time(question)}?`;
    case 'path':
      // "Lead to" a topic asks for the descendants that are about it.
      if (question.and.kind === 'topic') return `How did we get from ${name(question.of)} to ${name(question.and)}?`;
      return `How did ${name(question.of)} lead to ${name(question.and)}?`;
    case 'compare':
      return `How do ${name(question.of)} and ${name(question.and)} differ?`;
    case 'story':
      // How one paper developed is what builds on it.
      return ['topic', 'section'].includes(question.of.kind)
        ? `How did ${name(question.of)} develop${saidYears(question.from, question.to)}?`
        : `What is the story of ${name(question.of)}${saidYears(question.from, question.to)}?`;
    case 'subjects':
      return question.of === undefined
        ? 'Which clusters are there?'
        : `Which clusters are there in ${name(question.of)}?`;
    case 'most-cited': {
      const { of, type = 'work' } = question;
      const within = of === undefined ? '' : ` ${of.kind === 'author' ? 'of' : 'on'} ${name(of)}`;
      return `What are the most cited ${type}s${within}${narrowedTo(question)}${narrowing(question)}?`;
    }
    case 'paper':
      return `${aboutPapers(question.of)}${narrowedTo(question)}${narrowing(question)}?`;
    default:
      if (question.about !== undefined && (question.ask === 'descendants' || question.ask === 'ancestors')) {
        const [of, about] = [name(question.of), nameOrQuote(question.about)];
        const asked =
          question.ask === 'descendants' ? `How did ${of} influence ${about}` : `What does ${of} build on in ${about}`;
        return `${asked}${narrowing(question)}?`;
      }
      return `${beginnings[question.ask](name(question.of))}${narrowing(question)}?`;
  }
}

const beginnings = {
  descendants: (of: string) => `What builds on ${of}`,
  ancestors: (of: string) => `What does ${of} build on`,
  similar: (of: string) => `Which papers are like ${of}`,
  systems: (of: string) => `Which systems use ${of}`,
  prerequisites: (of: string) => `What should I read before ${of}`,
  authors: (of: string) => `Who shaped ${of}`,
};

function aboutPapers(of: Subject): string {
  if (of.kind === 'paper') return `What is ${name(of)} about`;
  if (of.kind === 'system') return `What is ${name(of)}`;
  return of.kind === 'author'
    ? `What did ${name(of)} write`
    : `Which papers are about ${nameOrQuote(of.text.replace(/ \(topic\)$/, ''))}`;
}

function narrowedTo({ about }: { readonly about?: string }): string {
  return about === undefined ? '' : `, only about ${nameOrQuote(about)}`;
}

function time({ weeks, hours, known = [], include = [] }: Extract<Question, { ask: 'plan' }>): string {
  const parts = [
    weeks === undefined ? '' : ` in ${counted(weeks, 'week')}`,
    hours === undefined ? '' : `${weeks === undefined ? '' : ','} with ${counted(hours, 'hour')} a week`,
    include.length === 0 ? '' : `, including ${include.map(name).join(' and ')}`,
    known.length === 0 ? '' : `, and I know ${known.map(quote).join(' and ')}`,
  ];
  return parts.join('');
}

type Narrowed = Exclude<Question, { ask: 'plan' | 'path' | 'compare' | 'subjects' | 'story' }>;

function narrowing(question: Narrowed): string {
  const { from, to, by, list, notIn, limit } = question;
  const depth = 'depth' in question ? question.depth : undefined;
  return [
    by === undefined ? '' : ` by ${nameOrQuote(by)}`,
    saidYears(from, to),
    depth === undefined ? '' : ` within ${counted(depth, 'step')}`,
    limit === undefined ? '' : `, top ${limit}`,
    list === undefined ? '' : `, only from the list ${quote(list)}`,
    notIn === undefined ? '' : `, not in the list ${quote(notIn)}`,
  ].join('');
}

function name({ text }: Subject): string {
  return nameOrQuote(text);
}

const questionWord =
  /^(?:an?|the|and|or|of|on|in|to|by|for|from|with|about|before|after|between|since|until|within|vs|versus|what|which|who|how|why|when|where|is|are|do|does|can|not|i|it|like|top|first|most|recent|latest|new|export|bib|bibtex|ris|csv|direct|(?:paper|work|book|review|survey|system|database|topic|cluster|author|week|hour|step|plan|path|build|cite|citation|reference|use|algorithm|protocol|design|store|service|application|tool)s?|learn(?:ing)?|read(?:ing)?|history|story|evolution|development|influence|impact|research)$/;

/** Puts a name in quotes if it is long, or has a word that could belong to the question. */
function nameOrQuote(text: string): string {
  const words = wordsOf(text);
  const isPlain =
    words.length <= 2 &&
    !text.includes('"') &&
    words.every(({ text, folded }) => /^[\p{L}\p{M}-]+$/u.test(text) && !questionWord.test(folded));
  return isPlain ? text : quote(text);
}

function quote(text: string): string {
  return `"${text.replaceAll('"', "'")}"`;
}
