/** Works that a list line may mean, from wherever they are known: a source's records, or the works of the graph. */
import type { PaperType, PrintDetails } from '../../../graph/model/paper.ts';
import { authorNames, type SourceRecord } from '../../evidence.ts';
import type { LookUpKey } from '../../sources/look-up-key.ts';
import type { MetadataSource, TitleQuery } from '../../sources/metadata-source.ts';
import { type Comparable, toComparable } from '../../works/compare/compare.ts';

export interface Candidate {
  /** A record's key or a work's id, as the provider counts. */
  readonly id: string;
  readonly title: string;
  readonly comparable: Comparable;
  readonly type?: PaperType;
  readonly print?: PrintDetails | undefined;
  readonly shortNames: readonly string[];
  readonly isFull: boolean;
  /** Full, or printed with authors as papers are: a stub may also be a web page or a piece of software. */
  readonly isPaperLike: boolean;
  /** Who knows it. */
  readonly source: string;
}

export interface CandidateProvider {
  /** By identifier, link (`url:`) or short name (`name:`); unknown keys are absent. */
  byKey(keys: readonly LookUpKey[]): Promise<ReadonlyMap<LookUpKey, readonly Candidate[]>>;
  /** Promising titles, best first. */
  byTitle(query: TitleQuery, limit: number): Promise<readonly Candidate[]>;
  /** Works that a citation as printed may mean, whatever its title is. */
  byCitation(text: string, limit: number): Promise<readonly Candidate[]>;
}

/** A source's records as candidates; ids are record keys. */
export function sourceCandidates(source: MetadataSource): CandidateProvider {
  return {
    byKey: async (keys) => {
      const found = await source.lookUp(keys);
      return new Map([...found].map(([key, records]) => [key, records.map(recordCandidate)]));
    },
    byTitle: async (query, limit) => {
      if (!source.capabilities.titleSearch) return [];
      return (await source.searchTitle(query, limit)).map(recordCandidate);
    },
    byCitation: async (text, limit) => ((await source.searchCitation?.(text, limit)) ?? []).map(recordCandidate),
  };
}

export function recordCandidate(record: SourceRecord): Candidate {
  return {
    id: record.key,
    title: record.title,
    comparable: toComparable({ ...record, authors: authorNames(record.authors) }),
    type: record.type,
    print: record.print,
    shortNames: record.shortNames,
    isFull: true,
    isPaperLike: true,
    source: record.source,
  };
}
