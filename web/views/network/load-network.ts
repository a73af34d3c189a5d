/** Fetches the papers and citations of a network and lays them out. Loaded on demand, with the layout's library. */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { citationsWorldwide } from '../../../graph/model/coverage.ts';
import { labelOf } from '../../../graph/model/paper-label.ts';
import { counted } from '../../../graph/model/phrasing.ts';
import type { Api, Paper } from '../../api/client.ts';
import { networkLayout } from '../../map/network-layout.ts';
import type { NetworkAnswer, NetworkQuestion } from '../../questions/network.ts';
import { type Kinds, kindOf } from '../../state/address.ts';
import { inField } from '../../state/answer.ts';
import { clusterOfPapers } from '../../state/belonging.ts';
import { isSystemId } from '../../state/system-id.ts';

/** The layout takes too long for more. */
const maxPapers = 500;
/** Added in each direction when a paper is expanded. */
const neighboursEachWay = 12;

export async function loadNetwork(
  kinds: Kinds,
  api: Api,
  { of, expanded }: NetworkQuestion,
  abort: AbortSignal,
): Promise<NetworkAnswer> {
  const [{ name, papers: all }, clusters, leans] = await Promise.all([
    papersOf(kinds, api, of, abort),
    api.clusters(abort),
    Promise.all(expanded.map((id) => api.leans(id, neighboursEachWay, abort))),
  ]);
  const ranked = all.toSorted((a, b) => citationsWorldwide(b) - citationsWorldwide(a));
  const first = new Set(ranked.slice(0, maxPapers).map(({ id }) => id));
  const added = leans.flatMap(({ references, citations }) => [...references, ...citations].map(({ id }) => id));
  const ids = [...new Set([...first, ...expanded, ...added])];
  const graph = ids.length === 0 ? { papers: [], citations: [] } : await api.graph(ids, abort);
  // The answer's own papers have the labels that its other picture shows.
  const own = new Map(all.map((paper) => [paper.id, paper]));
  const [papers, { citations }] = [graph.papers.map((paper) => own.get(paper.id) ?? paper), graph];
  const clusterOf = clusterOfPapers(clusters);
  const nodes = papers.map(({ id }) => ({ id, cluster: clusterOf.get(id) }));
  const before = networkLayout(
    nodes.filter(({ id }) => first.has(id)),
    citations,
  );
  const total = new Set([...ids, ...all.map(({ id }) => id)]).size;
  return {
    kind: 'network',
    key: JSON.stringify(['network', of]),
    name,
    papers: papers.map((paper) => ({ ...inField, paper, side: expanded.includes(paper.id) ? 'root' : 'field' })),
    citations: citations.map(({ citing, cited }) => ({ citing, cited, strength: 0 })),
    places: before.size === nodes.length ? before : networkLayout(nodes, citations, before),
    highlighted: null,
    truncated: total > ids.length ? { shown: ids.length, total, rule: 'the most cited' } : null,
    more: null,
    completeness: {
      papers: papers.length,
      papersWithReferences: papers.filter(({ referencesStatus }) => ['known', 'partial'].includes(referencesStatus))
        .length,
    },
    scope: null,
  };
}

async function papersOf(
  kinds: Kinds,
  api: Api,
  of: NetworkQuestion['of'],
  abort: AbortSignal,
): Promise<{ readonly name: string; readonly papers: readonly Paper[] }> {
  if (!('ask' in of)) {
    const papers = await api.papers(of, abort);
    return { name: papers.length === 1 ? labelOf(papers[0]!) : counted(papers.length, 'selected paper'), papers };
  }
  const kind = kindOf(kinds, of.ask);
  const answer = await kind.load(api, of, abort);
  const papers = kind.papers(answer).filter(({ id }) => !isSystemId(id));
  return { name: kind.title(of, answer), papers: distinctBy(papers, ({ id }) => id) };
}
