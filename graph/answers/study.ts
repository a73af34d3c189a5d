/** What questions are about, and what to read to understand it. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { entryKind } from './entry-parts.ts';
import { completeness, opening, paper, scopeIfAny } from './paper.ts';

export const subjectKinds = ['paper', 'topic', 'system', 'section', 'author'] as const;

export const subject = z
  .strictObject({
    text: z.string().describe('Its name'),
    kind: z.enum(subjectKinds),
    papers: z.array(z.string()).describe('The papers that stand for it, the most typical first'),
    total: z
      .int()
      .min(0)
      .exactOptional()
      .describe('How many papers carry a topic, when `papers` are only the most cited of them'),
    keyWorks: z
      .int()
      .min(1)
      .exactOptional()
      .describe('How many of `papers`, from the first, are key works of a topic; its tree grows from these'),
    thin: z
      .literal(true)
      .exactOptional()
      .describe('Few papers of the graph are really about this topic, so answers are unreliable until it is fetched'),
    onTopic: z.int().min(0).exactOptional().describe('With `thin`: how many papers are really about it'),
    concept: z.literal(true).exactOptional().describe('A concept of the demo: `papers` are all that stand for it'),
    system: z
      .string()
      .exactOptional()
      .describe('Id of a system that no paper describes: `papers` are those that it comes from'),
  })
  .meta({ id: 'Subject', description: 'A set of papers with a name: one paper, or those of a topic' });

export type Subject = Answer<typeof subject>;

/** Where a paper stands in the family tree of a plan. */
const descent = {
  parent: z.string().nullable().describe('Id of the paper of `stages` or `basis` that it comes from'),
  takes: z.string().nullable().describe('What it takes from that paper, or else the same as `evidence`'),
  evidence: z
    .string()
    .exactOptional()
    .describe('Where it is unknown what it takes: the counts that speak for the link'),
};

const material = z.strictObject({
  text: z.string(),
  url: z.string(),
  kind: entryKind,
  hours: z.number().describe('An estimate from its kind'),
  week: z.int().min(1).exactOptional().describe('Its place in `weeks`, from 1'),
});

export type Material = Answer<typeof material>;

export const plan = z
  .strictObject({
    goal: subject,
    opening,
    hours: z.number().describe('Of all that is planned'),
    stages: z
      .array(
        z.strictObject({
          title: z.string(),
          materials: z
            .array(material)
            .exactOptional()
            .describe('Talks and articles of the reading list, to take before the papers; they count in all hours'),
          papers: z.array(
            z.strictObject({
              paper,
              hours: z.number().describe('To read it so that it can be explained, from its length and difficulty'),
              lengthUnknown: z
                .literal(true)
                .exactOptional()
                .describe('`hours` is only the usual time, for dividing the plan into weeks: do not show it'),
              why: z.string().describe('What it added, and what the goal takes from it'),
              consult: z
                .literal(true)
                .exactOptional()
                .describe('A book, or as long as one: `hours` are for looking things up in it'),
              needs: z.array(z.string()).describe('Papers of the plan that it builds on'),
              ...descent,
              listed: z.boolean().describe('Whether a reading list names it'),
              companions: z
                .array(z.strictObject({ url: z.string(), text: z.string(), kind: entryKind }))
                .describe('From the reading lists: an easier article, a talk'),
            }),
          ),
        }),
      )
      .describe('In reading order; the goal itself comes last'),
    basis: z
      .array(
        z.strictObject({
          paper,
          ...descent,
          toldBy: z.string().exactOptional().describe('Id of the easier paper of the plan on the same thing'),
        }),
      )
      .describe('Papers that the plan rests on and leaves out, oldest first'),
    weeks: z
      .array(z.strictObject({ papers: z.array(z.string()), hours: z.number() }))
      .describe('Empty unless weeks or hours were given'),
    left: z.array(z.strictObject({ paper, why: z.string() })).describe('What was left out, and why'),
    completeness,
    scope: scopeIfAny,
  })
  .meta({ id: 'Plan', description: 'What to read to understand a paper or topic, in which order, and why' });

export type Plan = Answer<typeof plan>;
