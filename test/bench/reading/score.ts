/** Whether a reading says what a citation says. */
import { fold } from '../../../graph/model/folding.ts';
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { PaperMention } from '../../../ingest/read/entry/read-item.ts';

export const fields = ['title', 'authors', 'year', 'identifiers', 'kind'] as const;
export type Field = (typeof fields)[number];

/** What a person would read; an absent part is not printed and not asked for. */
export interface Truth {
  readonly title?: string;
  /** Surnames in order. */
  readonly authors?: readonly string[];
  readonly year?: number;
  readonly identifiers?: Identifiers;
}

export interface Tally {
  readonly right: Record<Field, number>;
  readonly asked: Record<Field, number>;
  readonly failures: string[];
}

export function newTally(): Tally {
  const zero = () => Object.fromEntries(fields.map((field) => [field, 0])) as Record<Field, number>;
  return { right: zero(), asked: zero(), failures: [] };
}

export function count(tally: Tally, field: Field, isRight: boolean, failure: string): void {
  tally.asked[field]++;
  if (isRight) tally.right[field]++;
  else tally.failures.push(`${field}: ${failure}`);
}

export function compare(tally: Tally, truth: Truth, read: PaperMention | undefined, line: string): void {
  const { title, authors, year, identifiers } = truth;
  if (title !== undefined)
    count(tally, 'title', fold(read?.title ?? '') === fold(title), `"${read?.title}" for "${title}" in: ${line}`);
  if (authors !== undefined) {
    const isRight = haveSurnames(read?.authors ?? [], authors);
    count(tally, 'authors', isRight, `${read?.authors.join('; ')} for ${authors.join('; ')} in: ${line}`);
  }
  if (year !== undefined) count(tally, 'year', read?.year === year, `${read?.year} for ${year} in: ${line}`);
  if (identifiers !== undefined) {
    const wrong = Object.entries(identifiers).filter(
      ([scheme, value]) => read?.identifiers[scheme as keyof Identifiers] !== value,
    );
    count(tally, 'identifiers', wrong.length === 0, `${wrong.join(' ')} not read in: ${line}`);
  }
}

/** As many people, each ending in the surname; suffixes do not count. */
function haveSurnames(names: readonly string[], surnames: readonly string[]): boolean {
  if (names.length !== surnames.length) return false;
  return names.every((name, at) => {
    const bare = ` ${fold(name.replace(/,? (?:Jr|Sr|II|III)\.?$/, ''))}`;
    return bare.endsWith(` ${fold(surnames[at]!)}`);
  });
}

export function shares({ right, asked }: Tally): string[] {
  return fields.map((field) =>
    asked[field] === 0 ? '' : `${((100 * right[field]) / asked[field]).toFixed(1)} (${asked[field]})`,
  );
}
