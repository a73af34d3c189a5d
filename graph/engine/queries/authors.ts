/** Who shaped a subject: the people behind its most cited papers. */
import type { AuthorsAnswer } from '../../answers/comparison.ts';
import type { Paper } from '../../answers/paper.ts';
import type { Subject } from '../../answers/study.ts';
import { fold } from '../../model/folding.ts';
import { surname } from '../../model/paper-label.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../memory/loaded-graph.ts';
import { subjectPapers } from '../names/topic-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';

const mostPapers = 60;

export async function authorsOf(
  store: GraphStore,
  loaded: LoadedGraph,
  { of, limit }: { readonly of: Subject; readonly limit: number },
): Promise<AuthorsAnswer> {
  const members = await subjectPapers(store, loaded, of);
  const worth = (paper: number) => members.get(paper)! * Math.log2(1 + loaded.citationCount(paper));
  const ranked = [...members.keys()].sort((a, b) => worth(b) - worth(a) || a - b).slice(0, mostPapers);
  const papers = await NumberedPapers.fetch(store, loaded, ranked);
  const people = new Map<string, { name: string; worth: number; papers: Paper[] }>();
  for (const number of ranked) {
    const paper = papers.paper(number);
    for (const { name } of paper.authors) {
      const key = `${fold(surname(name))} ${fold(name)[0] ?? ''}`;
      const person = people.get(key) ?? { name, worth: 0, papers: [] };
      people.set(key, person);
      // A paper of many authors says less of each.
      person.worth += worth(number) / Math.sqrt(paper.authors.length);
      person.papers.push(paper);
      if (name.length > person.name.length) person.name = name;
    }
  }
  const items = [...people.values()].sort((a, b) => b.worth - a.worth || (a.name < b.name ? -1 : 1)).slice(0, limit);
  return {
    of,
    items: items.map(({ name, papers: own }) => ({ name, papers: own })),
    completeness: completenessOf(papers.all()),
    ...scopeIfAny(loaded),
  };
}
