/** Who shaped a subject: the people behind its most cited papers. */
import type { AuthorsAnswer } from '../../answers/comparison.ts';
import type { Subject } from '../../answers/study.ts';
import { topicCitations } from '../../lineage/study/topic-choice.ts';
import { authorshipsOf, authorsOf as peopleOf } from '../../names/authors.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../memory/loaded-graph.ts';
import { subjectTopic } from '../names/topic-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';

const mostPapers = 60;

export async function authorsOf(
  store: GraphStore,
  loaded: LoadedGraph,
  { of, limit }: { readonly of: Subject; readonly limit: number },
): Promise<AuthorsAnswer> {
  const topic = await subjectTopic(store, loaded, of);
  const members = topicCitations(loaded.graph, await loaded.facts([]), topic, loaded.citationCount);
  const worth = (paper: number) => members.get(paper)!.weight * Math.log2(1 + members.get(paper)!.citations);
  const ranked = [...members.keys()].sort((a, b) => worth(b) - worth(a) || a - b).slice(0, mostPapers);
  const papers = await NumberedPapers.fetch(store, loaded, ranked);
  const numbers = new Map(ranked.map((number) => [papers.paper(number).id, number]));
  const people = peopleOf(ranked.flatMap((number) => authorshipsOf(papers.paper(number)))).map(({ name, written }) => {
    const own = ranked.filter((number) => written.some(({ paper }) => numbers.get(paper) === number));
    // A paper of many authors says less of each.
    const sum = own.reduce((all, number) => all + worth(number) / Math.sqrt(papers.paper(number).authors.length), 0);
    return { name, worth: sum, papers: own.map((number) => papers.paper(number)) };
  });
  const items = people.sort((a, b) => b.worth - a.worth || (a.name < b.name ? -1 : 1)).slice(0, limit);
  return {
    of,
    items: items.map(({ name, papers: own }) => ({ name, papers: own })),
    completeness: completenessOf(papers.all()),
    ...scopeIfAny(loaded),
  };
}
