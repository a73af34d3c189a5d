/** Questions in words, and typed ones: what is asked and what comes back. */
import { z } from 'zod';
import { clusters } from '../../graph/answers/clusters.ts';
import { authors, comparison, systems } from '../../graph/answers/comparison.ts';
import { lineage } from '../../graph/answers/lineage.ts';
import { mostCited } from '../../graph/answers/most-cited.ts';
import { opening, paper, paperDetails, paperPage } from '../../graph/answers/paper.ts';
import { paths } from '../../graph/answers/paths.ts';
import { question } from '../../graph/answers/question.ts';
import { prerequisites, similar } from '../../graph/answers/reading.ts';
import { story } from '../../graph/answers/story.ts';
import { plan } from '../../graph/answers/study.ts';

const said = z.string().describe('The question in words, as it was understood');

export const saidQuestions = z.array(z.strictObject({ question, said }));

export const askQuery = z.strictObject({
  q: z
    .string()
    .trim()
    .min(1)
    .max(1000)
    .describe('A question in plain English, such as "what builds on Paxos since 2010"'),
});

export const askBody = z.strictObject({ question }).meta({ id: 'TypedQuestion' });

const answer = z
  .union([
    authors,
    clusters,
    comparison,
    lineage,
    mostCited,
    paperDetails,
    paperPage.extend({ opening }),
    paths,
    plan,
    prerequisites,
    similar,
    story,
    systems,
  ])
  .describe('What the route of this question gives');

const also = saidQuestions.exactOptional().describe('What the text may mean too, less likely');
const next = saidQuestions.exactOptional().describe('What else the text asks for');
const choices = z.strictObject({ choices: saidQuestions.describe('A name has several meanings: the likeliest first') });

export const asked = z.union([z.strictObject({ question, said, answer, also, next }), choices]).meta({ id: 'Asked' });

const noQuestion = z.strictObject({
  notUnderstood: z.string().describe('Why it is no question'),
  nearest: saidQuestions.describe('The nearest questions that are'),
  papers: z.array(paper).describe('The best search hits for its words'),
  topic: z.string().exactOptional().describe('What it asks about, to fetch as "topic: WORDS"'),
});

export const understood = z
  .union([z.strictObject({ question, said, also, next }), choices, noQuestion])
  .meta({ id: 'Understood' });
