/** Why a paper stands in a plan, as a teacher would say it: what it added, and what the goal takes from it. */
import type { Paper } from '../../../answers/paper.ts';
import { hasRole, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { StudyPaper } from '../../../lineage/study/study-choice.ts';
import { isConsulted } from '../../../lineage/study/study-order.ts';
import type { Topic } from '../../../lineage/topics/topic.ts';
import type { Citation } from '../../../model/citation.ts';
import { labelOf } from '../../../model/paper-label.ts';
import { printNumber } from '../../../model/print-number.ts';
import { summaryInWords } from '../../../model/summary.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { NumberedPapers } from '../../papers/numbered-papers.ts';
import { statedReason } from '../../papers/why-descent.ts';

interface Choice {
  readonly goal: number | null;
  readonly chosen: readonly StudyPaper[];
  readonly topic: Topic;
}

export class StudyReasons {
  readonly #facts: PaperFacts;
  readonly #choice: Choice;
  readonly #papers: NumberedPapers;
  readonly #goal: Paper | null;
  readonly #insteadOf: ReadonlyMap<number, number>;
  readonly #takenByGoal: ReadonlyMap<string, Citation>;

  private constructor(papers: NumberedPapers, facts: PaperFacts, choice: Choice, citations: readonly Citation[]) {
    const { goal, chosen } = choice;
    this.#facts = facts;
    this.#choice = choice;
    this.#papers = papers;
    this.#goal = goal === null ? null : papers.paper(goal);
    this.#insteadOf = new Map(
      chosen.flatMap(({ paper, insteadOf }) => (insteadOf === undefined ? [] : [[paper, insteadOf] as const])),
    );
    const ofGoal = citations.filter(({ citing }) => citing === this.#goal?.id);
    this.#takenByGoal = new Map(ofGoal.map((citation) => [citation.cited, citation]));
  }

  static async load(
    store: GraphStore,
    papers: NumberedPapers,
    facts: PaperFacts,
    choice: Choice,
  ): Promise<StudyReasons> {
    const citations = await store.citationsAmong(papers.all().map(({ id }) => id));
    return new StudyReasons(papers, facts, choice, citations);
  }

  of(number: number): string {
    const paper = this.#papers.paper(number);
    const harder = this.#insteadOf.get(number);
    const parts = [
      (paper.addsSource === 'model' ? paper.adds : summaryInWords(paper))?.replace(/\.(?= \([^()]+\)$|$)/, ''),
      this.#taken(paper.id, harder),
      harder === undefined ? undefined : `Easier to read than ${labelOf(this.#papers.paper(harder))}`,
    ].filter((part) => part !== undefined);
    const standing = this.#standing(number, parts.length === 0 || paper.addsSource !== 'model');
    const said = parts.length === 0 && standing === undefined ? [this.#counted(paper)] : [standing, ...parts];
    const use = isConsulted(this.#facts, number) ? 'To consult, not to read through' : undefined;
    return `${[...said, use].filter((part) => part !== undefined).join('. ')}.`;
  }

  /** "Cited by 148 of the topic's 200 papers", with the part that it has in the plan. */
  #standing(paper: number, isWanted: boolean): string | undefined {
    const { goal, chosen, topic } = this.#choice;
    const { part, citedBy = 0 } = chosen.find((each) => each.paper === paper) ?? {};
    if (goal !== null || !isWanted) return undefined;
    const overview = hasRole(this.#facts, paper, 'book') ? 'A book on the topic' : 'A review of the topic';
    const kind = part === 'overview' ? overview : part === 'recent' ? 'A recent paper on the topic' : undefined;
    if (citedBy === 0) return kind;
    const cited = `by ${citedBy} of ${kind === undefined ? "the topic's" : 'its'} ${topic.members.size} papers`;
    return kind === undefined ? `Cited ${cited}` : `${kind}, cited ${cited}`;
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

  #counted({ id, counts: { worldwide = 0, citations } }: Paper): string {
    if (id === this.#goal?.id) return 'The goal of this plan';
    if (this.#takenByGoal.has(id)) {
      return `Cited by ${labelOf(this.#goal!)}${citations > 1 ? `, and by ${others(citations - 1)} in this graph` : ''}`;
    }
    if (citations > 1 && citations >= worldwide) return `Cited by ${printNumber(citations)} papers of this graph`;
    if (this.#goal !== null && worldwide <= 1) return `Close to ${labelOf(this.#goal)} in the citation graph`;
    return worldwide > 1 ? `Cited ${printNumber(worldwide)} times worldwide` : 'On the subject of this plan';
  }
}

function others(count: number): string {
  return count === 1 ? 'another' : `${printNumber(count)} others`;
}
