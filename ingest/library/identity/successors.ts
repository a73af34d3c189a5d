/** What became of the works and ids that a merge replaced. Citation keys and former ids follow these successors. */
import { groupBy } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { Form } from '../../works/forms/forms.ts';
import { toPair } from '../../works/pairs/pairs.ts';
import type { Work } from '../../works/paper/work.ts';
import type { ReplacedWorks } from '../papers/work-rows.ts';

/** Papers of the library after the merge, imported ones too, by id or alias. */
export type FindPapers = (ids: readonly string[]) => ReadonlyMap<string, StoredPaper>;

export interface Merge {
  /** The forms of each work before the merge, by its id. */
  readonly former: ReadonlyMap<string, readonly Form[]>;
  readonly works: readonly Work[];
  readonly replaced: ReplacedWorks;
  /** The form that the references of a vanished form are read as now. */
  readonly reread: (form: Form) => Form | undefined;
  readonly find: FindPapers;
}

export interface Successors {
  /** The present id of each former work that has another one now. */
  readonly works: ReadonlyMap<string, string>;
  /** A present id or alias for each one that is gone while its work still exists. */
  readonly ids: ReadonlyMap<string, string>;
}

/** A present form and the id of its work. */
interface Heir {
  readonly form: Form;
  readonly paper: string;
}

export function findSuccessors(merge: Merge): Successors {
  const heirs = heirsOfForms(merge);
  const works = successorsOfWorks(merge, heirs);
  const { rows, aliases, before, aliasesBefore } = merge.replaced;
  const ids = new Map<string, string>();
  for (const name of [...before, ...aliasesBefore.keys()]) {
    if (rows.has(name) || aliases.has(name)) continue;
    const work = aliasesBefore.get(name) ?? name;
    const named = merge.former.get(work)?.filter((form) => namesOf(form).includes(name)) ?? [];
    const [heir] = named.flatMap(({ key }) => heirs.get(key) ?? []);
    const now = heir === undefined ? (works.get(work) ?? (rows.has(work) ? work : undefined)) : nameOf(heir, aliases);
    if (now !== undefined) ids.set(name, now);
  }
  return { works, ids };
}

/** The form's own title id if that leads to its work: it stays with the form when the work is split or joined later. */
function nameOf({ form, paper }: Heir, aliases: ReadonlyMap<string, string>): string {
  return aliases.get(form.titleId) === paper ? form.titleId : paper;
}

/** By the key of each former form. */
function heirsOfForms({ former, works, reread, find }: Merge): Map<string, Heir> {
  if (former.size === 0) return new Map();
  const present = new Map(
    works.flatMap(({ paper, forms }) => forms.map((form) => [form.key, { form, paper: paper.id }])),
  );
  const heirs = new Map<string, Heir>();
  for (const form of [...former.values()].flat()) {
    const now = present.get(form.key)?.form ?? reread(form);
    if (now === undefined) continue;
    // An earlier part of a large change may have stored the new reading.
    const paper = present.get(now.key)?.paper ?? find([now.titleId]).get(now.titleId)?.id;
    if (paper !== undefined) heirs.set(form.key, { form: now, paper });
  }
  return heirs;
}

function successorsOfWorks({ former, works, find }: Merge, heirs: ReadonlyMap<string, Heir>): Map<string, string> {
  const found = new Map<string, string>();
  const vanished: (readonly [string, readonly Form[]])[] = [];
  for (const [id, forms] of former) {
    const left = forms.filter(({ key }) => heirs.has(key)).sort((a, b) => weight([b]) - weight([a]));
    const records = left.filter(({ record }) => record !== undefined);
    const ids = (records.length > 0 ? records : left).map(({ key }) => heirs.get(key)!.paper);
    if (ids.length === 0) vanished.push([id, forms]);
    else if (!ids.includes(id)) found.set(id, ids[0]!);
  }
  if (vanished.length === 0) return found;
  const idsOf = ([id, forms]: (typeof vanished)[number]) => [
    id,
    ...forms.flatMap(({ identifiers }) => identifierKeys(identifiers)),
  ];
  const named = find(vanished.flatMap(idsOf));
  const added = groupBy(
    works
      .filter(({ paper }) => !former.has(paper.id))
      .flatMap((work) => clues(work.preferred).map((clue) => ({ clue, work }))),
    ({ clue }) => clue,
  );
  for (const [id, forms] of vanished) {
    const [paper = corrected(forms[0]!, added)] = idsOf([id, forms]).flatMap((name) => named.get(name) ?? []);
    if (paper !== undefined && paper.id !== id) found.set(id, paper.id);
  }
  return found;
}

/** A record outweighs any number of references. */
export function weight(forms: readonly Form[]): number {
  return forms.reduce((sum, { record, strings }) => sum + (record === undefined ? strings : 1e9), 0);
}

function namesOf({ titleId, identifiers }: Form): string[] {
  return [titleId, ...identifierKeys(identifiers)];
}

/** An entry whose title, names or year were corrected leaves as one record and comes back as another. */
function corrected(form: Form, added: ReadonlyMap<string, readonly { work: Work }[]>): StoredPaper | undefined {
  const alike = clues(form).flatMap((clue) => added.get(clue) ?? []);
  return alike.find(({ work }) => toPair(form, work.preferred) !== null)?.work.paper;
}

function clues({ comparable: { authors, compact } }: Form): string[] {
  return compact === '' ? [] : [compact, ...authors.surnames.slice(0, 1)];
}
