/** Says what the subjects of an answer are: from the bundled concepts, else in the words of a paper. */
import type { Statement } from '../../answers/paper.ts';
import type { Subject } from '../../answers/study.ts';
import { findDefinition } from '../../model/definition.ts';
import { nameVariants } from '../../questions/names.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import type { KnownConcepts } from '../names/known-concepts.ts';
import { toPaper } from '../papers/to-paper.ts';

/** Papers of a topic in which a definition is looked for. */
const searched = 80;

/** Of two subjects, the difference comes first. */
export async function openingOf(
  store: GraphStore,
  concepts: KnownConcepts,
  subjects: readonly Subject[],
): Promise<Statement[]> {
  const names = subjects.map(({ text }) => nameVariants(text)[0]!.text);
  const known = await Promise.all(
    subjects.map(({ kind }, at) => (kind === 'topic' || kind === 'paper' ? concepts.called(names[at]!) : undefined)),
  );
  const written = async (text: string, ids: readonly string[]): Promise<Statement> => ({
    text,
    source: 'model',
    papers: (await inOrder(store, ids)).map((paper) => toPaper(paper, paper.counts)),
  });
  const [first, second] = known;
  const difference = first && second && (first.differences?.[second.name] ?? second.differences?.[first.name]);
  const statements = await Promise.all([
    ...(difference === undefined ? [] : [written(difference, [first!.ids[0]!, second!.ids[0]!])]),
    ...subjects.map((subject, at) => {
      const concept = known[at];
      if (concept !== undefined) return written(concept.says, concept.ids);
      return subject.kind === 'topic' ? quotedDefinition(store, names[at]!, subject.papers) : undefined;
    }),
  ]);
  return statements.filter((statement) => statement !== undefined);
}

/** The plainest definition; of several, that of the most typical paper. */
async function quotedDefinition(
  store: GraphStore,
  term: string,
  ids: readonly string[],
): Promise<Statement | undefined> {
  const papers = await inOrder(store, ids.slice(0, searched));
  const citations = await store.citationsAmong(papers.map(({ id }) => id));
  const texts = papers.flatMap((paper) => [
    { paper, text: paper.abstract ?? '', source: 'abstract' as const },
    ...citations.flatMap(({ citing, quote }) => (citing === paper.id && quote ? [{ paper, ...quote }] : [])),
  ]);
  const [best] = texts
    .flatMap((each) => {
      const found = findDefinition(each.text, term);
      return found === undefined ? [] : [{ ...each, ...found }];
    })
    .sort((a, b) => a.rank - b.rank);
  return best && { text: best.sentence, source: best.source, papers: [toPaper(best.paper, best.paper.counts)] };
}

async function inOrder(store: GraphStore, ids: readonly string[]): Promise<CountedPaper[]> {
  const papers = await store.papers(ids);
  return [...new Set(ids)].flatMap((id) => papers.get(id) ?? []);
}
