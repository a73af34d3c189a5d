/** One step: the papers that a paper cites (`references`, older) or that cite it (`citations`, newer). */
import type { Neighbour } from '../../answers/paper.ts';
import { statedScore } from '../../lineage/descent/descent.ts';
import { weightedMentions } from '../../lineage/facts/citation-strength.ts';
import { blendedCitations } from '../../lineage/facts/paper-facts.ts';
import type { Citation, NeighbourDirection } from '../../model/citation.ts';
import type { GraphStore, Page } from '../../store/graph-store.ts';
import { findPaper } from '../names/find-papers.ts';
import { toPaper } from '../papers/to-paper.ts';
import { citationInWords } from '../papers/why-descent.ts';

export interface NeighboursQuery {
  readonly limit: number;
  readonly cursor?: string;
  /** `strength`: where one paper leans on the other most, first; there is only one page then. Default: by id. */
  readonly order?: 'id' | 'strength';
}

/** How many extra candidates to rank by strength, beyond the limit. */
const mostCompared = 200;

/**
 * All citations count here, those that go against time too: this is what was printed, not lineage.
 * @throws StemmaError `not-found` for the paper, `bad-input` for an invalid cursor
 */
export async function neighboursOf(
  store: GraphStore,
  asked: string,
  direction: NeighbourDirection,
  { order = 'id', ...page }: NeighboursQuery,
): Promise<Page<Neighbour>> {
  const paper = await findPaper(store, asked);
  const isByStrength = order === 'strength';
  const found = isByStrength
    ? { items: await store.notableNeighbours(paper.id, direction, page.limit + mostCompared), next: null }
    : await store.neighbours(paper.id, direction, page);
  const other = direction === 'references' ? 'cited' : 'citing';
  const citations = isByStrength ? await strongest(store, found.items, other, page.limit) : found.items;
  const papers = await store.papers(citations.map((citation) => citation[other]));
  const items = citations.flatMap((citation): Neighbour[] => {
    const neighbour = papers.get(citation[other]);
    if (neighbour === undefined) return [];
    const says = citationInWords(citation);
    const { sources, quote } = citation;
    return [
      {
        ...toPaper(neighbour, neighbour.counts),
        sources,
        ...(says === undefined ? {} : { says }),
        ...(quote && { quote }),
      },
    ];
  });
  return { items, next: found.next };
}

/** By what is known of each citation; among equals the more cited paper. */
async function strongest(
  store: GraphStore,
  citations: readonly Citation[],
  other: 'citing' | 'cited',
  limit: number,
): Promise<Citation[]> {
  const papers = await store.papers(citations.map((citation) => citation[other]));
  const timesCited = new Map(
    [...papers].map(([id, paper]) => [id, blendedCitations(paper.counts.citations, paper.reportedCitationCount)]),
  );
  const strengthOf = ({ mentions, where, how, ...ends }: Citation): number => {
    const score = statedScore(mentions === undefined ? undefined : weightedMentions(mentions, where), how);
    return score.mentions + score.stated + 0.15 * Math.log(1 + (timesCited.get(ends[other]) ?? 0));
  };
  return citations
    .map((citation) => ({ citation, strength: strengthOf(citation) }))
    .sort((a, b) => b.strength - a.strength)
    .slice(0, limit)
    .map(({ citation }) => citation);
}
