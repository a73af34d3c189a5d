/** Chains of citations: between two papers, and through a collection. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { citation, completeness, namedPapers, paper, scope } from './paper.ts';

const chain = z.array(z.string()).describe('Ids of papers');

/** One citation, in words. */
export const step = z.strictObject({
  citing: z.string(),
  cited: z.string(),
  says: z.string().describe('What the newer paper does with the older one: "Spanner answers Megastore"'),
  takes: z.string().nullable().describe('What it takes from it, in a few words; null: unknown'),
});

export type Step = Answer<typeof step>;

export const paths = z
  .strictObject({
    from: paper,
    to: paper,
    direction: z
      .enum(['older', 'newer'])
      .nullable()
      .describe('Whether chains run from `from` toward older or newer papers; null: no chain joins the two'),
    distance: z.int().nullable().describe('Citations on a shortest chain'),
    shortestCount: z.number().describe('How many shortest chains there are; rounded beyond 2^53'),
    paths: z.array(chain).describe('Those that tell most first, each from `from` to `to`'),
    through: chain.describe('Papers between the two that all of these chains have'),
    isDirect: z.boolean().describe('Whether the newer of the two cites the older one itself'),
    steps: z.array(step).describe('The citations of these chains'),
    longest: chain.describe('A longest chain; empty when there is none'),
    connectors: z
      .array(z.strictObject({ paper, score: z.number(), share: z.number(), path: chain }))
      .describe('What joins the two on the shortest ways regardless of direction, or one step longer'),
    papers: namedPapers,
    citations: z.array(citation),
    completeness,
    scope,
  })
  .meta({ id: 'Paths' });

export type PathsAnswer = Answer<typeof paths>;
export interface PathsQuery {
  readonly from: string;
  readonly to: string;
  /** Chains, and connectors, at most. */
  readonly limit: number;
}

const weighedCitation = z.strictObject({
  citing: z.string(),
  cited: z.string(),
  share: z.number().describe('Part of all search paths that run through it, in [0, 1]'),
});
const route = z.array(z.string()).describe('Ids, oldest first, each cited by the next');

export const mainPath = z
  .strictObject({
    query: z.strictObject({
      ids: z.array(z.string()).describe('The collection; none: all papers'),
      between: z
        .tuple([z.string(), z.string()])
        .exactOptional()
        .describe('Two papers: the collection is everything on chains between them'),
      stubs: z.boolean().describe('Whether papers without a record of their own take part'),
      weights: z.enum(['spc', 'splc', 'spnp']),
      routes: z.int().describe('At most'),
    }),
    collection: z
      .strictObject({ papers: z.int(), citations: z.int(), log10Paths: z.number() })
      .describe('What took part, and the decimal logarithm of its number of search paths (0 for none)'),
    main: route,
    routes: z
      .array(z.strictObject({ key: weighedCitation, papers: route }))
      .describe('Grown from the heaviest citations, heaviest first, each once'),
    weights: z.array(weighedCitation).describe('All citations of main path and routes'),
    critical: z
      .strictObject({ length: z.int(), papers: z.array(z.string()) })
      .describe('Papers on some longest chain, oldest first, and how many citations it has'),
    papers: namedPapers,
    citations: z.array(citation),
    completeness,
    scope,
  })
  .meta({ id: 'MainPath' });

export type MainPathAnswer = Answer<typeof mainPath>;
export type MainPathQuery = MainPathAnswer['query'];
export type WeighedCitation = Answer<typeof weighedCitation>;
