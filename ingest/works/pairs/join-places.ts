/** Joins groups of forms along the pairs of `place-rule.ts`: first within one year, then the editions of a book. */
import { groupBy } from '../../../graph/model/group-by.ts';
import type { Form } from '../forms/forms.ts';
import { maxLength } from '../forms/source-kind.ts';
import { areElsewhere, haveOneName, haveOtherIdentifiers, type PlaceRule } from './place-rule.ts';

/** Disjoint sets of forms, which are named by their index. */
export interface FormGroups {
  root(at: number): number;
  membersOf(at: number): Form[];
  areDecidedApart(a: number, b: number): boolean;
  join(a: number, b: number, rule: PlaceRule): void;
}

interface PlaceEdge {
  readonly a: number;
  readonly b: number;
  readonly rule: string;
}

export function joinPlaces(forms: readonly Form[], edges: readonly PlaceEdge[], groups: FormGroups): void {
  const partial = edges.filter(({ rule }) => rule === 'partial');
  const partners = groupBy(
    partial.flatMap(({ a, b }) => [[a, b] as const, [b, a] as const]),
    ([at]) => at,
  );
  const byDetail = [...partners.keys()].sort((a, b) => detailsOf(forms[b]!) - detailsOf(forms[a]!) || a - b);
  for (const at of byDetail) {
    const others = partners.get(at)!.map(([, other]) => other);
    joinPartial(forms[at]!, at, others, groups);
  }
  const gap = ({ a, b }: PlaceEdge) => Math.abs(forms[a]!.comparable.year! - forms[b]!.comparable.year!);
  const editions = edges
    .filter(({ rule }) => rule === 'edition')
    .sort((x, y) => gap(x) - gap(y) || x.a - y.a || x.b - y.b);
  for (const { a, b } of editions) {
    const areBooks = () => [a, b].every((at) => isBook(groups.membersOf(at)));
    if (groups.root(a) !== groups.root(b) && areBooks() && mayJoin(a, b, groups)) groups.join(a, b, 'edition');
  }
}

/** A reference joins those that say the same, and the one work that is described more fully. Of several it joins none. */
function joinPartial(form: Form, at: number, partners: readonly number[], groups: FormGroups): void {
  const details = (member: number) => Math.max(...groups.membersOf(member).map(detailsOf));
  const isOfBook = form.place!.kind === 'book';
  if (!isOfBook && details(at) > detailsOf(form)) return;
  const others = [...new Set(partners.map((other) => groups.root(other)))]
    .filter((other) => other !== groups.root(at) && details(other) >= detailsOf(form))
    .sort((a, b) => strings(groups.membersOf(b)) - strings(groups.membersOf(a)) || a - b);
  const fuller = others.filter((other) => details(other) > detailsOf(form));
  for (const other of others) {
    const [own, members] = [groups.membersOf(at), groups.membersOf(other)];
    // A book that is mostly cited whole is also meant by a reference to one of its pages.
    const isPageOfBook =
      isOfBook && strings(own) > strings(members) && members.every(({ wholeString }) => wholeString !== null);
    const isClear = fuller.length === 1 || !fuller.includes(other) || (isOfBook && isBook(members));
    const [here, there] = [own, members].map((all) => best(all, detailsOf).place!);
    if ((isPageOfBook || (isClear && !areElsewhere(here!, there!))) && mayJoin(at, other, groups))
      groups.join(other, at, 'partial');
  }
}

/** A name that was cut may begin two titles, so the fullest names of both groups have to agree too. */
function mayJoin(a: number, b: number, groups: FormGroups): boolean {
  const [left, right] = [groups.membersOf(a), groups.membersOf(b)];
  if ([left, right].every((members) => members.some(({ record }) => record !== undefined))) return false;
  if (groups.areDecidedApart(a, b)) return false;
  const [one, other] = [left, right].map((members) => best(members, (form) => Object.keys(form.identifiers).length));
  if (haveOtherIdentifiers(one!, other!)) return false;
  if (!isBook(left) || !isBook(right)) return true;
  const fullness = ({ place }: Form) => (place!.kind === 'book' ? 2 : 0) + Number(place!.name.length > maxLength);
  return haveOneName(best(left, fullness), best(right, fullness));
}

/** Whether the record, or else a good part of the references, describes a book. */
export function isBook(members: readonly Form[]): boolean {
  const records = members.filter(({ record }) => record !== undefined);
  if (records.length > 0) return records.some(({ place }) => place?.kind === 'book');
  return 3 * strings(members.filter(({ place }) => place?.kind === 'book')) > strings(members);
}

function detailsOf({ place, identifiers, wholeString }: Form): number {
  if (place === undefined) return 0;
  const hasTitle = wholeString === null && place.kind !== 'book';
  return [place.volume, place.page, identifiers.doi, hasTitle].filter(Boolean).length;
}

function strings(members: readonly Form[]): number {
  return members.reduce((sum, form) => sum + form.strings, 0);
}

/** Of the members with a place, the one with the highest merit; then the most printed. */
function best(members: readonly Form[], merit: (form: Form) => number): Form {
  return members
    .filter(({ place }) => place !== undefined)
    .reduce((top, form) =>
      (merit(form) - merit(top) || form.strings - top.strings || (form.key < top.key ? 1 : -1)) > 0 ? form : top,
    );
}
