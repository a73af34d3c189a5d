/** The records against which entries are verified: those of sources, imports and the demo, never those of a user's list. */
import { searchWords } from '../../../graph/model/folding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { authorNames, isFromSource, type SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { compareDescriptions, toComparable } from '../../works/compare/compare.ts';
import { compareAuthors } from '../../works/compare/surnames.ts';
import { titleSimilarity } from '../../works/compare/title-similarity.ts';
import { titleSlips } from './title-slips.ts';

export type Witness = Omit<SourceRecord, 'provenance'>;

export function witnessesOf(library: Library, { id, identifiers }: StoredPaper): Witness[] {
  const imported = library.imports.described([...new Set([id, ...identifierKeys(identifiers)])]);
  return [
    ...library.papers.recordsOf(id).filter(isFromSource),
    ...[...imported].map(([key, paper]) => ({ ...paper, key })),
  ];
}

const maxCandidates = 20;

/** Records with promising titles. Imports have no index in the library, so the graph is searched for them. */
export async function candidatesFor(
  { library, graph }: Stores,
  atHand: readonly MetadataSource[],
  mention: PaperMention,
): Promise<Witness[]> {
  const { title, year } = mention;
  const { authors } = toComparable(mention);
  const queries = [
    searchWords(title).flatMap((word) => (word.length > 3 ? word.slice(0, -1) : [])),
    [...authors.surnames.slice(0, 2), `${year}`],
  ];
  const ids = await Promise.all(queries.map((words) => graph.searchCandidates(words, { mode: 'all', limit: 50 })));
  const papers = library.search.papersWith(library.search.titleKeys(title), maxCandidates);
  const local = await Promise.all(atHand.map((source) => source.searchTitle(mention, maxCandidates)));
  return [
    ...papers.filter(({ status }) => status === 'full').flatMap((paper) => witnessesOf(library, paper)),
    ...[...library.imports.described(ids.flat())].map(([key, paper]) => ({ ...paper, key })),
    ...local.flat(),
  ];
}

/**
 * Sorts candidates by how surely a mention means them.
 * @returns those with its title and authors; those by its authors with nearly its title; those with its title by others
 */
export function byCloseness(mention: PaperMention, candidates: readonly Witness[]): [Witness[], Witness[], Witness[]] {
  const own = toComparable(mention);
  const words = own.skeleton.split(' ').length;
  const groups: [Witness[], Witness[], Witness[]] = [[], [], []];
  for (const candidate of candidates) {
    const other = toComparable({ ...candidate, authors: authorNames(candidate.authors) });
    const { rule, share } = compareDescriptions(own, other);
    const isSameYear = own.year !== null && own.year === other.year;
    if (own.compact === other.compact || own.skeleton === other.skeleton) {
      // A review bears the title of its book, and many works bear a short one.
      const isTelling = words >= (isSameYear ? 3 : 5) && mention.record?.type !== 'book' && candidate.type !== 'book';
      if (share >= 0.5 ? words >= 3 || isSameYear : Number.isNaN(share) && isTelling) groups[0].push(candidate);
      else if (isTelling) groups[2].push(candidate);
    } else if (rule !== 'numerals' && rule !== 'opposites' && rule !== 'authors' && words >= 3) {
      const isTeam = compareAuthors(own.authors, other.authors).jaccard >= 0.75;
      const isNear =
        isTeam && isSameYear && titleSimilarity(own, other) >= (own.authors.surnames.length > 1 ? 0.7 : 0.85);
      if (isNear || (rule !== 'years' && titleSlips(mention.title, candidate.title) !== null))
        groups[1].push(candidate);
    }
  }
  return groups;
}
