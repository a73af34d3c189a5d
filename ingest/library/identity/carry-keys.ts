/** Carries citation keys through a merge: a key follows its work, whatever becomes of the work's id. */
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { baseKey, isUsableKey } from '../../../graph/names/citation-keys.ts';
import type { MergedForms } from '../../works/merge/merge-forms.ts';
import type { Work } from '../../works/paper/work.ts';
import type { KeyRows } from './key-rows.ts';
import { type FindPapers, weight } from './successors.ts';

/** A paper without a key. Of those that want the same `base`, the one with most `weight` gets it without a letter. */
export interface WantedKey {
  readonly id: string;
  readonly base: string;
  readonly weight: number;
}

/**
 * @param successors the present id of each former work that has another one now
 * @param alsoWanted of new works that were not merged
 * @returns the ids of papers whose key may have changed
 */
export function carryKeys(
  keys: KeyRows,
  { works, aliases }: MergedForms,
  successors: ReadonlyMap<string, string>,
  find: FindPapers,
  alsoWanted: readonly WantedKey[],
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
  const wanted = fresh.flatMap((work) => wantedKey(work) ?? []).concat(alsoWanted);
  wanted.sort((a, b) => b.weight - a.weight || (a.id < b.id ? -1 : 1));
  const assigned = keys.assign(
    [...wanted, ...displaced.map(withBase)],
    [...returned, ...displaced.map(({ id }) => id)],
  );
  return [...moved, ...claimed, ...returned, ...assigned];
}

/** Gives keys to imported papers. One that is only named by a citation waits for its description. */
export function keyImported(keys: KeyRows, papers: Iterable<StoredPaper>): string[] {
  const wanted = [...papers].filter(({ status, authors }) => status === 'full' || authors.length > 0);
  return keys.assign(wanted.map(withBase));
}

function withBase(paper: StoredPaper): Pick<WantedKey, 'id' | 'base'> {
  return { id: paper.id, base: baseKey(paper) };
}

function ownKeys({ forms }: Work): string[] {
  return forms.map(({ record }) => record?.citationKey ?? '').filter((key) => key !== '' && isUsableKey(key));
}

/** A work without title and author, such as a bare DOI, gets no key yet: it would keep a meaningless one for good. */
export function wantedKey({ paper, preferred, forms }: Work): WantedKey | undefined {
  const { id, authors, year } = paper;
  if (preferred.wholeString !== null && authors.length === 0) return undefined;
  const title = preferred.wholeString === null ? paper.title : '';
  return { id, base: baseKey({ authors, year, title }), weight: weight(forms) };
}
