/**
 * How one paper led to another: chains of citations between the two, whichever is the newer, and the papers that connect
 * them when direction does not matter.
 */
import type { PathsAnswer, PathsQuery } from '../../answers/paths.ts';
import { tellingPaths } from '../../lineage/descent/telling-paths.ts';
import { type Chains, withChains } from '../../lineage/paths/between.ts';
import { connectors } from '../../lineage/paths/connectors.ts';
import { kShortestPaths, longestPath } from '../../lineage/paths/ranked-paths.ts';
import { shortestPaths } from '../../lineage/paths/shortest-paths.ts';
import type { Citation } from '../../model/citation.ts';
import { StemmaError } from '../../model/errors.ts';
import { labelsOf } from '../../model/paper-label.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf, scopeOf } from '../memory/loaded-graph.ts';
import { findPaper } from '../names/find-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';
import { stepInWords } from '../papers/why-descent.ts';

/** @throws StemmaError `not-found` for either end, `bad-input` when they are the same paper */
export async function pathsBetween(store: GraphStore, loaded: LoadedGraph, query: PathsQuery): Promise<PathsAnswer> {
  const from = numberOf(loaded, (await findPaper(store, query.from)).id);
  const to = numberOf(loaded, (await findPaper(store, query.to)).id);
  if (from === to)
    throw new StemmaError('bad-input', `"from" and "to" are the same paper, ${loaded.graph.ids.at(from)}.`);
  const { graph } = loaded;
  // Numbers follow lineage: only the larger can lead to the smaller along references.
  const [newer, older] = from > to ? [from, to] : [to, from];
  const oriented = (path: readonly number[]) => (from === newer ? [...path] : [...path].reverse());
  const shortest = shortestPaths(graph, newer, older);
  const isWhole = loaded.scope === null;
  const facts = isWhole ? await loaded.facts([]) : null;
  const read = (between: Chains) => ({
    chains: facts === null ? kShortestPaths(between, query.limit) : tellingPaths(graph, facts, between, query.limit),
    longest: oriented(longestPath(between)),
    twoShortest: kShortestPaths(between, 2),
  });
  const { chains = [], longest = [], twoShortest = [] } = (shortest && withChains(graph, newer, older, read)) ?? {};
  const paths = chains.map(oriented);
  const joining = isWhole ? (connectors(graph, from, to, { limit: query.limit })?.connectors ?? []) : [];
  const named = [from, to, ...paths.flat(), ...longest, ...joining.flatMap(({ paper, path }) => [paper, ...path])];
  const papers = await NumberedPapers.fetch(store, loaded, named);
  const all = papers.all();
  const citations = await store.citationsAmong(all.map(({ id }) => id));
  const onChains = new Set(papers.ids(paths.flat()));
  return {
    from: papers.paper(from),
    to: papers.paper(to),
    direction: shortest === undefined ? null : from === newer ? 'older' : 'newer',
    distance: shortest?.distance ?? null,
    shortestCount: shortest?.count ?? 0,
    paths: paths.map((path) => papers.ids(path)),
    through: papers.ids(sharedBetween(paths)),
    isDirect: shortest?.distance === 1,
    steps: stepsOf(
      chains.map((path) => papers.ids(path)),
      citations,
      labelsOf(all.filter(({ id }) => onChains.has(id))),
    ),
    longest: papers.ids(longest),
    connectors: joining.map(({ paper, path, ...rest }) => ({
      paper: papers.paper(paper),
      ...rest,
      path: papers.ids(path),
    })),
    papers: all,
    citations,
    completeness: completenessOf(all),
    scope: scopeOf(loaded, approximateIn(loaded, twoShortest)),
  };
}

/** What all chains have in common but their ends. */
function sharedBetween(paths: readonly (readonly number[])[]): number[] {
  const [first = [], ...others] = paths;
  return first.slice(1, -1).filter((paper) => others.every((path) => path.includes(paper)));
}

function stepsOf(
  chains: readonly (readonly string[])[],
  citations: readonly Citation[],
  labels: ReadonlyMap<string, string>,
): PathsAnswer['steps'] {
  const known = new Map(citations.map((citation) => [`${citation.citing} ${citation.cited}`, citation]));
  const pairs = chains.flatMap((path) => path.slice(1).map((cited, at) => `${path[at]} ${cited}`));
  return [...new Set(pairs)].flatMap((pair) => {
    const citation = known.get(pair);
    return citation === undefined ? [] : [stepInWords(citation, labels)];
  });
}

/**
 * On a scope, chains are known up to a length, and the shortest are given. The whole graph gives those that tell most, which may be
 * others wherever there is a choice.
 */
function approximateIn({ scope }: LoadedGraph, [shortest, another]: readonly (readonly number[])[]): string[] {
  if (scope === null) return [];
  const chosen = ['paths', 'through', 'steps'];
  const known = scope.chainsUpTo ?? Number.POSITIVE_INFINITY;
  if (known === Number.POSITIVE_INFINITY) return another === undefined ? [] : chosen;
  const isFound = shortest !== undefined && shortest.length - 1 <= known;
  return [...(isFound ? [] : ['direction', 'distance', 'shortestCount']), ...chosen, 'longest'];
}
