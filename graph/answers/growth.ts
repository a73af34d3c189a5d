/** What may be asked of `expand`, the same over HTTP, MCP, the command line and the library. */
import { z } from 'zod';

export const maxExpandCitations = 1000;
/** Works in one request to fetch titles. */
export const maxTitles = 300;
export const defaultExpandCitations = 100;

export const expandOptions = z.strictObject({
  citations: z
    .int()
    .min(0)
    .max(maxExpandCitations)
    .optional()
    .describe('How many citing papers to add, the most cited first'),
  references: z.boolean().optional().describe('Fetch the papers that it cites'),
});

export type ExpandOptions = z.infer<typeof expandOptions>;

/** Without options both directions are fetched; with any, only what they name. */
export function expandDirections({ citations, references }: ExpandOptions): { citations: number; references: boolean } {
  return {
    citations: citations ?? (references === true ? 0 : defaultExpandCitations),
    references: references ?? (citations === undefined || citations === 0),
  };
}
