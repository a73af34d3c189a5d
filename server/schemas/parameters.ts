/** The parameters of routes that are no question of the catalog. DOIs contain commas, so several ids are `?id=a&id=b`. */
import { z } from 'zod';
import { notIn, paperId, paperIds, paperLimit, questionText, wholeNumber } from '../../graph/answers/parameters.ts';
import { exportFormats } from '../../graph/export/export-formats.ts';
import { bounds, fieldDefaults } from '../../graph/index.ts';

const anyUsualSpelling = 'Ours, an alias, a DOI or an arXiv id in any usual spelling';

export const paperParams = z.strictObject({ id: paperId.describe(`${anyUsualSpelling}; percent-encoded`) });
export const listParams = z.strictObject({ list: z.string().min(1).max(500).describe("The list's id") });

const listName = z.string().max(500).trim().min(1).describe("A list's id or title");
export const compareListsQuery = z.strictObject({ of: listName, and: listName });

export const searchQuery = z.strictObject({
  q: z.string().max(1000).default('').describe('Words of a title, name, author, venue or year; or an identifier'),
  limit: wholeNumber(1, 100).default(20).describe('Papers at most'),
});

export const pageQuery = z.strictObject({
  limit: wholeNumber(1, bounds.page).default(100).describe('Papers a page'),
  cursor: z.string().max(4000).exactOptional().describe('`next` of the page before'),
  order: z
    .enum(['id', 'strength'])
    .default('id')
    .describe('`strength`: where one paper leans on the other most, first; there is one page only then'),
});

export const fieldQuery = z.strictObject({
  limit: paperLimit.default(fieldDefaults.limit).describe('Papers shown at most'),
});

const atLeastOne = { error: 'at least one id is needed' };
const idList = z
  .array(paperId, atLeastOne)
  .min(1, atLeastOne)
  .max(bounds.ids, { error: `must be at most ${bounds.ids} ids` });

const format = z.enum(exportFormats).default('bibtex');

export const graphQuery = z.strictObject({ id: idList.describe(`${anyUsualSpelling}; repeat it for several`) });
export const graphBody = z.strictObject({ ids: idList.describe(anyUsualSpelling) }).meta({ id: 'Ids' });

const paperNames = 'A short name, a title, or an identifier in any usual spelling';

export const exportQuery = z
  .strictObject({
    id: paperIds.default([]).describe(`${paperNames}; repeat it for several`),
    ask: questionText.optional().describe('A question in words: the papers of its answer'),
    list: z.string().min(1).max(500).optional().describe('The id of a reading list'),
    notIn,
    format,
  })
  .refine(({ id, ask, list }) => Number(id.length > 0) + Number(ask !== undefined) + Number(list !== undefined) === 1, {
    error: 'at least one id is needed, or else either `ask` or `list`',
    path: ['id'],
  });
export const exportBody = z
  .strictObject({ ids: idList.describe(paperNames), notIn, format })
  .meta({ id: 'ExportRequest' });
