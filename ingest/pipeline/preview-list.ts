/** A list as its reader sees it, before anything is looked up. */
import type { PrintDetails } from '../../graph/model/paper.ts';
import type { EntryKind } from '../../graph/model/reading-list.ts';
import { authorNames } from '../evidence.ts';
import type { CitedReference, PaperMention, ReadItem } from '../read/entry/read-item.ts';
import { type ListFormat, storedFormat } from '../read/formats.ts';
import { type ListText, readGivenLists } from './list-input.ts';

interface PreviewWork {
  readonly title: string | null;
  readonly authors: readonly string[];
  readonly year: number | null;
  readonly venue: string | null;
  readonly volume: string | null;
  readonly pages: string | null;
  readonly doi: string | null;
}

export interface PreviewReference extends PreviewWork {
  readonly raw: string;
  /** How often the text mentions it; null when unknown. */
  readonly mentions: number | null;
}

export interface PreviewEntry extends Omit<PreviewWork, 'pages'> {
  /** As printed; of a PDF, their number. */
  readonly pages: string | number | null;
  readonly line: number;
  readonly kind: EntryKind;
  readonly arxiv: string | null;
  readonly pmid: string | null;
  readonly references?: readonly PreviewReference[];
}

export interface ListPreview {
  readonly format: ListFormat;
  /** One for each paper, and one for each item that names none. */
  readonly entries: readonly PreviewEntry[];
  readonly warnings: readonly string[];
}

/** @throws StemmaError as an ingest of this list would */
export function previewList(input: ListText): ListPreview {
  const { items, warnings, list } = readGivenLists([input], []).given[0]!;
  const entries = items.flatMap((item) =>
    item.mentions.length === 0 ? [toEntry(item)] : item.mentions.map((mention) => toEntry(item, mention)),
  );
  return { format: storedFormat(list), entries, warnings };
}

function toEntry({ line, kind, text }: ReadItem, mention?: PaperMention): PreviewEntry {
  const { title = text, authors = [], year = null, venue = null, identifiers, references, print } = mention ?? {};
  const { doi = null, arxiv = null, pmid = null } = identifiers ?? {};
  const cited = references && { references: Array.from(references, toReference) };
  return { line, kind, title: title || null, authors, year, venue, doi, arxiv, pmid, ...numbersOf(print), ...cited };
}

function toReference({
  raw,
  title,
  authors,
  year,
  venue,
  identifiers,
  influence,
  print,
}: CitedReference): PreviewReference {
  const mentions = influence?.mentions ?? null;
  return {
    raw,
    title,
    authors: authorNames(authors),
    year,
    venue,
    doi: identifiers.doi ?? null,
    mentions,
    ...numbersOf(print),
  };
}

function numbersOf({ volume, pages }: PrintDetails = {}): Pick<PreviewWork, 'volume' | 'pages'> {
  return { volume: volume ?? null, pages: pages ?? null };
}
