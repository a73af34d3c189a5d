/** What is wrong with a graph, in words; with `mend`, the library's word is written over it. */
import { isStemmaError } from '../../../graph/model/errors.ts';
import { someOf } from '../../../graph/model/phrasing.ts';
import { printNumber } from '../../../graph/model/print-number.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { followIfThere } from '../follow-library.ts';
import { compareGraph, type GraphDifferences } from './compare-graph.ts';
import type { Finding } from './finding.ts';

/** A graph of a server that cannot be reached is a finding, not a failure. */
export async function checkGraph(
  { library, graph, systems = [] }: Omit<Stores, 'library'> & { readonly library: Library | null },
  mend: boolean,
): Promise<Finding[]> {
  try {
    if (library === null) return [noLibrary, ...(await handMade(graph))];
    const { graphBehind } = await followIfThere({ library, graph, systems });
    if (graphBehind !== null) return [unreachable(graphBehind)];
    return [...(await compared({ library, graph, systems }, mend)), ...(await handMade(graph))];
  } catch (error) {
    if (isStemmaError(error) && error.code === 'store-unavailable') return [unreachable(error.message)];
    throw error;
  }
}

const noLibrary: Finding = {
  state: 'note',
  found: 'This machine has no library, so that the graph cannot be held against it.',
  advice: 'Run stemma doctor where lists are ingested.',
};

function unreachable(message: string): Finding {
  return {
    state: 'open',
    found: `The graph was not checked. ${message}`,
    advice: 'Run stemma doctor again when it is back.',
  };
}

async function compared(stores: Stores, mend: boolean): Promise<Finding[]> {
  const { library, graph } = stores;
  const { unknown, ...differing } = await compareGraph(library, graph);
  // People add papers to a graph in a server. Nobody does in our own file.
  const isOurs = graph.kind === 'sqlite';
  const others: Finding[] = isOurs || unknown.length === 0 ? [] : [addedByHand(unknown)];
  const wrong = { ...differing, papers: [...differing.papers, ...(isOurs ? unknown : [])] };
  if (wrong.papers.length + wrong.lists.length === 0) return others;
  if (mend) {
    await library.transaction(async ({ notes }) => notes.note(wrong));
    await followIfThere(stores);
  }
  return [inWords(wrong, mend), ...others];
}

function inWords({ papers, lists }: Omit<GraphDifferences, 'unknown'>, isMended: boolean): Finding {
  const parts = [
    ...(papers.length === 0 ? [] : [`${printNumber(papers.length)} of its papers (${someOf(papers)})`]),
    ...(lists.length === 0 ? [] : [`${printNumber(lists.length)} of its lists (${someOf(lists)})`]),
  ];
  return {
    state: isMended ? 'mended' : 'open',
    found: `The graph differs from the library in ${parts.join(' and ')}.`,
    advice: isMended
      ? null
      : 'stemma doctor --mend writes them as the library has them, over what was changed by hand.',
  };
}

function addedByHand(ids: readonly string[]): Finding {
  return {
    state: 'note',
    found: `The library does not know ${printNumber(ids.length)} of the graph's papers: ${someOf(ids)}.`,
    advice: 'They were added by hand, and stay. Remove them in Neo4j if nobody needs them.',
  };
}

async function handMade(graph: GraphStore): Promise<Finding[]> {
  const nodes = await graph.passedOver();
  if (nodes.length === 0) return [];
  const names = nodes.map(({ label, name }) => `:${label} "${name}"`);
  return [
    {
      state: 'note',
      found: `No answer has these nodes, because they have no id: ${someOf(names, 20)}.`,
      advice: 'Set the property id of those that are to count, as doi:10.1145/279227.279229, or remove them in Neo4j.',
    },
  ];
}
