/** Carries citation keys through a merge: a key follows its work, whatever becomes of the work's id. */

import { distinctBy } from '../../../graph/model/arrays.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { isUsableKey } from '../../../graph/names/citation-keys.ts';
import type { MergedForms } from '../../works/merge/merge-forms.ts';
import type { Work } from '../../works/paper/work.ts';
import type { KeyedPaper, KeyRows } from './key-rows.ts';
import { type FindPapers, weight } from './successors.ts';

/**
 * @param successors the present id of each former work that has another one now
 * @returns the ids of papers whose key may have changed
 */
export function carryKeys(
  keys: KeyRows,
  { works, aliases }: MergedForms,
  successors: ReadonlyMap<string, string>,
  find: FindPapers,
): string[] {
  const owners = aliases.map(({ alias, paper }) => [alias, paper] as const);
  const moved = keys.move(new Map([...owners, ...successors]));
  const known = keys.haveOwn(works.map(({ paper }) => paper.id));
  const own = works.map((work) => [work.paper.id, ownKeys(work)] as const);
  const claimed = keys.setOwn(new Map(own.filter(([id, all]) => all.length > 0 || known.get(id) === true)));
  for (const id of claimed) known.delete(id);
  for (const id of keys.of(claimed).keys()) known.set(id, true);
  const fresh = works.filter(({ paper }) => !known.has(paper.id)).sort((a, b) => weight(b.forms) - weight(a.forms));
  const returned = keys.giveBack(fresh);
  const merged = new Set(claimed.length === 0 ? [] : works.map(({ paper }) => paper.id));
  const displaced = [...find(claimed.filter((id) => !merged.has(id))).values()];
  const assigned = keys.assign(
    [...fresh.flatMap(described), ...displaced],
    [...returned, ...displaced.map(({ id }) => id)],
  );
  return [...moved, ...claimed, ...returned, ...assigned];
}

/** Gives keys to imported papers. One that is only named by a citation waits for its description. */
export function keyImported(keys: KeyRows, papers: Iterable<StoredPaper>): string[] {
  const wanted = [...papers].filter(({ status, authors }) => status === 'full' || authors.length > 0);
  return keys.assign(distinctBy(wanted, ({ id }) => id));
}

function ownKeys({ forms }: Work): string[] {
  return forms.map(({ record }) => record?.citationKey ?? '').filter((key) => key !== '' && isUsableKey(key));
}

/** A work without title and author, such as a bare DOI, gets no key yet: it would keep a meaningless one for good. */
function described({ paper, preferred }: Work): KeyedPaper[] {
  if (preferred.wholeString === null) return [paper];
  return paper.authors.length === 0 ? [] : [{ id: paper.id, authors: paper.authors, year: paper.year, title: '' }];
}
