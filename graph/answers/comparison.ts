/** Two subjects beside each other, the systems built on one, and the people behind it. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { completeness, opening, paper, scopeIfAny } from './paper.ts';
import { step } from './paths.ts';
import { subject } from './study.ts';

const papers = z.array(paper);

const source = z.string().describe('Who says so: an address, or a paper and the number of its reference');

const origin = z.strictObject({
  to: z.string().describe('Id of a system or paper'),
  how: z.enum(['implements', 'built-on', 'inspired-by', 'successor-of', 'uses']),
  what: z.string().describe('What it takes, in a few words'),
  source,
});

export const system = z
  .strictObject({
    id: z.string(),
    name: z.string(),
    aliases: z.array(z.string()),
    year: z.int().nullable(),
    kind: z.string(),
    what: z.string(),
    url: z.string().nullable(),
    paper: z.string().exactOptional().describe('The paper that describes it'),
    from: z.array(origin),
    partition: z
      .strictObject({
        of: z.string().describe('The paper that poses the choice'),
        side: z.enum(['available', 'consistent', 'tunable']),
        why: z.string(),
        source,
      })
      .exactOptional()
      .describe('What it keeps up while the network is split'),
  })
  .meta({ id: 'System' });

const part = z.int().describe('Of the whole part, of which the answer has the best known');

export const comparison = z
  .strictObject({
    of: subject,
    and: subject,
    opening,
    says: z.string().describe('What both are about, and on which more was built'),
    between: z.array(step).describe('What the newer papers of the two take from the older'),
    common: papers.describe('What both cite, the best known first'),
    restsOnlyFirst: papers.describe('What the first cites and the second does not'),
    restsOnlySecond: papers,
    buildOnBoth: papers.describe('What cites both'),
    onlyFirst: papers.describe('What cites the first and not the second'),
    onlySecond: papers,
    totals: z.strictObject({
      common: part,
      restsOnlyFirst: part,
      restsOnlySecond: part,
      buildOnBoth: part,
      onlyFirst: part,
      onlySecond: part,
    }),
    systems: z
      .strictObject({ both: z.array(system), onlyFirst: z.array(system), onlySecond: z.array(system) })
      .describe('What people run that was built on them directly'),
    readFirst: z.string().describe('Id of the paper of the two to begin with'),
    toRead: z
      .array(z.strictObject({ paper, hours: z.number(), why: z.string() }))
      .describe('What to read to understand the difference, in this order'),
    papers: papers.describe('The most typical papers of both'),
    completeness,
    scope: scopeIfAny,
  })
  .meta({ id: 'Comparison' });

export type Comparison = Answer<typeof comparison>;

export const systems = z
  .strictObject({
    of: subject,
    opening,
    system: z
      .strictObject({ ...system.shape, from: z.array(z.strictObject({ ...origin.shape, name: z.string() })) })
      .nullable()
      .describe('The system itself, with the names of what it comes from; null for papers and topics'),
    items: z
      .array(
        z.strictObject({
          ...system.shape,
          through: z
            .string()
            .nullable()
            .describe('Id of the system or paper by which it comes from the subject; null: directly'),
        }),
      )
      .describe('Built on it directly first, then through others'),
    completeness: completeness.describe('Of the papers of the subject, and those that describe these systems'),
  })
  .meta({ id: 'Systems' });

export type SystemsAnswer = Answer<typeof systems>;

export const authors = z
  .strictObject({
    of: subject,
    items: z.array(z.strictObject({ name: z.string(), papers })).describe('Those who shaped it most first'),
    completeness: completeness.describe('Of the papers looked at'),
    scope: scopeIfAny,
  })
  .meta({ id: 'Authors' });

export type AuthorsAnswer = Answer<typeof authors>;
