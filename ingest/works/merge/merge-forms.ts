/**
 * Forms in, works out: the groups of `clusters.ts` with their ids and what else leads to them. A pure function of the set of
 * forms. Forms that share no key and no accepted pair, directly or through others, never influence each other, so any set
 * that holds all that its forms are connected with gives the same works as everything at once.
 */
import type { Alias } from '../../../graph/model/paper.ts';
import { compareDescriptions } from '../compare/compare.ts';
import type { Form } from '../forms/forms.ts';
import { titleId } from '../forms/paper-id.ts';
import { areDecidedDifferent } from '../pairs/objections.ts';
import { findPairs, type Pair } from '../pairs/pairs.ts';
import { areParts, areSeparatePieces } from '../pairs/separate-pieces.ts';
import { toWork, type Work } from '../paper/work.ts';
import { type FindImported, withoutBorrowed } from './borrowed-identifiers.ts';
import { type Ambiguity, type Clusters, clusterForms, type Decided, type JoinRule } from './clusters.ts';

export interface MergedForms {
  /** By id. */
  readonly works: readonly Work[];
  /** By alias. */
  readonly aliases: readonly Alias[];
  readonly ambiguities: readonly Ambiguity[];
  /** How each form belongs to its work. */
  readonly meanings: ReadonlyMap<Form, Meaning>;
}

export interface Meaning {
  readonly work: Work;
  readonly rule: keyof typeof confidenceOf;
  /** In [0, 1]. */
  readonly confidence: number;
}

const undecided: Decided = { same: [], different: [] };

/**
 * @param forms in form order, with all that they are connected with
 * @param alone those known to be connected with none: each is a work as it is
 */
export function mergeForms(
  forms: readonly Form[],
  decided: Decided = undecided,
  pairs: readonly Pair[] = findPairs(forms),
  alone: ReadonlySet<Form> = new Set(),
  findImported?: FindImported,
): MergedForms {
  const corrected = withoutBorrowed(forms, findImported);
  const believed = (form: Form) => corrected.get(form) ?? form;
  const clusters = clusterForms(
    forms.filter((form) => !alone.has(form)).map(believed),
    corrected.size === 0 ? pairs : pairs.map((pair) => ({ ...pair, a: believed(pair.a), b: believed(pair.b) })),
    decided,
  );
  const single = Array.from(alone, (form) => toWork([believed(form)], () => true));
  const works = toWorks(clusters.works, decided).concat(single);
  works.sort((a, b) => (a.paper.id < b.paper.id ? -1 : 1));
  const meanings = new Map<Form, Meaning>();
  for (const work of works) {
    for (const form of work.forms) {
      const rule = ruleOfForm(form, work, clusters);
      meanings.set(form, { work, rule, confidence: confidenceOf[rule] });
    }
  }
  for (const [form, kept] of corrected)
    meanings.set(form, { ...meanings.get(kept)!, ...(form.record && { rule: 'borrowed' }) });
  return { works, aliases: toAliases(works), ambiguities: clusters.ambiguities, meanings };
}

function toWorks(groups: readonly (readonly Form[])[], decided: Decided): Work[] {
  const owners = new Map<string, readonly Form[]>();
  // Records own their identifiers; what is only printed belongs to the first work that prints it, a book last.
  const claimOf = ({ record, place }: Form) => (record !== undefined ? 0 : place?.kind === 'book' ? 2 : 1);
  for (const claim of [0, 1, 2]) {
    for (const group of groups) {
      for (const form of group) {
        if (claimOf(form) !== claim) continue;
        for (const key of form.idKeys) if (!owners.has(key)) owners.set(key, group);
      }
    }
  }
  const works = groups.map((group) => toWork(group, (key) => owners.get(key) === group));
  return uniteEqualIds(works, (key, group) => owners.get(key) === group, decided);
}

/**
 * An id names one work. Groups that would get the same are the same, whatever the rules thought; only what a person held
 * apart, or is another chapter or issue, gets an id of its own, from the key of its first form.
 */
function uniteEqualIds(
  works: readonly Work[],
  isOwned: (key: string, group: readonly Form[]) => boolean,
  decided: Decided,
): Work[] {
  const byId = new Map<string, Work[]>();
  for (const work of works) {
    const same = byId.get(work.paper.id) ?? [];
    const joined = same.findIndex((other) => !areHeldApart(other, work, decided));
    if (joined < 0) same.push(same.length === 0 ? work : withIdOfItsOwn(work));
    else
      same[joined] = toWork(
        [...same[joined]!.forms, ...work.forms],
        (key) => isOwned(key, same[joined]!.forms) || isOwned(key, work.forms),
      );
    byId.set(work.paper.id, same);
  }
  return [...byId.values()].flat();
}

function areHeldApart(a: Work, b: Work, decided: Decided): boolean {
  return a.forms.some((one) =>
    b.forms.some(
      (other) => areDecidedDifferent(one, other, decided) || areSeparatePieces(one, other) || areParts(one, other),
    ),
  );
}

function withIdOfItsOwn(work: Work): Work {
  const id = titleId(work.forms[0]!.key, undefined, null);
  return { ...work, paper: { ...work.paper, id }, aliases: work.aliases.filter((alias) => alias !== id) };
}

function toAliases(works: readonly Work[]): Alias[] {
  const ids = new Set(works.map(({ paper }) => paper.id));
  const owner = new Map<string, string>();
  // A record's own identifiers lead to its work even when another work's strings print them.
  for (const { paper, forms } of works) {
    for (const { record, idKeys } of forms)
      if (record !== undefined) for (const key of idKeys) owner.set(key, paper.id);
  }
  for (const { paper, aliases } of works)
    for (const alias of aliases) if (!owner.has(alias)) owner.set(alias, paper.id);
  return [...owner]
    .filter(([alias]) => !ids.has(alias))
    .map(([alias, paper]) => ({ alias, paper }))
    .sort((a, b) => (a.alias < b.alias ? -1 : 1));
}

/** How often a rule was right in a model-labelled sample of its merges; shown as the confidence of a reference. */
export const confidenceOf: Readonly<Record<JoinRule | 'printed' | 'borrowed', number>> = {
  identifier: 1,
  stated: 1,
  location: 0.98,
  retitled: 0.95,
  partial: 0.9,
  edition: 0.9,
  'same-as': 1,
  'title-id': 1,
  printed: 1,
  borrowed: 1,
  a: 0.99,
  a2: 0.98,
  a3: 0.97,
  k: 0.98,
  v: 0.9,
  w: 0.95,
  b: 0.95,
  b1: 0.9,
  b2: 0.92,
  c: 0.93,
  d: 0.9,
  e: 0.93,
  'title-in-string': 0.95,
  'acm-twin': 1,
  preprint: 0.97,
  versions: 0.97,
  numerals: 0,
  opposites: 0,
  authors: 0,
  years: 0,
  titles: 0,
  'inserted-words': 0,
  'too-little-known': 0,
};

/** The rule by which a printed form belongs to its work; `printed` when it is what the work itself is known by. */
function ruleOfForm(form: Form, work: Work, { ruleOf }: Clusters): keyof typeof confidenceOf {
  if (form === work.preferred) return 'printed';
  if (form.idKeys.some((key) => work.preferred.idKeys.includes(key))) return 'identifier';
  if (form.titleId === work.preferred.titleId) return 'title-id';
  const direct = compareDescriptions(form.comparable, work.preferred.comparable);
  return direct.decision === 'same' ? direct.rule : (ruleOf.get(form) ?? 'printed');
}
