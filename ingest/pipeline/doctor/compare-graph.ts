/**
 * Holds a graph against the library that it follows: papers, the names that lead to them, citations and lists. Reads a part of
 * both at a time, so that memory does not grow with them.
 */

import { chunks } from '../../../graph/model/arrays.ts';
import type { Citation } from '../../../graph/model/citation.ts';
import { canonicalJson } from '../../../graph/sqlite/documents.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';
import type { Library } from '../../library/library.ts';
import type { FollowedPapers } from '../../library/papers/paper-evidence.ts';
import { listContents } from '../list-contents.ts';

export interface GraphDifferences {
  /** Ids of papers that the graph lacks, or has otherwise: they themselves, a name of theirs, or what they cite. */
  readonly papers: readonly string[];
  /** Ids of papers that only the graph has. */
  readonly unknown: readonly string[];
  /** Ids of lists that differ, or that only one of both has. */
  readonly lists: readonly string[];
}

const papersAtOnce = 1_000;

export async function compareGraph(library: Library, graph: GraphStore): Promise<GraphDifferences> {
  const papers: string[] = [];
  let known = 0;
  for (const ids of chunks(library.papers.allIds(), papersAtOnce)) {
    papers.push(...(await differingPapers(library.papers.followed(ids), graph)));
    known += ids.length;
  }
  const hasOthers = (await graph.size()).papers > known - papers.length;
  return {
    papers,
    unknown: hasOthers ? await unknownPapers(library, graph) : [],
    lists: await differingLists(library, graph),
  };
}

async function differingPapers({ papers, aliases, citations }: FollowedPapers, graph: GraphStore): Promise<string[]> {
  const own = new Set(papers.map(({ id }) => id));
  const stored = await graph.papers([...own]);
  const named = await graph.resolve(aliases.map(({ alias }) => alias));
  const wronglyNamed = new Set(
    aliases.filter(({ alias, paper }) => named.get(alias) !== paper).map(({ paper }) => paper),
  );
  const wanted = byCiting(citations);
  const ends = new Set([...own, ...citations.map(({ cited }) => cited)]);
  const found = byCiting((await graph.citationsAmong([...ends])).filter(({ citing }) => own.has(citing)));
  const isSame = (paper: FollowedPapers['papers'][number]) => {
    const { counts, ...row } = stored.get(paper.id) ?? { counts: null };
    const cites = wanted.get(paper.id) ?? new Set();
    // A citation of a paper that the library does not name here shows in the count alone.
    const isCitingSame = counts?.references === cites.size && sameMembers(cites, found.get(paper.id) ?? new Set());
    // Neo4j does not tell an empty group of fields from a missing one.
    const empty = { print: {}, notes: {} };
    return (
      asText({ ...empty, ...row }) === asText({ ...empty, ...paper }) && !wronglyNamed.has(paper.id) && isCitingSame
    );
  };
  return papers.filter((paper) => !isSame(paper)).map(({ id }) => id);
}

function byCiting(citations: readonly Citation[]): Map<string, Set<string>> {
  const texts = new Map<string, Set<string>>();
  for (const citation of citations) {
    const known = texts.get(citation.citing) ?? new Set();
    texts.set(citation.citing, known.add(asText(citation)));
  }
  return texts;
}

function sameMembers(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  return one.size === other.size && [...one].every((member) => other.has(member));
}

async function unknownPapers(library: Library, graph: GraphStore): Promise<string[]> {
  const unknown: string[] = [];
  for await (const papers of graph.allPapers()) {
    const ids = papers.map(({ id }) => id);
    const found = library.papers.find(ids);
    unknown.push(...ids.filter((id) => found.get(id)?.id !== id));
  }
  return unknown;
}

async function differingLists(library: Library, graph: GraphStore): Promise<string[]> {
  const ids = new Set([...library.lists.all(), ...(await graph.lists())].map(({ id }) => id));
  const differing: string[] = [];
  for (const id of [...ids].sort()) {
    if (asText(await graph.list(id)) !== asText(listContents(library, id))) differing.push(id);
  }
  return differing;
}

/** A server keeps no half surrogate pairs, which JSON writes as an escape. */
function asText(row: unknown): string {
  return row === undefined ? '' : canonicalJson(row).replaceAll(/\\ud[89a-f][0-9a-f]{2}/g, '\ufffd');
}
