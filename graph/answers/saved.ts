/** What a reader keeps: collections, notes, and choices for a plan. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { paper } from './paper.ts';

const collectionFields = {
  id: z.string().describe('Its id as a list: "saved:" and the slug of its name'),
  name: z.string(),
  papers: z.array(z.string()).describe('Ids, in the order in which they were saved'),
};

const collectionSummary = z.strictObject(collectionFields);
export const collectionPage = z
  .strictObject({ items: z.array(collectionSummary), next: z.null() })
  .meta({ id: 'CollectionPage' });
export const collection = z.strictObject({ ...collectionFields, items: z.array(paper) }).meta({ id: 'Collection' });

export const note = z.strictObject({ id: z.string().describe('Of the paper'), text: z.string() }).meta({ id: 'Note' });
export const notePage = z.strictObject({ items: z.array(note), next: z.null() }).meta({ id: 'NotePage' });

export const planChoices = z
  .strictObject({ of: z.string(), skip: z.array(paper), include: z.array(paper) })
  .meta({ id: 'PlanChoices' });

export type CollectionSummary = Answer<typeof collectionSummary>;
export type Collection = Answer<typeof collection>;
export type PlanChoices = Answer<typeof planChoices>;
