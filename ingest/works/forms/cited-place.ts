/** What `place-rule.ts` compares. All of it follows from the folded text, so that equal forms have equal places. */
import { fold } from '../../../graph/model/folding.ts';
import { memoize } from '../../../graph/model/memoize.ts';
import type { Author, PaperType } from '../../../graph/model/paper.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import type { Comparable } from '../compare/compare.ts';
import { mayBeCut, type Place, sourceKind } from './source-kind.ts';

/** Where a work appeared, or which book it is. */
export interface CitedPlace extends Place {
  readonly kind: PaperType;
  /** The journal or the title of the book, folded. */
  readonly name: string;
  /** The name may lack its end. */
  readonly isCut: boolean;
  readonly author: Author | undefined;
}

const folded = memoize(fold);

/** Of a record, and of a reference that a database gave in parts. */
export function toCitedPlace(
  described: SourceRecord | SourceReference,
  { normalized }: Comparable,
): CitedPlace | undefined {
  const { authors, venue, print, identifiers } = described;
  const type = 'type' in described ? described.type : undefined;
  if (print === undefined && type !== 'book') return undefined;
  const isWhole = type === undefined ? normalized !== '' && venue === null : type === 'book';
  const name = isWhole ? normalized : folded(venue ?? '');
  if (name === '') return undefined;
  // "V2nd" is an edition.
  const numbers = isWhole ? [] : [print?.volume?.replace(/^\d+(?:st|nd|rd|th)$/, ''), print?.pages];
  const [volume, page] = numbers.map((text) => /[1-9]\d*/.exec(text ?? '')?.[0]);
  const isSource = normalized === '' || isWhole;
  const kind = type ?? (isSource ? sourceKind(name, { volume, page }, identifiers) : 'document');
  return {
    kind,
    name,
    volume,
    page: kind === 'book' ? undefined : page,
    isCut: normalized === '' && mayBeCut(name),
    author: authors[0],
  };
}
