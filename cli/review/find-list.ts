/** The list that a person names for a review: by its id, its file, or not at all when only one can be meant. */
import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { type ReadingList, StemmaError, summarizeList } from '../../graph/index.ts';
import type { Library } from '../../ingest/index.ts';
import { readListFile } from '../../ingest/index.ts';

/** @throws StemmaError `not-found`, `ambiguous` */
export function findList(library: Library, name: string | undefined): ReadingList {
  const lists = library.lists.all();
  const listWith = (id: string) => lists.find((list) => list.id === id)!;
  const summaries = lists.map((list) => summarizeList(list, library.lists.entries(list.id)));
  if (summaries.length === 0) {
    throw new StemmaError('not-found', 'The graph has no reading list yet.', {
      hint: 'For example: stemma ingest README.md.',
    });
  }
  if (name === undefined) {
    const open = summaries.filter(({ ambiguous, unresolved }) => ambiguous + unresolved > 0);
    if (open.length <= 1) return listWith((open[0] ?? summaries[0]!).id);
    const lines = open.map(({ id, ambiguous, unresolved }) => `  ${id}: ${ambiguous + unresolved} open`);
    throw new StemmaError('ambiguous', `Several lists have open entries:\n${lines.join('\n')}`, {
      hint: 'Name one: stemma review LIST.',
    });
  }
  if (summaries.some(({ id }) => id === name)) return listWith(name);
  for (const list of lists) {
    if (list.origin === name || list.origin === resolve(name) || list.title === name) return list;
  }
  if (existsSync(name)) {
    throw new StemmaError('not-found', `${name} is not in the graph yet.`, { hint: `Run: stemma ingest ${name}` });
  }
  throw new StemmaError('not-found', `There is no reading list "${name}".`, {
    hint: `Lists: ${summaries.map(({ id }) => id).join(', ')}.`,
  });
}

/** Whether the list's file has changed since it was ingested. */
export async function wasEdited({ origin, text }: ReadingList): Promise<boolean> {
  if (!isAbsolute(origin)) return false;
  const now = await readListFile(origin).catch(() => null);
  return now !== null && now.format !== 'pdfs' && now.text !== text.replace(/^\uFEFF/, '');
}
