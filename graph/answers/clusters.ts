/** The subjects that the graph, or one subject, falls into. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { completeness, paper } from './paper.ts';
import { subject } from './study.ts';

export const clusters = z
  .strictObject({
    query: z.strictObject({
      of: subject.exactOptional().describe('What is divided; the whole graph without it'),
      resolution: z.number().describe('Higher gives more, smaller clusters'),
      seed: z.int(),
      runs: z.int().describe('How many seeds are tried; the best run is given'),
      smallest: z.int().describe('Smaller clusters are counted, not shown'),
      stubs: z.boolean().describe('Whether members known only from citations are named too'),
    }),
    quality: z.number().describe('Modularity of the best run'),
    seed: z.int().describe('Its seed'),
    agreement: z.number().describe('Mean adjusted Rand index of the runs: 1 all agree, 0 as chance would'),
    clusters: z
      .array(
        z.strictObject({
          number: z.int(),
          size: z.int().describe('Stubs too'),
          recorded: z.int().describe('Papers with a record of their own'),
          terms: z
            .array(z.string())
            .describe(
              'Its name: topics that its papers carry, or else words by which its titles differ from the others',
            ),
          parts: z
            .array(
              z.strictObject({ terms: z.array(z.string()), keyPapers: z.array(paper), members: z.array(z.string()) }),
            )
            .describe('The second level; empty when it is of one piece'),
          keyPapers: z.array(paper).describe('Most cited from within; those with a record of their own first'),
          members: z
            .array(z.string())
            .describe(
              'Ids of its papers, oldest first: those with a record of their own, then, with `stubs`, the others. In a graph of over 50,000 papers only the 500 most cited of each kind, the 3,000 most cited of all, and those of reading lists',
            ),
          between: z.array(z.string()).describe('Members that other seeds put elsewhere'),
        }),
      )
      .describe('Largest first'),
    notShown: z.strictObject({ clusters: z.int(), papers: z.int() }),
    completeness,
  })
  .meta({ id: 'Clusters' });

export type ClustersAnswer = Answer<typeof clusters>;
export type ClustersQuery = ClustersAnswer['query'];
export type Cluster = ClustersAnswer['clusters'][number];
