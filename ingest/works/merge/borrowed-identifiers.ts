/**
 * Finds identifiers that an entry has borrowed: sources know them as those of another work. The entry is merged without them, so
 * that it neither joins that work nor takes its id.
 */
import { groupBy } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { PaperType, PrintDetails, StoredPaper } from '../../../graph/model/paper.ts';
import { authorNames, isFromSource, listSource, recordKeys, type SourceRecord } from '../../evidence.ts';
import { type Comparable, compareDescriptions, toComparable } from '../compare/compare.ts';
import { isRecurring } from '../compare/recurring-titles.ts';
import { titleSimilarity } from '../compare/title-similarity.ts';
import type { Form } from '../forms/forms.ts';
import { ownedOnly } from '../forms/paper-id.ts';

export interface Described {
  readonly comparable: Comparable;
  readonly type?: PaperType | undefined;
  readonly print?: PrintDetails | undefined;
}

export function toDescribed({ title, authors, year, type, print }: Pick<StoredPaper, DescribedBy>): Described {
  return { comparable: toComparable({ title, authors: authorNames(authors), year }), type, print };
}

type DescribedBy = 'title' | 'authors' | 'year' | 'type' | 'print';

/** The papers that imported graphs describe, by id. */
export type FindImported = (ids: readonly string[]) => ReadonlyMap<string, Described>;

const otherScript = /[^\p{Script=Latin}\P{L}]{2}/u;
const otherLanguage = / (?:der|die|das|und|von|bei|zur|des?|la|les?|du|el|los|en|del|della|di|da|dos|em|sur|une|na) /;

const differIn = (pattern: RegExp, a: string, b: string): boolean => pattern.test(` ${a} `) !== pattern.test(` ${b} `);

export function mayBeTranslation(a: string, b: string): boolean {
  return differIn(otherScript, a, b) || differIn(otherLanguage, a.toLowerCase(), b.toLowerCase());
}

/** Whether an entry describes another work than the record of its identifier does. A translation is the same work. */
export function isOtherWork(entry: Described, record: Described): boolean {
  const [a, b] = [entry.comparable, record.comparable];
  if (a.words === 0 || b.words === 0 || a.main === b.main || titleSimilarity(a, b, 0.75) >= 0.75) return false;
  const isOtherYear = a.year !== null && b.year !== null && Math.abs(a.year - b.year) > 1;
  if (!isOtherYear && differIn(otherScript, a.normalized, b.normalized)) return false;
  const [{ share }, shared] = [compareDescriptions(a, b), sharedStems(a, b)];
  const firstPage = ({ print }: Described) => /[1-9]\d*/.exec(print?.pages ?? '')?.[0];
  const isSamePage = firstPage(entry) !== undefined && firstPage(entry) === firstPage(record);
  if (share < 0.34) return shared < 0.8;
  if (!isOtherYear && (isSamePage || mayBeTranslation(a.normalized, b.normalized) || isRecurring(b.normalized)))
    return false;
  // A short title without authors is as often a paper's nickname.
  if (Number.isNaN(share)) return shared <= 0.2 && a.skeleton.split(' ').length >= (entry.type === undefined ? 4 : 3);
  // Authors change the title of a preprint.
  return shared < 0.5 && entry.type !== 'article' && record.type !== 'article';
}

/** The share of the shorter title's words that the other has too, whatever their endings. */
function sharedStems(a: Comparable, b: Comparable): number {
  const stems = ({ skeleton }: Comparable) => new Set(skeleton.split(' ').map((word) => word.slice(0, 5)));
  const [one, other] = [stems(a), stems(b)];
  return [...one].filter((stem) => other.has(stem)).length / Math.min(one.size, other.size);
}

/**
 * Gives each form that has borrowed identifiers without them. References are compared with imports only: `objections.ts` keeps
 * them from records.
 */
export function withoutBorrowed(forms: readonly Form[], findImported?: FindImported): Map<Form, Form> {
  const claims = forms.filter(
    ({ idKeys, record, wholeString }) =>
      idKeys.length > 0 && (record === undefined ? wholeString === null : record.source === listSource),
  );
  const imported = findImported?.(claims.flatMap(({ idKeys }) => idKeys));
  const recorded = groupBy(
    forms.flatMap(({ comparable, record }) =>
      record === undefined || !(isFromSource(record) || isFromDatabase(record))
        ? []
        : recordKeys(record).map((key) => ({ key, comparable, type: record.type, print: record.print, record })),
    ),
    ({ key }) => key,
  );
  const believed = new Map<Form, Form>();
  for (const form of claims) {
    const { comparable, record } = form;
    const entry = { comparable, type: record?.type, print: record?.print };
    const borrowed = form.idKeys.filter((key) => {
      const paper = imported?.get(key);
      const own = (recorded.get(key) ?? []).filter(
        (one) => isFromSource(one.record) || !record || !isFromDatabase(record),
      );
      // Chapters carry the DOI of their book; `areParts` keeps them apart.
      if (own.length > 0 && (record === undefined || own.some((book) => isChapterOf(entry, book)))) return false;
      const witnesses = paper === undefined ? own : [...own, paper];
      return witnesses.length > 0 && witnesses.every((witness) => isOtherWork(entry, witness));
    });
    if (borrowed.length === 0) continue;
    const identifiers = ownedOnly(form.identifiers, (key) => !borrowed.includes(key));
    const kept = record && { record: { ...record, identifiers, url: null } };
    believed.set(form, { ...form, identifiers, idKeys: identifierKeys(identifiers), ...kept });
  }
  return believed;
}

/** A record of the user's that has references comes from a database, which knows its DOI better than a typed entry does. */
export function isFromDatabase({ source, referencesStatus, type }: SourceRecord): boolean {
  return source === listSource && referencesStatus !== 'unknown' && type !== 'chapter';
}

export function isChapterOf(entry: Pick<Described, 'type'>, record: Pick<Described, 'type'>): boolean {
  return entry.type === 'chapter' && record.type === 'book';
}
