/** What is put to which source, in which order, for a citation that no look-up found yet. */
import {
  type EntryKind,
  type LookUpTry,
  type MatchCandidate,
  scholarlyKinds,
} from '../../../graph/model/reading-list.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import type { MetadataSource, TitleQuery } from '../../sources/metadata-source.ts';
import { titledReadings } from '../resolve/readings.ts';

/** Titles in lines of these kinds are searched: what shows no kind of its own may be a paper too. */
export const searchedKinds: ReadonlySet<EntryKind> = new Set([...scholarlyKinds, 'other']);

export interface Query extends TitleQuery {
  readonly by: LookUpTry['by'];
}

export interface Round {
  readonly source: MetadataSource;
  /** Null: this mention is not asked for. */
  readonly queryOf: (mention: PaperMention, candidates: readonly MatchCandidate[]) => Query | null;
}

/** Sources that titles are put to, in their order. */
export function searchOrder(sources: readonly MetadataSource[]): MetadataSource[] {
  return sources
    .filter(({ capabilities }) => capabilities.titleSearch && capabilities.searchOrder !== undefined)
    .sort((a, b) => a.capabilities.searchOrder! - b.capabilities.searchOrder!);
}

/**
 * Every source is asked for the likeliest title. What is open then is put once more to the sources that search by citation:
 * they find it by authors, journal and page as well, and are asked for other readings too.
 */
export function rounds(sources: readonly MetadataSource[]): Round[] {
  const order = searchOrder(sources);
  const byCitation = order.filter(({ searchCitation }) => searchCitation !== undefined);
  return [
    ...order.flatMap(titleRounds),
    ...byCitation.flatMap((source): Round[] => [
      { source, queryOf: citationOf },
      { source, queryOf: (mention) => readingOf(mention, 1) },
      { source, queryOf: (mention) => readingOf(mention, 2) },
    ]),
  ];
}

/** A source that wants all words is asked a second time, without subtitles, for what it found nothing like. */
function titleRounds(source: MetadataSource): Round[] {
  const whole: Round = { source, queryOf: (mention) => readingOf(mention, 0) };
  if (source.capabilities.searchesForAllWords !== true) return [whole];
  const found = (candidates: readonly MatchCandidate[]) => candidates.some((one) => one.source === source.name);
  return [whole, { source, queryOf: (mention, candidates) => (found(candidates) ? null : mainTitleOf(mention)) }];
}

function readingOf(mention: PaperMention, at: number): Query | null {
  const tried = titledReadings(mention)[at];
  if (tried === undefined) return null;
  const { title, authors, year } = tried.reading;
  return { by: tried.by, title, authors, year };
}

/** @returns null when there is no subtitle, or too little before it */
function mainTitleOf({ title, authors, year }: PaperMention): Query | null {
  const main = /^(.{12,}?)\s*[:–—]\s/.exec(title)?.[1];
  return main === undefined ? null : { by: 'main-title', title: main, authors, year };
}

/** @returns null when nothing but the title is printed */
function citationOf(mention: PaperMention): Query | null {
  const { text } = mention;
  const isAsked = text === undefined || titledReadings(mention).some(({ reading }) => reading.title === text);
  return isAsked ? null : { by: 'citation', title: text, authors: [], year: null };
}
