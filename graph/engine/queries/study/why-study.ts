/** Why a paper stands in a plan, as a teacher would say it: what it added, and what the goal takes from it. */
import type { Paper } from '../../../answers/paper.ts';
import type { StudyPaper } from '../../../lineage/study/study-choice.ts';
import type { Citation } from '../../../model/citation.ts';
import { labelOf } from '../../../model/paper-label.ts';
import { summaryInWords } from '../../../model/summary.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { NumberedPapers } from '../../papers/numbered-papers.ts';
import { statedReason } from '../../papers/why-descent.ts';

export class StudyReasons {
  readonly #papers: NumberedPapers;
  readonly #goal: Paper | null;
  readonly #insteadOf: ReadonlyMap<number, number>;
  readonly #takenByGoal: ReadonlyMap<string, Citation>;
  readonly #citers = new Map<string, number>();

  private constructor(
    papers: NumberedPapers,
    { goal, chosen }: { readonly goal: number | null; readonly chosen: readonly StudyPaper[] },
    citations: readonly Citation[],
  ) {
    this.#papers = papers;
    this.#goal = goal === null ? null : papers.paper(goal);
    this.#insteadOf = new Map(
      chosen.flatMap(({ paper, insteadOf }) => (insteadOf === undefined ? [] : [[paper, insteadOf] as const])),
    );
    const ofGoal = citations.filter(({ citing }) => citing === this.#goal?.id);
    this.#takenByGoal = new Map(ofGoal.map((citation) => [citation.cited, citation]));
    const planned = new Set([this.#goal?.id, ...chosen.map(({ paper }) => papers.id(paper))]);
    for (const { citing, cited } of citations)
      if (planned.has(citing)) this.#citers.set(cited, (this.#citers.get(cited) ?? 0) + 1);
  }

  static async load(
    store: GraphStore,
    papers: NumberedPapers,
    plan: { readonly goal: number | null; readonly chosen: readonly StudyPaper[] },
  ): Promise<StudyReasons> {
    const citations = await store.citationsAmong(papers.all().map(({ id }) => id));
    return new StudyReasons(papers, plan, citations);
  }

  of(number: number): string {
    const paper = this.#papers.paper(number);
    const harder = this.#insteadOf.get(number);
    const parts = [
      (paper.addsSource === 'model' ? paper.adds : summaryInWords(paper))?.replace(/\.(?= \([^()]+\)$|$)/, ''),
      this.#taken(paper.id, harder),
      harder === undefined ? undefined : `Easier to read than ${labelOf(this.#papers.paper(harder))}`,
    ].filter((part) => part !== undefined);
    return parts.length === 0 ? this.#counted(paper) : `${parts.join('. ')}.`;
  }

  /** "Raft is an alternative to it: the same agreement through a strong leader". */
  #taken(id: string, harder: number | undefined): string | undefined {
    if (this.#goal === null || id === this.#goal.id) return undefined;
    const own = this.#takenByGoal.get(id);
    const citation =
      own?.takes === undefined && harder !== undefined ? this.#takenByGoal.get(this.#papers.id(harder)) : own;
    const isReason = citation?.takes !== undefined && citation.how !== 'background' && citation.how !== 'compares';
    return isReason ? `${labelOf(this.#goal)} ${statedReason(citation)}` : undefined;
  }

  #counted({ id, counts: { worldwide = 0 } }: Paper): string {
    if (id === this.#goal?.id) return 'The goal of this plan.';
    const citers = this.#citers.get(id) ?? 0;
    if (this.#takenByGoal.has(id)) {
      return `Cited by ${labelOf(this.#goal!)}${citers > 1 ? `, and by ${others(citers - 1)} of this plan` : ''}.`;
    }
    if (citers > 0) return citers === 1 ? 'One paper of this plan cites it.' : `${citers} papers of this plan cite it.`;
    if (this.#goal !== null) return `Close to ${labelOf(this.#goal)} in the citation graph.`;
    return worldwide > 1 ? `Cited ${worldwide.toLocaleString('en')} times worldwide.` : 'On the subject of this plan.';
  }
}

function others(count: number): string {
  return count === 1 ? 'another' : `${count} others`;
}
