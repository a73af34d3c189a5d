/** What a reader waits for after a paper was added to the graph, and after it went again. */
import type { ChangingEngine } from '../../../graph/engine/open-engine.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { GraphChanges } from '../../../graph/store/graph-store.ts';
import { aboutPapers, aboutTopics, type Subjects } from './questions.ts';

const arrived: StoredPaper = {
  id: 'title:0000000000000000',
  title: 'A Paper That Came Today',
  shortNames: [],
  year: 2026,
  publishedOn: null,
  authors: [{ name: 'Alfa Mike' }],
  venue: null,
  type: 'article-journal',
  abstract: null,
  identifiers: {},
  url: null,
  status: 'full',
  referencesStatus: 'known',
  reportedReferenceCount: null,
};

export async function askAfterChanges(
  engine: ChangingEngine,
  subjects: Subjects,
  measure: (question: string, ask: () => Promise<unknown>) => Promise<void>,
): Promise<void> {
  const citations = subjects.papers.map((cited) => ({ citing: arrived.id, cited, sources: ['s2'] }));
  const changes: Readonly<Record<string, GraphChanges>> = {
    'a paper came': { papers: [arrived], citations },
    'it went again': { removePapers: [arrived.id] },
  };
  for (const [change, content] of Object.entries(changes)) {
    await engine.store.apply(content);
    await measure(`${change}: the first tree`, () => aboutPapers['family tree down']!(engine, subjects, 1));
    await measure(`${change}: the first plan`, () => aboutPapers['plan of a paper']!(engine, subjects, 1));
    await measure(`${change}: the first name`, () => aboutTopics['meanings of a name']!(engine, subjects, 1));
  }
  for (const [change, content] of Object.entries(changes)) {
    await measure(`${change} in a job: the job`, () => engine.whileChanging(() => engine.store.apply(content)));
    await measure(`${change} in a job: the first tree`, () => aboutPapers['family tree down']!(engine, subjects, 1));
  }
}
