/** What to read before a paper, and beside it. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { citation, completeness, namedPapers, paper, scopeIfAny } from './paper.ts';
import { subject } from './study.ts';

const examples = z.array(z.string()).describe('Three at most, most cited first');

const relevance = z
  .number()
  .describe('From 0 to 1: mean similarity to the references of the paper, or to the papers of the topic');

export const prerequisites = z
  .strictObject({
    query: z.strictObject({
      of: subject,
      ids: z.array(z.string()).describe('Of the roots'),
      limit: z.int(),
      relatedLimit: z.int(),
    }),
    basis: z.enum(['references', 'topic']).describe('What `relevance` is measured to'),
    roots: z.array(paper).describe('The paper asked about, or the most typical ones of a topic'),
    prerequisites: z
      .array(
        z.strictObject({
          paper,
          says: z.string().describe('What it added, and what the paper asked about takes from it'),
          insteadOf: z.string().exactOptional().describe('The harder paper on the same thing that it stands for'),
          relevance,
          final: z.number().describe('The score of its rank; compares papers of one answer'),
          support: z
            .strictObject({ citing: z.int(), among: z.int() })
            .describe('How many of the others here cite it, among how many'),
          why: z.strictObject({
            path: z
              .array(z.string())
              .describe('A shortest chain of references from the paper asked about; empty when there is none'),
            routes: z.int().describe('Chains that share no paper in between; 5 means five or more'),
            inReferenceList: z.boolean(),
            citedByReferences: z
              .strictObject({ count: z.int(), of: z.int(), examples })
              .describe('How many references of the paper asked about cite it'),
            coCitation: z.strictObject({ count: z.int(), examples }).describe('How many papers cite both'),
            yearsBetween: z.int().nullable(),
          }),
        }),
      )
      .describe('Best first'),
    related: z
      .array(z.strictObject({ paper, relevance }))
      .describe('Similar and older, but no ancestors; by relevance'),
    papers: namedPapers,
    completeness,
    scope: scopeIfAny,
  })
  .meta({ id: 'Prerequisites' });

export type PrerequisitesAnswer = Answer<typeof prerequisites>;
export type PrerequisitesQuery = Omit<PrerequisitesAnswer['query'], 'ids'>;
/** Why a paper is a prerequisite. */
export type Reasons = PrerequisitesAnswer['prerequisites'][number]['why'];

export const similar = z
  .strictObject({
    of: subject,
    root: paper.describe('The paper asked about, or the most typical one of several'),
    papers: z
      .array(
        z.strictObject({
          paper,
          score: z
            .number()
            .describe(
              'In [0, 1]: the mean of the cosines of co-citation and coupling; of several papers, a share of the best',
            ),
          coCitations: z.int().describe('Papers that cite both it and what was asked about'),
          sharedReferences: z.int().describe('Papers that both cite'),
        }),
      )
      .describe('Best first'),
    citations: z.array(citation),
    completeness,
    scope: scopeIfAny,
  })
  .meta({ id: 'SimilarPapers' });

export type SimilarAnswer = Answer<typeof similar>;
