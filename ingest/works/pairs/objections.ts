/** What speaks against joining two forms, or two groups of them, that a rule would join. */
import { type Comparable, compareDescriptions, haveDifferentSubtitles } from '../compare/compare.ts';
import { titleSimilarity } from '../compare/title-similarity.ts';
import type { Form } from '../forms/forms.ts';
import { looseRule } from './loose-references.ts';
import { haveOpposedIdentifiers, recordRule } from './record-rules.ts';
import { areParts, areSeparatePieces, isMislinked } from './separate-pieces.ts';
import { ownKeys } from './shared-keys.ts';

/** A person's word that outweighs every rule. */
export interface Decided {
  /** Pairs of record keys or identifiers that are one work. */
  readonly same: readonly (readonly [string, string])[];
  readonly different: readonly (readonly [string, string])[];
}

/**
 * A printed identifier is believed unless title and authors are both another work's: bibliographies misprint DOIs, and
 * lists give several papers the address of their proceedings.
 */
export function isIdentifierBelievable(formA: Form, formB: Form, decided: Decided): boolean {
  if (formA.record !== undefined && formB.record !== undefined)
    return !areDecidedDifferent(formA, formB, decided) && !areParts(formA, formB);
  if (hasNoTitle(formA.comparable) || hasNoTitle(formB.comparable)) return !isMislinked(formA, formB);
  if (titleSimilarity(formA.comparable, formB.comparable) >= 0.5) return true;
  const { rule, share } = compareDescriptions(formA.comparable, formB.comparable);
  return Number.isNaN(share) ? !areOfOtherWords(formA.comparable, formB.comparable) : rule !== 'authors';
}

export function contradict(a: Form, b: Form): boolean {
  if (areSeparatePieces(a, b)) return true;
  const haveDifferentIdentifiers = haveOpposedIdentifiers(a.identifiers, b.identifiers);
  if (hasNoTitle(a.comparable) || hasNoTitle(b.comparable)) return haveDifferentIdentifiers && !mayMisprintDoi(a, b);
  const verdict = compareDescriptions(a.comparable, b.comparable);
  const isOfOneTitle = a.comparable.compact === b.comparable.compact;
  // Versions of one title may lie far apart when others lie between them.
  if (verdict.isConflict && !(verdict.rule === 'years' && isOfOneTitle)) return true;
  if (verdict.decision !== 'same' && haveDifferentSubtitles(a.comparable, b.comparable)) return true;
  return haveDifferentIdentifiers && recordRule(a, b, verdict) === null;
}

/** Scopus copies a reference's DOI as its authors typed it. First author, year, volume and page outweigh it. */
function mayMisprintDoi(a: Form, b: Form): boolean {
  if (a.record !== undefined || b.record !== undefined || hasNoTitle(a.comparable) === hasNoTitle(b.comparable))
    return false;
  return a.locator?.author !== undefined && a.locator.author === b.locator?.author && a.locator.key === b.locator.key;
}

export function areMerelyAlike(one: readonly Form[], other: readonly Form[]): boolean {
  const [a, b] = [spokesman(one), spokesman(other)];
  const verdict = compareDescriptions(a.comparable, b.comparable);
  if (looseRule(a, b, verdict) !== null) return false;
  const { decision, rule, similarity, share } = verdict;
  return decision !== 'same' && similarity < 1 && (rule === 'inserted-words' || share < 0.66);
}

/** The form that stands for a group: its first record, else the title that most strings print. */
function spokesman(members: readonly Form[]): Form {
  const titled = members.filter(({ comparable }) => !hasNoTitle(comparable));
  return (titled.length > 0 ? titled : members).reduce((best, form) =>
    best.record !== undefined || (form.record === undefined && form.strings <= best.strings) ? best : form,
  );
}

/** Whether a person said that the two are not one work. */
export function areDecidedDifferent(a: Form, b: Form, { different }: Pick<Decided, 'different'>): boolean {
  if (different.length === 0) return false;
  const [ofA, ofB] = [ownKeys(a), ownKeys(b)];
  return different.some(
    ([one, other]) => (ofA.includes(one) && ofB.includes(other)) || (ofA.includes(other) && ofB.includes(one)),
  );
}

function hasNoTitle(comparable: Comparable): boolean {
  return comparable.normalized === '';
}

/** Both titles are long enough to say what the work is about, and say it in other words. */
function areOfOtherWords(a: Comparable, b: Comparable): boolean {
  const [wordsA, wordsB] = [a, b].map(({ skeleton }) => skeleton.split(' ')) as [string[], string[]];
  return wordsA.length >= 3 && wordsB.length >= 3 && !wordsA.some((word) => wordsB.includes(word));
}
