/**
 * A paper's id as a pure function of its merged records, so that the order in which they arrive never shows. All other
 * identifiers, and every id that a part of the records would have given, are aliases.
 */
import { hash } from 'node:crypto';
import {
  aliasSchemes,
  type Identifiers,
  identifierKeys,
  idSchemes,
  type Scheme,
  toKey,
} from '../../../graph/model/identifiers.ts';
import { normalizeTitle } from '../../titles.ts';
import { toSurname } from '../compare/surnames.ts';

/** `title:` and 16 hex digits of SHA-256 over `norm(title)|surname of the first author|year`. */
export function titleId(title: string, firstAuthor: string | undefined, year: number | null): string {
  return titleIdOf(normalizeTitle(title) || title, firstAuthor, year);
}

/** The same from a title that is normalized already. */
export function titleIdOf(normalized: string, firstAuthor: string | undefined, year: number | null): string {
  const text = `${normalized}|${firstAuthor === undefined ? '' : toSurname(firstAuthor)}|${year ?? ''}`;
  return `title:${hash('sha256', text).slice(0, 16)}`;
}

/**
 * The id of a work.
 * @param identified identifiers of its records and reference strings, preferred first: of several of one kind the first
 *   set that holds `isPublished` wins, then the smallest value
 * @param fallback the title id of the preferred record
 */
export function chooseId(
  identified: readonly { readonly identifiers: Identifiers; readonly isPublished: boolean }[],
  fallback: string,
): string {
  for (const scheme of idSchemes) {
    if (identified.every(({ identifiers }) => identifiers[scheme] === undefined)) continue;
    const published = valuesOf(identified.filter(({ isPublished }) => isPublished));
    const chosen = smallest(published.length > 0 ? published : valuesOf(identified));
    if (chosen !== undefined) return toKey(scheme, chosen);
    function valuesOf(of: readonly { readonly identifiers: Identifiers }[]): string[] {
      return of.flatMap(({ identifiers }) => identifiers[scheme] ?? []);
    }
  }
  return fallback;
}

export function ownedOnly(identifiers: Identifiers, isOwned: (key: string) => boolean): Identifiers {
  if (identifierKeys(identifiers).every(isOwned)) return identifiers;
  return Object.fromEntries(Object.entries(identifiers).filter(([scheme, value]) => isOwned(`${scheme}:${value}`)));
}

const schemes = [...idSchemes, ...aliasSchemes];

/** One identifier of each kind, chosen as the id is. */
export function unite(
  identified: readonly { readonly identifiers: Identifiers; readonly isPublished: boolean }[],
): Identifiers {
  const united: { [scheme in Scheme]?: string } = {};
  const [only] = identified;
  for (const scheme of schemes) {
    if (identified.length === 1) {
      if (only!.identifiers[scheme] !== undefined) united[scheme] = only!.identifiers[scheme];
      continue;
    }
    if (identified.every(({ identifiers }) => identifiers[scheme] === undefined)) continue;
    const of = (which: typeof identified) => which.flatMap(({ identifiers }) => identifiers[scheme] ?? []).sort();
    const value = of(identified.filter(({ isPublished }) => isPublished))[0] ?? of(identified)[0];
    if (value !== undefined) united[scheme] = value;
  }
  return united;
}

function smallest(values: readonly string[]): string | undefined {
  return values.reduce<string | undefined>(
    (least, value) => (least === undefined || value < least ? value : least),
    undefined,
  );
}
