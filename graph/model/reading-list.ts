import { counted } from './phrasing.ts';
import { printNumber } from './print-number.ts';

/** A reading list: sections and entries in the order of the text, each entry with what became of it. */
export const entryKinds = [
  'paper',
  'book',
  'thesis',
  'survey',
  'report',
  'course',
  'video',
  'talk',
  'tool',
  'blog',
  'list',
  'venue',
  'other',
] as const;
export type EntryKind = (typeof entryKinds)[number];

/** Figures of resolution are over entries of these kinds. */
export const scholarlyKinds: ReadonlySet<EntryKind> = new Set(['paper', 'book', 'thesis', 'survey', 'report']);

export const entryStatuses = ['matched', 'ambiguous', 'unresolved', 'not-a-paper'] as const;
export type EntryStatus = (typeof entryStatuses)[number];

export const linkRoles = ['paper', 'pdf', 'companion', 'talk', 'code', 'book', 'other'] as const;
export type LinkRole = (typeof linkRoles)[number];

export interface EntryLink {
  readonly url: string;
  readonly role: LinkRole;
  /** The anchor's text. */
  readonly text: string;
}

export interface MatchCandidate {
  readonly id: string;
  readonly title: string;
  /** Title similarity in [0, 1]; 1 for an identifier. */
  readonly score: number;
  readonly source: string;
}

/** One look-up, and by what: the title as it was read first, another reading, words in quotes, the title without subtitle … */
export interface LookUpTry {
  readonly by: 'title' | 'other-reading' | 'quoted' | 'main-title' | 'whole-line' | 'citation';
  readonly query: string;
  /** Who was asked, when it was a source behind the network. */
  readonly source?: string;
}

/** Why an entry has its status: what was asked, what came back, which rule decided. */
export interface MatchEvidence {
  readonly rule: string;
  readonly query: string;
  readonly candidates: readonly MatchCandidate[];
  /** All that was looked up, in order, when the first look-up did not decide. */
  readonly tries?: readonly LookUpTry[];
}

/** A list item as read from the text, before anything is looked up. */
export interface ListItem {
  /** `norm(text)#` + 8 hex digits of the primary link: stable when lines move. */
  readonly key: string;
  /** From 1. */
  readonly line: number;
  /** Place among the list's entries, from 1. */
  readonly order: number;
  /** Headings above it, outermost first. */
  readonly section: readonly string[];
  /** Key of the entry it is nested under. */
  readonly parent?: string;
  /** The whole item as plain text, without its nested items. */
  readonly text: string;
  /** What the curator says about it: the text without the titles; null when there is none. */
  readonly prose: string | null;
  readonly kind: EntryKind;
  /** Why it has this kind ("host youtube.com", "section Books"). */
  readonly kindReason: string;
  readonly links: readonly EntryLink[];
}

/** An entry as the stores keep it. */
export interface StoredEntry extends ListItem {
  readonly status: EntryStatus;
  readonly decidedBy: 'rule' | 'person';
  /** In [0, 1]; null when nothing matched. */
  readonly confidence: number | null;
  /** Ids of the works it means; several when one item names several. */
  readonly papers: readonly string[];
  readonly evidence: MatchEvidence;
}

export interface ReadingList {
  readonly id: string;
  readonly title: string;
  readonly url: string | null;
  /** Where it was read from, for people and to know it again: a path, an address, a name of ours. */
  readonly origin: string;
  /** The text as read: entries are resolved anew from it whenever the graph learns more. */
  readonly text: string;
  /** SHA-256 of the text, to see whether it changed. */
  readonly fingerprint: string;
  /** The format in which the text was read, so that it is read so again; told by content and origin when absent. */
  readonly format?: string;
  /** Whether a person named it: then its title and id stay, whatever the text says. */
  readonly titleGiven?: boolean;
}

export interface ListSummary {
  readonly id: string;
  readonly title: string;
  readonly url: string | null;
  readonly entries: number;
  readonly scholarly: number;
  readonly matched: number;
  readonly ambiguous: number;
  readonly unresolved: number;
  readonly notAPaper: number;
}

/**
 * Counts of a list's entries; resolution is counted over scholarly entries. What a person decided outweighs the kind that
 * the text shows: a line that is none is not counted, a talk that means a paper is. So every entry is counted once:
 * `entries` is `scholarly` and `notAPaper`, `scholarly` is `matched`, `ambiguous` and `unresolved`.
 */
export function summarizeList(
  list: Pick<ReadingList, 'id' | 'title' | 'url'>,
  entries: readonly Pick<StoredEntry, 'status'>[],
): ListSummary {
  const withStatus = (status: EntryStatus) => entries.filter((entry) => entry.status === status).length;
  const notAPaper = withStatus('not-a-paper');
  return {
    id: list.id,
    title: list.title,
    url: list.url,
    entries: entries.length,
    scholarly: entries.length - notAPaper,
    matched: withStatus('matched'),
    ambiguous: withStatus('ambiguous'),
    unresolved: withStatus('unresolved'),
    notAPaper,
  };
}

/** "26 of 41 papers and books found". */
export function foundInWords({ matched, scholarly }: Pick<ListSummary, 'matched' | 'scholarly'>): string {
  return `${printNumber(matched)} of ${counted(scholarly, 'paper or book', 'papers and books')} found`;
}

/** Why a line was not matched, by the rule in its evidence. */
export const unmatchedReasons: Readonly<Record<string, string>> = {
  'nothing-similar': 'no similar title was found',
  'nothing-sure': 'only distantly similar titles are known',
  'similar-title': 'a similar title is known; is it meant?',
  'short-name': 'the name means several papers',
  'no-title': 'the line gives no title',
  'unknown-identifier': 'this identifier was not found',
};
