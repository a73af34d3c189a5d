/**
 * Forms gathered into works: shared identifiers first, then equal title ids, then the rules of `compare.ts` from the
 * surest pair to the least sure. A pair is joined only when nothing in either group speaks against it, so that a chain of
 * small steps never ties two works together. The result is a pure function of the set of forms.
 */

import { groupBy } from '../../../graph/model/group-by.ts';
import { compareDescriptions, type Verdict } from '../compare/compare.ts';
import type { Form } from '../forms/forms.ts';
import { isSameLocation } from '../forms/locator.ts';
import { joinPlaces } from '../pairs/join-places.ts';
import { areMerelyAlike, contradict, type Decided, isIdentifierBelievable } from '../pairs/objections.ts';
import type { Pair } from '../pairs/pairs.ts';
import { isTellingAlone } from '../pairs/record-rules.ts';
import { isRetitled } from '../pairs/retitled.ts';
import { ownKeys } from '../pairs/shared-keys.ts';
import { statedPairs } from '../pairs/stated-pairs.ts';

export type JoinRule = Pair['rule'] | 'identifier' | 'stated' | 'location' | 'retitled' | 'title-id' | 'same-as';

/** A printed form that fits two different works equally well; it is kept apart from both. */
export interface Ambiguity {
  readonly form: Form;
  readonly candidates: readonly { readonly form: Form; readonly verdict: Verdict }[];
}

export interface Clusters {
  /** Each work's forms in form order: records first. Works in the order of their first form. */
  readonly works: readonly (readonly Form[])[];
  readonly ambiguities: readonly Ambiguity[];
  /** The rule that joined a form to its work, for forms that are not the first of it. */
  readonly ruleOf: ReadonlyMap<Form, JoinRule>;
}

export type { Decided };

/** Members of a group that a newcomer is compared with; groups hold few really different forms. */
const comparedMembers = 12;
/** Two candidates closer than this in rank are equally good. */
const ambiguousWithin = 0.02;

/**
 * @param forms in form order
 * @param pairs all that `findPairs` finds among them
 */
export function clusterForms(
  forms: readonly Form[],
  pairs: readonly Pair[],
  decided: Decided = { same: [], different: [] },
): Clusters {
  const groups = new Groups(forms, decided);
  groups.joinBy((form) => form.idKeys, 'identifier');
  groups.joinStated();
  groups.joinBy(({ titleId, wordsKey }) => (wordsKey === null ? [titleId] : [titleId, wordsKey]), 'title-id');
  groups.joinDecided();
  const edges = toEdges(forms, pairs);
  const byTitle = edges.filter(({ rule }) => rule !== 'title-in-string' && rule !== 'partial' && rule !== 'edition');
  groups.joinAlong(byTitle.filter(({ records }) => records === 2));
  const ambiguities = findAmbiguities(forms, byTitle, groups);
  const apart = new Set(ambiguities.map(({ form }) => form));
  groups.joinAlong(byTitle.filter((edge) => !isCut(edge, forms, apart)));
  groups.joinStrings(edges.filter(({ rule }) => rule === 'title-in-string'));
  groups.joinRetitled();
  groups.joinLocated('key');
  groups.joinLocated('cutKey');
  joinPlaces(forms, edges, groups);
  return { works: groups.works(), ambiguities, ruleOf: groups.ruleOf };
}

/** A pair by the places of its forms. */
interface Edge extends Omit<Pair, 'a' | 'b'> {
  readonly a: number;
  readonly b: number;
}

/** Surest first; pairs with a record before pairs of printed forms. */
function toEdges(forms: readonly Form[], pairs: readonly Pair[]): Edge[] {
  const placeOf = new Map(forms.map((form, at) => [form, at]));
  return pairs
    .map(({ a, b, rule, rank, records }) => ({ rule, rank, records, a: placeOf.get(a)!, b: placeOf.get(b)! }))
    .sort((x, y) => y.records - x.records || y.rank - x.rank || x.a - y.a || x.b - y.b);
}

/** Printed forms without an identifier whose two best records, of different works, are equally good. */
function findAmbiguities(forms: readonly Form[], edges: readonly Edge[], groups: Groups): Ambiguity[] {
  const withOneRecord = edges.filter(({ records }) => records === 1);
  const toRecords = groupBy(withOneRecord, ({ b }) => b);
  const ambiguities: Ambiguity[] = [];
  for (const [b, candidates] of toRecords) {
    const best = candidates[0]!;
    const rivals = candidates.filter(
      ({ a, rank }) => rank > best.rank - ambiguousWithin && !groups.areJoined(a, best.a),
    );
    const form = forms[b]!;
    if (rivals.length === 0 || groups.hasRecord(b)) continue;
    const named = [best, ...rivals].map(({ a }) => {
      const candidate = forms[a]!;
      return { form: candidate, verdict: compareDescriptions(form.comparable, candidate.comparable) };
    });
    ambiguities.push({ form, candidates: named });
  }
  return ambiguities;
}

function isCut({ a, b, records }: Edge, forms: readonly Form[], apart: ReadonlySet<Form>): boolean {
  return records === 1 && (apart.has(forms[a]!) || apart.has(forms[b]!));
}

/** Disjoint sets of forms. */
class Groups {
  readonly ruleOf = new Map<Form, JoinRule>();
  readonly #forms: readonly Form[];
  readonly #decided: Decided;
  readonly #parent: Int32Array;
  readonly #members: number[][];

  constructor(forms: readonly Form[], decided: Decided) {
    this.#forms = forms;
    this.#decided = decided;
    this.#parent = Int32Array.from(forms, (_, at) => at);
    this.#members = forms.map((_, at) => [at]);
  }

  /** Joins forms that share a key, each to the first that has it and that it does not contradict. */
  joinBy(keysOf: (form: Form) => readonly string[], rule: 'identifier' | 'title-id'): void {
    const heads = new Map<string, number[]>();
    this.#forms.forEach((form, at) => {
      for (const key of keysOf(form)) {
        const known = heads.get(key) ?? [];
        const head = known.find((one) =>
          rule === 'identifier' ? this.#isBelievable(one, at) : this.#isSameTitle(one, at),
        );
        if (head !== undefined) this.join(head, at, rule);
        else if (known.length < comparedMembers) heads.set(key, [...known, at]);
      }
    });
  }

  joinStated(): void {
    for (const [a, b] of statedPairs(this.#forms)) {
      if (!this.areDecidedApart(a, b) && this.#isBelievable(a, b)) this.join(a, b, 'stated');
    }
  }

  joinDecided(): void {
    if (this.#decided.same.length === 0) return;
    const byKey = new Map<string, number>();
    this.#forms.forEach((form, at) => {
      for (const key of ownKeys(form)) if (!byKey.has(key)) byKey.set(key, at);
    });
    for (const [one, other] of this.#decided.same) {
      const a = byKey.get(one);
      const b = byKey.get(other);
      if (a !== undefined && b !== undefined) this.join(a, b, 'same-as');
    }
  }

  /** Two works that both have records are joined by a pair of records only, never through what others print. */
  joinAlong(edges: readonly Edge[]): void {
    for (const { a, b, rule, records } of edges) {
      if (this.areJoined(a, b) || (records < 2 && this.hasRecord(a) && this.hasRecord(b))) continue;
      if (this.#mayJoin(a, b)) this.join(a, b, rule);
    }
  }

  /** A string without a title joins the work whose title stands in it, unless something else told already what it means. */
  joinStrings(edges: readonly Edge[]): void {
    const best = [...edges].sort((x, y) => y.rank - x.rank || x.a - y.a || x.b - y.b);
    for (const { a, b, rule } of best) {
      const string = this.#forms[a]!.wholeString === null ? b : a;
      const isTold = this.membersOf(string).some(({ wholeString }) => wholeString === null);
      if (!isTold && !this.#areOpposed(a, b)) this.join(a, b, rule);
    }
  }

  /** A reference without a title joins the best known work at its location, unless two are known equally well. */
  joinLocated(by: 'key' | 'cutKey'): void {
    const forms = this.#forms;
    for (const [key, located] of groupBy(forms.keys(), (at) => forms[at]!.locator?.[by])) {
      if (!key || located.length === 1) continue;
      for (const at of located.filter((one) => forms[one]!.wholeString !== null)) {
        const near = located
          .slice(0, 4 * comparedMembers)
          .filter((other) => isSameLocation(forms[at]!.locator, forms[other]!.locator));
        const roots = [...new Set(near.map((other) => this.root(other)))];
        const others = roots.filter((root) => !this.areJoined(root, at) && !this.#areOpposed(root, at));
        const known = (member: number) => howWellKnown(this.membersOf(member));
        const [best, second] = others.sort((a, b) => known(b) - known(a));
        if (best === undefined) continue;
        const isClear = known(best) > known(at) && (second === undefined || known(second) < known(best));
        if (isClear || known(best) + known(at) === 0) this.join(best, at, 'location');
      }
    }
  }

  /** Records and references with titles are one work when they are at one location and their titles are variants. */
  joinRetitled(): void {
    const titled = [...this.#forms.keys()].filter((at) => this.#forms[at]!.wholeString === null);
    for (const [key, located] of groupBy(titled, (at) => this.#forms[at]!.locator?.key)) {
      for (const [place, at] of key ? located.entries() : []) {
        const isVariant = (other: number) =>
          !this.areJoined(other, at) && isRetitled(this.#forms[other]!, this.#forms[at]!);
        const other = located.slice(0, Math.min(place, comparedMembers)).find(isVariant);
        if (other !== undefined && !this.areDecidedApart(other, at)) this.join(other, at, 'retitled');
      }
    }
  }

  areJoined(a: number, b: number): boolean {
    return this.root(a) === this.root(b);
  }

  areDecidedApart(a: number, b: number): boolean {
    if (this.#decided.different.length === 0) return false;
    const [left, right] = [a, b].map((at) => new Set(this.membersOf(at).flatMap(ownKeys)));
    return this.#decided.different.some(
      ([one, other]) => (left!.has(one) && right!.has(other)) || (left!.has(other) && right!.has(one)),
    );
  }

  hasRecord(at: number): boolean {
    return this.membersOf(at).some(({ record }) => record !== undefined);
  }

  works(): Form[][] {
    const roots = [...new Set(this.#forms.map((_, at) => this.root(at)))];
    return roots
      .map((root) => [...this.#members[root]!].sort((a, b) => a - b))
      .sort((a, b) => a[0]! - b[0]!)
      .map((members) => members.map((member) => this.#forms[member]!));
  }

  root(at: number): number {
    let root = at;
    while (this.#parent[root] !== root) root = this.#parent[root]!;
    for (let next = at; next !== root; ) {
      const after = this.#parent[next]!;
      this.#parent[next] = root;
      next = after;
    }
    return root;
  }

  join(a: number, b: number, rule: JoinRule): void {
    const [kept, given] = [this.root(a), this.root(b)].sort((x, y) => x - y) as [number, number];
    if (kept === given) return;
    // The form that brought its group along is the one that stands for the step.
    const newcomer = this.root(a) === given ? a : b;
    if (!this.ruleOf.has(this.#forms[newcomer]!)) this.ruleOf.set(this.#forms[newcomer]!, rule);
    this.#parent[given] = kept;
    this.#members[kept]!.push(...this.#members[given]!);
    this.#members[given] = [];
  }

  membersOf(at: number): Form[] {
    return this.#members[this.root(at)]!.map((member) => this.#forms[member]!);
  }

  /** Of two forms with the same title, first author and year. */
  #isSameTitle(a: number, b: number): boolean {
    const [formA, formB] = [this.#forms[a]!, this.#forms[b]!];
    const isAnonymous = formA.comparable.authors.surnames.length === 0;
    return (!isAnonymous || isTellingAlone(formA, formB)) && this.#mayJoin(a, b);
  }

  #isBelievable(a: number, b: number): boolean {
    return isIdentifierBelievable(this.#forms[a]!, this.#forms[b]!, this.#decided);
  }

  /** Nothing in either group contradicts anything in the other, and what stands for the groups is not merely alike. */
  #mayJoin(a: number, b: number): boolean {
    return !this.#areOpposed(a, b) && !areMerelyAlike(this.membersOf(a), this.membersOf(b));
  }

  #areOpposed(a: number, b: number): boolean {
    const [left, right] = [this.membersOf(a), this.membersOf(b)].map((members) => members.slice(0, comparedMembers));
    return this.areDecidedApart(a, b) || left!.some((one) => right!.some((other) => contradict(one, other)));
  }
}

/** 3 with a record, 2 with a title, 1 with an identifier, else 0. */
function howWellKnown(members: readonly Form[]): number {
  if (members.some(({ record }) => record !== undefined)) return 3;
  if (members.some(({ wholeString }) => wholeString === null)) return 2;
  return Number(members.some(({ idKeys }) => idKeys.length > 0));
}
