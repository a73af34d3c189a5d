/** The answers of ancestors and descendants, and their family tree. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { citation, completeness, paper, scope } from './paper.ts';

const query = z.strictObject({
  ids: z.array(z.string()),
  direction: z.enum(['ancestors', 'descendants']),
  depth: z.union([z.int(), z.literal('all')]).describe('Steps from the nearest root'),
  from: z.int().exactOptional().describe('First year shown; the walk goes on beyond it'),
  to: z.int().exactOptional().describe('Last year shown'),
  about: z.string().exactOptional().describe('Only papers about these words are shown'),
  limit: z.int(),
});

const systems = z
  .array(z.strictObject({ id: z.string(), name: z.string(), year: z.int().nullable(), what: z.string() }))
  .exactOptional()
  .describe('With `about`: the systems built on the roots that fit the words');

const truncated = z
  .strictObject({ shown: z.int(), total: z.int(), rule: z.string().describe('What the limit kept') })
  .nullable();

export const lineage = z
  .strictObject({
    query,
    roots: z.array(paper),
    papers: z
      .array(
        z.strictObject({
          paper,
          depth: z.int().min(1).describe('Steps from the nearest root'),
          via: z.string().describe('Id of a neighbour one step nearer to a root, on a shortest chain'),
          parent: z
            .string()
            .exactOptional()
            .describe('Where it hangs in the stemma; absent in answers of over 500 papers'),
        }),
      )
      .describe('By depth, then year (none last), then id; never a root'),
    systems,
    citations: z.array(citation).describe('All between roots and papers shown'),
    truncated,
    completeness,
    reachedByDepth: z.array(z.int()).describe('Papers reached at depth 1, 2, …, before `from`, `to` and `limit`'),
    withoutYear: z.int().describe('Papers left out by `from` or `to` because no year is known of them'),
    scope,
  })
  .meta({ id: 'Lineage' });

export type Lineage = Answer<typeof lineage>;
export type LineageQuery = Lineage['query'];

const listed = z.boolean().describe('Whether a reading list names it');
const hidden = z.int().describe('Papers below it that the limit cut off');

const theme = z.strictObject({
  name: z.string(),
  papers: z.array(z.string()).describe('Ids of its papers in this answer, the best first'),
  first: z.string().describe('Id of the paper to start with'),
  size: z.int().describe('Its papers before the limit'),
  years: z.strictObject({ from: z.int(), to: z.int() }).nullable(),
});

export const stemma = z
  .strictObject({
    query,
    roots: z.array(z.strictObject({ paper, hidden, listed })),
    papers: z
      .array(
        z.strictObject({
          paper,
          depth: z.int().min(1),
          parent: z
            .string()
            .nullable()
            .describe('Id of the root or paper it hangs from; null when all between were left out'),
          nearness: z.number().nullable().describe('Co-citation and coupling with its parent, from about -1 to 2'),
          relevance: z.number().describe('Up to 1; low if it descends only through papers that merely use a root'),
          why: z
            .string()
            .nullable()
            .describe('What the newer of the two takes from the older, or else what speaks for it'),
          hidden,
          listed,
        }),
      )
      .describe('By depth, then year (none last), then id'),
    systems,
    themes: z
      .array(theme)
      .describe('Its lines of work, the weightiest first; none in a small tree. A paper is in one at most'),
    citations: z.array(citation).describe('All between roots and papers shown: those that are no branch too'),
    truncated,
    inPassing: z
      .int()
      .describe(
        'Papers reached and left out: they come from elsewhere and only cite these, or are cited by them, in passing',
      ),
    completeness,
    scope,
  })
  .meta({
    id: 'Stemma',
    description: 'Each paper hangs from the paper of the answer that it most likely comes from',
  });

export type StemmaAnswer = Answer<typeof stemma>;
export type Theme = StemmaAnswer['themes'][number];

export const field = z
  .strictObject({
    query: z.strictObject({
      limit: z.int(),
      ids: z.array(z.string()).exactOptional().describe('These papers instead of the whole collection'),
    }),
    papers: z.array(z.strictObject({ paper, listed })).describe('By year (none last), then id'),
    citations: z
      .array(
        z.strictObject({
          citing: z.string(),
          cited: z.string(),
          essential: z.boolean().describe('No chain of other citations leads from one to the other'),
          strength: z
            .number()
            .describe('How likely the citing paper comes from the cited one: compares references of one paper'),
        }),
      )
      .describe('All among the papers shown'),
    truncated,
    completeness,
  })
  .meta({ id: 'Field', description: 'The whole collection on one picture' });

export type FieldAnswer = Answer<typeof field>;
export type FieldQuery = FieldAnswer['query'];
