/**
 * What a link says about the paper behind it without opening it: identifiers that are certain, a DOI that is only likely,
 * and hints of venue and year. The knowledge stands in `link-patterns.ts`, one row a kind of link.
 */

import type { Identifiers } from '../../../graph/model/identifiers.ts';
import { memoize } from '../../../graph/model/memoize.ts';
import type { LinkHints } from './link-hints.ts';
import { type Found, linkPatterns } from './link-patterns.ts';
import { parseLinkUrl } from './link-url.ts';
import { fileNameHints } from './venue-hints.ts';

export interface LinkFinding {
  /** Only what is certain. */
  readonly identifiers: Identifiers;
  readonly hints: LinkHints;
  readonly canonicalUrl: string;
}

/** Any link as written in a list, absolute or relative, in; never throws. Nothing is fetched. */
export const linkIdentifiers = memoize((link): LinkFinding => {
  const url = parseLinkUrl(link);
  const { identifiers = {}, hints } =
    linkPatterns.reduce<Found | null>((found, read) => found ?? read(url), null) ?? {};
  return { identifiers, hints: { ...fileNameHints(url.path), ...hints }, canonicalUrl: url.canonicalUrl };
});
