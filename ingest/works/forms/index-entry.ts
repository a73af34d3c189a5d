/** How a work is shown that only a citation index names: "Efford M, 2004, OIKOS, V106, P598" as "Efford 2004, Oikos 106". */

import { toCslNames, withParticle } from '../../../graph/model/name-parts.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { abbreviationInNormalCase, isInCapitals, titleInNormalCase } from '../../../graph/names/normal-case.ts';
import type { Form } from './forms.ts';
import { maxLength } from './source-kind.ts';

type Title = Pick<StoredPaper, 'title' | 'titleStatus'>;

/** A database's reference without title. */
export function isIndexEntry({ locator, wholeString }: Form): boolean {
  return locator !== undefined && wholeString !== null;
}

export function asReference({ authors, year, venue, print, identifiers }: StoredPaper): Title {
  const [{ literal, family, 'non-dropping-particle': particle } = {}] = toCslNames(authors.slice(0, 1));
  const who = abbreviationInNormalCase(literal ?? withParticle(particle, family));
  const where = venue === null ? print?.pages && `p. ${print.pages}` : [venue, print?.volume].filter(Boolean).join(' ');
  // PubMed's short references leave the authors out.
  const isShort = who === '' && venue !== null && print?.volume !== undefined && print.pages !== undefined;
  if (isShort && year !== null) return { title: `${where}, ${print.pages} (${year})`, titleStatus: 'missing' };
  const byline = who === '' && year === null ? '' : [who || 'Anonymous', year].filter(Boolean).join(' ');
  const title = [byline, where].filter(Boolean).join(', ') || (identifiers.doi ?? 'Untitled');
  return { title, titleStatus: 'missing' };
}

/** Web of Science abbreviates a title in capitals, and cuts it after 20 characters. */
export function isShortened(source: string): boolean {
  return source.length <= maxLength && isInCapitals(source);
}

export function asBookTitle(source: string): Title {
  return isShortened(source)
    ? { title: abbreviationInNormalCase(source), titleStatus: 'shortened' }
    : { title: titleInNormalCase(source) };
}
