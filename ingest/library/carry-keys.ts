/** Carries citation keys through a merge: a key follows its work, whatever becomes of the work's id. */
import { groupBy } from '../../graph/model/group-by.ts';
import { identifierKeys } from '../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { isUsableKey } from '../../graph/names/citation-keys.ts';
import type { Form, FormReader } from '../works/forms.ts';
import type { EvidenceChange } from '../works/merge-changes.ts';
import type { MergedForms } from '../works/merge-forms.ts';
import { toPair } from '../works/pairs.ts';
import type { Work } from '../works/work.ts';
import type { KeyRows } from './key-rows.ts';

/** Papers of the library after the merge, imported ones too, by id or alias. */
type FindPapers = (ids: readonly string[]) => ReadonlyMap<string, StoredPaper>;

/**
 * @param former the forms of each work before the merge, by its id
 * @param reread the present key of each form whose references are read otherwise now, by its former key
 * @returns the ids of papers whose key may have changed
 */
export function carryKeys(
  keys: KeyRows,
  former: ReadonlyMap<string, readonly Form[]>,
  { works, aliases }: MergedForms,
  reread: ReadonlyMap<string, string>,
  find: FindPapers,
): string[] {
  const owners = aliases.map(({ alias, paper }) => [alias, paper] as const);
  const moved = keys.move(new Map([...owners, ...successors(former, works, reread, find)]));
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
function successors(
  former: ReadonlyMap<string, readonly Form[]>,
  works: readonly Work[],
  reread: ReadonlyMap<string, string>,
  find: FindPapers,
) {
  const workOf = new Map(works.flatMap(({ paper, forms }) => forms.map(({ key }) => [key, paper.id])));
  for (const [key, now] of reread) if (!workOf.has(key) && workOf.has(now)) workOf.set(key, workOf.get(now)!);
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
    works
      .filter(({ paper }) => !former.has(paper.id))
      .flatMap((work) => clues(work.preferred).map((clue) => ({ clue, work }))),
    ({ clue }) => clue,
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

/** An entry whose title, names or year were corrected leaves as one record and comes back as another. */
function corrected(form: Form, added: ReadonlyMap<string, readonly { work: Work }[]>): StoredPaper | undefined {
  const alike = clues(form).flatMap((clue) => added.get(clue) ?? []);
  return alike.find(({ work }) => toPair(form, work.preferred) !== null)?.work.paper;
}

function clues({ comparable: { authors, compact } }: Form): string[] {
  return compact === '' ? [] : [compact, ...authors.surnames.slice(0, 1)];
}

/** Forms by the key that they had, for printed lines that stay and whose fields change. */
export function rereadForms({ added, removed }: EvidenceChange, reader: FormReader): Map<string, string> {
  const before = new Map(removed.references.map((reference) => [reference.raw, reference]));
  const again = before.size === 0 ? [] : added.references.filter(({ raw }) => before.has(raw));
  return new Map(again.map((now) => [reader.ofReference(before.get(now.raw)!).key, reader.ofReference(now).key]));
}
