/**
 * What is asked of two forms beyond `compare.ts`. Two records are claims of publishers, so their titles must be plainly equal.
 * Two identifiers of one scheme speak against one work, unless a rule for versions explains them.
 */
import { type Identifiers, identifierKeys } from '../../../graph/model/identifiers.ts';
import { pdfSource } from '../../evidence.ts';
import type { Verdict } from '../compare/compare.ts';
import type { Form } from '../forms/forms.ts';

export type RecordRule = Verdict['rule'] | 'acm-twin' | 'preprint' | 'versions';

/** The rule by which two forms are one work, or null. */
export function recordRule(a: Form, b: Form, verdict: Verdict): RecordRule | null {
  if (!haveOpposedIdentifiers(a.identifiers, b.identifiers)) {
    if (verdict.decision !== 'same' || (verdict.rule === 'w' && !isTellingAlone(a, b))) return null;
    const areRecords = [a, b].every(({ record }) => record !== undefined && record.source !== pdfSource);
    return !areRecords || isPlainlyEqual(verdict) ? verdict.rule : null;
  }
  if (verdict.isConflict) return null;
  const isSameTitle = a.comparable.compact === b.comparable.compact;
  if (areAcmTwins(a.identifiers.doi, b.identifiers.doi) && isSameTitle) return 'acm-twin';
  const isPreprint = (form: Form) => form.record?.type === 'article';
  if (isPreprint(a) !== isPreprint(b) && verdict.decision === 'same' && isPlainlyEqual(verdict)) return 'preprint';
  // Two publishers' claims are never joined by title alone: the authors must be known, and agree.
  const isVersion = isSameTitle && verdict.decision === 'same' && verdict.share >= 0.5;
  return isVersion && gap(a.comparable.year, b.comparable.year) <= 4 ? 'versions' : null;
}

/**
 * A title without authors names a work when it is long enough, or the year agrees; and software, standards and web pages,
 * which nobody gave an identifier.
 */
export function isTellingAlone(a: Form, b: Form): boolean {
  const { words, year } = a.comparable;
  if (words >= 4 || (year !== null && year === b.comparable.year)) return true;
  return [a, b].every(({ identifiers }) => identifierKeys(identifiers).length === 0);
}

/** They share no identifier, and each has one of the same scheme. */
export function haveOpposedIdentifiers(a: Identifiers, b: Identifiers): boolean {
  const keys = new Set(identifierKeys(b));
  if (keys.size === 0 || identifierKeys(a).some((key) => keys.has(key))) return false;
  return (Object.keys(a) as (keyof Identifiers)[]).some((scheme) => a[scheme] !== undefined && b[scheme] !== undefined);
}

/** Records give their titles in full: one without its subtitle, or with other words, is another work's. */
function isPlainlyEqual({ rule, similarity }: Verdict): boolean {
  return rule === 'a' || rule === 'a2' || rule === 'a3' || rule === 'k' || (rule === 'b' && similarity >= 0.95);
}

/**
 * ACM registers a paper of some conferences twice, in the proceedings and in the newsletter of the interest group, with
 * the same last number: 10.1145/1294261.1294281 and 10.1145/1323293.1294281.
 */
export function areAcmTwins(a: string | undefined, b: string | undefined): boolean {
  const child = (doi = '') => /^10\.1145\/\d+\.(\d+)$/.exec(doi)?.[1];
  return child(a) !== undefined && child(a) === child(b);
}

function gap(a: number | null, b: number | null): number {
  return a === null || b === null ? Number.POSITIVE_INFINITY : Math.abs(a - b);
}
