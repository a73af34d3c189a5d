/** From which paper each paper of a plan comes, and what it takes from it, in words. */
import type { Plan } from '../../../answers/study.ts';
import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { PlanTree } from '../../../lineage/study/plan-tree.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { NumberedPapers } from '../../papers/numbered-papers.ts';
import { measuredReason } from '../../papers/why-descent.ts';

interface PlanOnGraph {
  readonly graph: CitationGraph;
  readonly facts: PaperFacts;
  readonly papers: NumberedPapers;
  readonly tree: PlanTree;
}

export class PlanOrigins {
  readonly #plan: PlanOnGraph;
  readonly #taken: ReadonlyMap<string, string>;

  private constructor(plan: PlanOnGraph, taken: ReadonlyMap<string, string>) {
    this.#plan = plan;
    this.#taken = taken;
  }

  static async load(store: GraphStore, plan: PlanOnGraph): Promise<PlanOrigins> {
    const citations = await store.citationsAmong(plan.papers.all().map(({ id }) => id));
    const taken = citations.flatMap(({ citing, cited, takes }) =>
      takes === undefined ? [] : [[`${citing} ${cited}`, takes] as const],
    );
    return new PlanOrigins(plan, new Map(taken));
  }

  of(paper: number): Pick<Plan['basis'][number], 'parent' | 'takes' | 'evidence'> {
    const { graph, facts, papers, tree } = this.#plan;
    const origin = tree.origins.get(paper);
    if (origin === undefined) return { parent: null, takes: null };
    const parent = papers.id(origin.parent);
    const stated = this.#taken.get(`${papers.id(paper)} ${parent}`);
    if (stated !== undefined) return { parent, takes: stated };
    const evidence = measuredReason(graph, facts, [paper, origin.parent], origin.score);
    return { parent, takes: evidence, evidence };
  }
}
