/** Recognizes a reference that a change removes and adds again: read better, repaired, or filed under another record. */
import { groupBy } from '../../../graph/model/group-by.ts';
import type { SourceReference } from '../../evidence.ts';
import { normalizeTitle } from '../../titles.ts';
import { editRatio } from '../../works/compare/title-similarity.ts';

/** Shorter texts, such as "Ibid." or a surname with a year, are part of many references. */
const minLetters = 20;
const minSimilarity = 0.9;

export class NewReadings {
  readonly #byRaw: ReadonlyMap<string, readonly SourceReference[]>;
  readonly #byRecord: ReadonlyMap<string, readonly SourceReference[]>;
  readonly #letters = new Map<string, string>();

  constructor(added: readonly SourceReference[]) {
    this.#byRaw = groupBy(added, ({ raw }) => raw);
    this.#byRecord = groupBy(added, ({ record }) => record);
  }

  /** The added reference that stands for the first of these removed ones that has any. */
  of(removed: readonly SourceReference[]): SourceReference | undefined {
    for (const candidates of [this.#sameText, this.#repairedText]) {
      for (const former of removed) {
        const distance = ({ record, order }: SourceReference) =>
          record === former.record ? Math.abs(order - former.order) : 1e9;
        const found = candidates.call(this, former).filter((now) => keepsIdentifiers(former, now));
        if (found.length > 0) return found.reduce((best, now) => (distance(now) < distance(best) ? now : best));
      }
    }
    return undefined;
  }

  #sameText({ raw, record }: SourceReference): readonly SourceReference[] {
    const same = this.#byRaw.get(raw) ?? [];
    return raw.length >= minLetters ? same : same.filter((now) => now.record === record);
  }

  /** References of the same record that were cut, joined or corrected in a few letters. */
  #repairedText(former: SourceReference): readonly SourceReference[] {
    const before = this.#lettersOf(former.raw);
    return (this.#byRecord.get(former.record) ?? []).filter(({ raw, order }) => {
      const now = this.#lettersOf(raw);
      if (now === before) return now !== '';
      if (Math.min(now.length, before.length) < minLetters) return false;
      if (now.includes(before) || before.includes(now)) return true;
      // Two parts of a series differ in little but their numbers.
      return (
        order === former.order && numbersOf(raw) === numbersOf(former.raw) && editRatio(now, before) >= minSimilarity
      );
    });
  }

  #lettersOf(raw: string): string {
    const letters = this.#letters.get(raw) ?? normalizeTitle(raw).replaceAll(' ', '');
    this.#letters.set(raw, letters);
    return letters;
  }
}

/** An identifier that the text does not print came from a source or a decision. Without it, the text may mean another work. */
function keepsIdentifiers({ identifiers }: SourceReference, now: SourceReference): boolean {
  const known = [now.raw, ...Object.values(now.identifiers)].join(' ').toLowerCase();
  const values = Object.values(identifiers);
  return values.length === 0 || values.some((value) => known.includes(value.toLowerCase()));
}

function numbersOf(text: string): string {
  return text.match(/\b(?:\d+|[IVX]+(?!\.\s))\b/g)?.join(' ') ?? '';
}
