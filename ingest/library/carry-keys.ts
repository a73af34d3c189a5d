/** Carries citation keys through a merge: a key follows its work, whatever becomes of the work's id. */
import { groupBy } from '../../graph/model/group-by.ts';
import { identifierKeys } from '../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { isUsableKey } from '../../graph/names/citation-keys.ts';
import type { Form } from '../works/forms.ts';
import type { MergedForms } from '../works/merge-forms.ts';
import { toPair } from '../works/pairs.ts';
import type { Work } from '../works/work.ts';
import type { KeyRows } from './key-rows.ts';

/** Papers of the library after the merge, imported ones too, by id or alias. */
type FindPapers = (ids: readonly string[]) => ReadonlyMap<string, StoredPaper>;

/**
 * @param former the forms of each work before the merge, by its id
 * @returns the ids of papers whose key may have changed
 */
export function carryKeys(
  keys: KeyRows,
  former: ReadonlyMap<string, readonly Form[]>,
  { works, aliases }: MergedForms,
  find: FindPapers,
): string[] {
  const owners = aliases.map(({ alias, paper }) => [alias, paper] as const);
  const moved = keys.move(new Map([...owners, ...successors(former, works, find)]));
  const claimed = keys.setOwn(new Map(works.map((work) => [work.paper.id, ownKeys(work)])));
  const known = keys.of(works.map(({ paper }) => paper.id));
  const fresh = works.filter(({ paper }) => !known.has(paper.id)).sort((a, b) => weight(b.forms) - weight(a.forms));
  const returned = keys.giveBack(
    new Map(fresh.flatMap(({ paper: { id }, aliases: all }) => [id, ...all].map((name) => [name, id]))),
  );
  const merged = new Set(works.map(({ paper }) => paper.id));
  const displaced = find(claimed.filter((id) => !merged.has(id)));
  return [...moved, ...claimed, ...returned, ...keys.assign([...fresh.flatMap(described), ...displaced.values()])];
}

/** Gives keys to imported papers. One that is only named by a citation waits for its description. */
export function keyImported(keys: KeyRows, papers: Iterable<StoredPaper>): string[] {
  const wanted = [...papers].filter(({ status, authors }) => status === 'full' || authors.length > 0);
  return keys.assign([...new Map(wanted.map((paper) => [paper.id, paper])).values()]);
}

function ownKeys({ forms }: Work): string[] {
  return forms.flatMap(({ record }) => record?.citationKey ?? []).filter(isUsableKey);
}

/** A work without title and author, such as a bare DOI, gets no key yet: it would keep a meaningless one for good. */
function described({ paper, preferred }: Work): StoredPaper[] {
  if (preferred.wholeString === null) return [paper];
  return paper.authors.length === 0 ? [] : [{ ...paper, title: '' }];
}

/** A record outweighs any number of references. */
function weight(forms: readonly Form[]): number {
  return forms.reduce((sum, { record, strings }) => sum + (record === undefined ? strings : 1e9), 0);
}

/** The present id of each former work that has another one now. */
function successors(former: ReadonlyMap<string, readonly Form[]>, works: readonly Work[], find: FindPapers) {
  const workOf = new Map(works.flatMap(({ paper, forms }) => forms.map(({ key }) => [key, paper.id])));
  const found = new Map<string, string>();
  const vanished: (readonly [string, readonly Form[]])[] = [];
  for (const [id, forms] of former) {
    const left = forms.filter(({ key }) => workOf.has(key)).sort((a, b) => weight([b]) - weight([a]));
    const records = left.filter(({ record }) => record !== undefined);
    const ids = (records.length > 0 ? records : left).map(({ key }) => workOf.get(key)!);
    if (ids.length === 0) vanished.push([id, forms]);
    else if (!ids.includes(id)) found.set(id, ids[0]!);
  }
  if (vanished.length === 0) return found;
  const named = find(vanished.flatMap(namesOf));
  const added = groupBy(
    works.filter(({ paper }) => !former.has(paper.id)),
    ({ preferred }) => firstAuthor(preferred),
  );
  for (const [id, forms] of vanished) {
    const [paper = corrected(forms[0]!, added)] = namesOf([id, forms]).flatMap((name) => named.get(name) ?? []);
    if (paper !== undefined && paper.id !== id) found.set(id, paper.id);
  }
  return found;
}

function namesOf([id, forms]: readonly [string, readonly Form[]]): string[] {
  return [id, ...forms.flatMap(({ identifiers }) => identifierKeys(identifiers))];
}

/** An entry whose title or year was corrected leaves as one record and comes back as another. */
function corrected(form: Form, added: ReadonlyMap<string, readonly Work[]>): StoredPaper | undefined {
  return added.get(firstAuthor(form))?.find(({ preferred }) => toPair(form, preferred) !== null)?.paper;
}

function firstAuthor({ comparable, key }: Form): string {
  return comparable.authors.surnames[0] ?? key;
}
