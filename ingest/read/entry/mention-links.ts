/** What the links of a mention add to it: identifiers, and year and venue when the text states none. */
import { findLabelledNumbers, type Identifiers } from '../../../graph/model/identifiers.ts';
import type { EntryLink } from '../../../graph/model/reading-list.ts';
import { linkIdentifiers } from '../links/link-identifiers.ts';
import type { CitationReading, PaperMention } from './read-item.ts';
import { identifiersIn } from './written-identifiers.ts';

export interface BareMention extends CitationReading {
  readonly links: readonly EntryLink[];
  readonly alternatives?: readonly CitationReading[];
  /** Text that may state an identifier ("arXiv:1706.03762", "doi:10.1145/…"). */
  readonly text: string;
}

/** Completes a mention from its links. Of two identifiers of one scheme the first link's stays. */
export function toMention({ links, text, ...reading }: BareMention): PaperMention {
  const { title, year, venue } = reading;
  let identifiers: Identifiers = Object.assign(
    findLabelledNumbers(text),
    ...identifiersIn(`${title} ${text}`).reverse(),
  );
  let linkYear: number | null = null;
  let linkVenue: string | null = null;
  for (const { url, role } of links) {
    if (role !== 'paper' && role !== 'pdf' && role !== 'book' && role !== 'other') continue;
    const found = linkIdentifiers(url);
    identifiers = { ...found.identifiers, ...identifiers };
    linkYear ??= found.hints.year ?? null;
    linkVenue ??= found.hints.venue ?? null;
  }
  const isMore = text.length > title.length;
  return {
    ...reading,
    ...(isMore ? { text } : {}),
    year: year ?? linkYear,
    venue: venue ?? linkVenue,
    links,
    identifiers,
  };
}
