/** Questions in words, and typed ones: what is asked and what comes back. */
import { z } from 'zod';
import { opening, paper, paperDetails, paperPage } from '../../graph/answers/paper.ts';
import { questionText } from '../../graph/answers/parameters.ts';
import { askedFormat, question } from '../../graph/answers/question.ts';
import { definitionOf } from '../../graph/catalog/answer-question.ts';

const said = z.string().describe('The question in words, as it was understood');

export const saidQuestions = z.array(z.strictObject({ question, said }));

export const askQuery = z.strictObject({ q: questionText });

export const askBody = z.strictObject({ question }).meta({ id: 'TypedQuestion' });

const kinds = question.options.flatMap(({ shape: { ask } }) => ('options' in ask ? ask.options : [ask.value]));
const answers = new Set(kinds.filter((kind) => kind !== 'paper').map((kind) => definitionOf(kind).answer));
const answer = z
  .union([...answers, paperDetails, paperPage.extend({ opening })])
  .describe('What the route of this question gives');

const also = saidQuestions.exactOptional().describe('What the text may mean too, less likely');
const next = saidQuestions.exactOptional().describe('What else the text asks for');
const format = askedFormat.exactOptional().describe('The text asks for the papers of the answer in this format');
const choices = z.strictObject({
  choices: saidQuestions.describe('A name has several meanings: the likeliest first'),
  export: format,
});

export const asked = z
  .union([z.strictObject({ question, said, answer, also, next, export: format }), choices])
  .meta({ id: 'Asked' });

const noQuestion = z.strictObject({
  notUnderstood: z.string().describe('Why it is no question'),
  nearest: saidQuestions.describe('The nearest questions that are'),
  papers: z.array(paper).describe('The best search hits for its words'),
  topic: z.string().exactOptional().describe('What it asks about, to fetch as "topic: WORDS"'),
});

export const understood = z
  .union([z.strictObject({ question, said, also, next, export: format }), choices, noQuestion])
  .meta({ id: 'Understood' });
