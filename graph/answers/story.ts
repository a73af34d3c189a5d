/** How a topic, a cluster or the whole field developed. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { completeness, opening, paper, scopeIfAny } from './paper.ts';
import { step } from './paths.ts';
import { subject } from './study.ts';

export const story = z
  .strictObject({
    of: subject,
    opening,
    papers: z
      .array(paper)
      .describe('Oldest first. Where few references are known, the key works, of which some have no step'),
    main: z.array(z.string()).describe('Ids of the main path, oldest first; empty if no citation joins the papers'),
    steps: z
      .array(
        step.extend({
          evidence: z.string().exactOptional().describe('Where `takes` is unknown: the counts that speak for the step'),
        }),
      )
      .describe('The citations that join the papers, each with its reason'),
    among: z.int().describe('How many papers the story was chosen from'),
    completeness,
    scope: scopeIfAny,
  })
  .meta({ id: 'Story' });

export type Story = Answer<typeof story>;
