/** Reading lists and what became of their lines. */
import { z } from 'zod';
import { entryStatuses } from '../model/reading-list.ts';
import type { Answer } from './answer.ts';
import { entryKind, entryLink } from './entry-parts.ts';
import { completeness, paper } from './paper.ts';

const summaryFields = {
  id: z.string(),
  title: z.string(),
  url: z.string().nullable(),
  entries: z.int(),
  scholarly: z.int().describe('Entries that name papers, books, theses, surveys or reports'),
  matched: z.int(),
  ambiguous: z.int(),
  unresolved: z.int(),
  notAPaper: z.int(),
};

export const entry = z
  .strictObject({
    key: z.string().describe('Stable when lines move'),
    line: z.int().min(1),
    order: z.int().min(1),
    section: z.array(z.string()).describe('Headings above it, outermost first'),
    parent: z.string().exactOptional().describe('Key of the entry it is nested under'),
    text: z.string(),
    prose: z.string().nullable().describe('What the curator says about it'),
    kind: entryKind,
    kindReason: z.string(),
    status: z.enum(entryStatuses),
    decidedBy: z.enum(['rule', 'person']),
    confidence: z.number().min(0).max(1).nullable(),
    paper: paper.exactOptional(),
    papers: z.array(paper).exactOptional().describe('When one item names several'),
    links: z.array(entryLink),
    evidence: z
      .strictObject({
        rule: z.string(),
        query: z.string(),
        candidates: z.array(
          z.strictObject({ id: z.string(), title: z.string(), score: z.number(), source: z.string() }),
        ),
        tries: z
          .array(
            z.strictObject({
              by: z.enum(['title', 'other-reading', 'quoted', 'main-title', 'whole-line', 'citation']),
              query: z.string(),
              source: z.string().optional().describe('Who was asked, when it was a source behind the network'),
            }),
          )
          .optional()
          .describe('All that was looked up, in order, when the first look-up did not decide'),
      })
      .exactOptional()
      .describe('Why it has its status; absent without the library'),
  })
  .meta({ id: 'Entry' });

export type Entry = Answer<typeof entry>;

export const listPage = z
  .strictObject({ items: z.array(z.strictObject(summaryFields)), next: z.null() })
  .meta({ id: 'ListPage' });

export const list = z
  .strictObject({ ...summaryFields, items: z.array(entry), next: z.null() })
  .meta({ id: 'List', description: 'A reading list with its entries in the order of its text' });

export type ListAnswer = Omit<Answer<typeof list>, 'next'>;

/** The ids of the papers that entries name, in their order. */
export function idsIn({ items }: Pick<ListAnswer, 'items'>): string[] {
  return items.flatMap(({ paper, papers = paper ? [paper] : [] }) => papers.map(({ id }) => id));
}

const side = z.strictObject({
  title: z.string(),
  papers: z.int(),
  open: z.int().describe('Lines that may name papers and were not found'),
});

export const comparedLists = z
  .strictObject({
    first: side,
    second: side,
    shared: z.array(paper).describe('What both name'),
    onlyFirst: z.array(paper),
    onlySecond: z.array(paper),
    neither: z
      .array(z.strictObject({ paper, citedByFirst: z.int(), citedBySecond: z.int() }))
      .describe('What papers of both cite and neither names, with how many of each do'),
    neitherTotal: z.int(),
    completeness,
  })
  .meta({ id: 'ComparedLists' });

export type ComparedLists = Answer<typeof comparedLists>;
