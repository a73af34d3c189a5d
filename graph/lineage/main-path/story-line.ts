/**
 * Chooses the few papers that tell how a subject developed, from older to newer ones.
 *
 * Differs from `main-path.ts` in its weights. Search path counts favour the longest chain, most of whose steps are citations in
 * passing. Here a step weighs what the newer paper is worth, times how surely it comes from the older one (`descent.ts`). Key
 * routes join the best papers that the main path misses. Where most of the best papers have no known references, as in a database
 * export, no path leads through them: the story is then these papers, with whatever links are known.
 */
import { type CitationGraph, referenceCount } from '../arrays/citation-graph.ts';
import { referencesAmong } from '../arrays/lineage-dag.ts';
import { Descent, type DescentFacts, type DescentScore } from '../descent/descent.ts';

export interface StoryLink {
  readonly citing: number;
  readonly cited: number;
  readonly score: DescentScore;
  /** In (0, 1]: its score beside that of the citing paper's strongest reference, times its certainty. */
  readonly strength: number;
}

export interface StoryLine {
  /** Oldest first. */
  readonly papers: readonly number[];
  /** Oldest first; empty without citations. */
  readonly main: readonly number[];
  /** Those of the main path, then one for each paper beside it that a known citation joins. */
  readonly links: readonly StoryLink[];
}

type Worth = ReadonlyMap<number, number>;
/** By citing paper, ascending; each paper's strongest reference first. */
type Links = ReadonlyMap<number, readonly StoryLink[]>;

/** Candidates for each paper of the story. */
const choice = 5;
/** The part of the story that the main path may take. */
const mainShare = 2 / 3;
/** A step must weigh this part of a usual paper's worth to lengthen the main path. */
const stepCost = 0.55;
/** Points of descent that halve a link's strength. */
const halving = 4;

/** @param worth of the subject's papers, above 0 */
export function storyLine(graph: CitationGraph, facts: DescentFacts, worth: Worth, limit: number): StoryLine {
  const ranked = [...worth].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(([paper]) => paper);
  const best = ranked.slice(0, limit);
  const tell = (candidates: readonly number[]) => {
    const links = linksAmong(graph, facts, candidates);
    const cost = stepCost * (worth.get(best.at(-1)!) ?? 0);
    const steps = heaviestPath(links, worth, Math.max(1, Math.round(mainShare * limit) - 1), cost);
    return { links, steps, main: steps.length === 0 ? [] : [steps[0]!.cited, ...steps.map(({ citing }) => citing)] };
  };
  if (2 * best.filter((paper) => referenceCount(graph, paper) > 0).length >= best.length) {
    const { links, steps, main } = tell(ranked.slice(0, choice * limit));
    const joining = [...steps, ...keyRoutes(links, new Set(main), worth, limit)];
    const papers = [...new Set(joining.flatMap(({ citing, cited }) => [citing, cited]))].sort((a, b) => a - b);
    if (papers.length >= mainShare * best.length) return { papers, main, links: joining };
  }
  const { links, steps, main } = tell(best);
  const others = [...links].flatMap(([citing, [strongest]]) => (main.includes(citing, 1) ? [] : (strongest ?? [])));
  return { papers: best.sort((a, b) => a - b), main, links: [...steps, ...others] };
}

function linksAmong(graph: CitationGraph, facts: DescentFacts, papers: readonly number[]): Links {
  return new Map(
    [...referencesAmong(graph, papers, 'lineage')].map(([citing, references]) => {
      const descent = new Descent(graph, facts, citing);
      const scored = references.map((cited) => ({ citing, cited, score: descent.from(cited) }));
      const best = Math.max(...scored.map(({ score }) => score.total));
      const links = scored.map((link) => ({
        ...link,
        strength: Math.sqrt(link.score.certainty) * 2 ** ((link.score.total - best) / halving),
      }));
      return [citing, links.sort((a, b) => b.strength - a.strength || b.cited - a.cited)];
    }),
  );
}

/** Extends the best path to each paper by one step a round. */
function heaviestPath(links: Links, worth: Worth, maxSteps: number, cost: number): readonly StoryLink[] {
  type Path = { readonly weight: number; readonly steps: readonly StoryLink[] };
  const heavier = (a: Path | undefined, b: Path): Path => (a === undefined || b.weight > a.weight ? b : a);
  let paths = new Map<number, Path>(
    [...links.keys()].map((paper) => [paper, { weight: worth.get(paper)!, steps: [] }]),
  );
  let best: Path | undefined;
  for (let round = 0; round < maxSteps; round++) {
    const longer = new Map<number, Path>();
    for (const link of [...links.values()].flat()) {
      const before = paths.get(link.cited);
      if (before === undefined) continue;
      const weight = before.weight + worth.get(link.citing)! * link.strength - cost;
      longer.set(link.citing, heavier(longer.get(link.citing), { weight, steps: [...before.steps, link] }));
    }
    for (const path of longer.values()) best = heavier(best, path);
    paths = longer;
  }
  return best?.steps ?? [];
}

/** Adds the papers that are worth most and surely joined to those chosen. */
function keyRoutes(links: Links, chosen: Set<number>, worth: Worth, limit: number): StoryLink[] {
  const added: StoryLink[] = [];
  const all = [...links.values()].flat();
  // Ten variants of one paper tell less than a few, and what came of them.
  const crowding = ({ cited }: StoryLink): number => 1 + added.filter((link) => link.cited === cited).length / 3;
  while (chosen.size < limit) {
    const [best] = all
      .filter(({ citing, cited }) => chosen.has(citing) !== chosen.has(cited))
      .map((link) => ({ link, paper: chosen.has(link.cited) ? link.citing : link.cited }))
      .map((each) => ({ ...each, weight: (worth.get(each.paper)! * (1 + each.link.strength)) / crowding(each.link) }))
      .sort((a, b) => b.weight - a.weight);
    if (best === undefined) break;
    chosen.add(best.paper);
    added.push(best.link);
  }
  return added;
}
