/** Measures what to read before a paper, with the reasons: a question that touches more of the graph than it shows. */
import { toFacts } from '../../../graph/engine/memory/load-facts.ts';
import type { CitationGraph } from '../../../graph/lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../../graph/lineage/facts/paper-facts.ts';
import { explain } from '../../../graph/lineage/study/prerequisites-why.ts';
import { beforePaper } from '../../../graph/lineage/study/study-choice.ts';
import { knownPapers } from '../answers/known-papers.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { quantile, wallMsOf } from '../measure.ts';
import type { Recorder } from './recorder.ts';

const questions = 150;
const shown = { limit: 20 };

export async function measurePrerequisites(recorder: Recorder): Promise<void> {
  if (!recorder.wants('prerequisites')) return;
  const { graph } = recorder;
  const facts = await factsWithoutTitles(graph);
  const random = randomNumbers(5);
  const ask = (paper: number) => {
    const chosen = beforePaper(graph, facts, paper, shown).map(({ paper: older }) => older);
    explain(graph, [paper], chosen);
  };
  const papers = Array.from({ length: questions }, () => Math.floor(random() * graph.paperCount));
  // The least of some runs, since another program may take the processor in the middle of one.
  const times = papers.map((paper) => Math.min(...Array.from({ length: 4 }, () => wallMsOf(() => ask(paper)))));
  recorder.figure('prerequisitesP95Ms', quantile(times, 0.95));
}

/** The datasets know who cites whom, and no more. */
async function factsWithoutTitles(graph: CitationGraph): Promise<PaperFacts> {
  const facts = toFacts(graph, await knownPapers(graph, [], []));
  return { ...facts, isReadable: new Uint8Array(graph.paperCount).fill(1) };
}
