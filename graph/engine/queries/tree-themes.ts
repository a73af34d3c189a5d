/** The themes of a family tree as answers show them: named, each with the paper to start with. */
import type { Theme } from '../../answers/lineage.ts';
import { unknownYear } from '../../lineage/arrays/citation-graph.ts';
import type { TreePaper } from '../../lineage/descent/family-tree.ts';
import { minThemedPapers, themesOf } from '../../lineage/descent/themes.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import { hasWords } from '../../lineage/facts/title-words.ts';
import { labelOf } from '../../model/paper-label.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import type { NumberedPapers } from '../papers/numbered-papers.ts';
import { groupNames, headingOf } from './clusters/group-names.ts';

/** A paper whose title has its theme's name shows best what the theme is about. */
const namesakeBonus = 1.6;
/** A theme is named from its best papers, which are those that readers see. */
const namedFrom = 30;

export interface ThemedTree {
  /** All papers, before the limit: themes do not change with it. */
  readonly whole: readonly TreePaper[];
  readonly worth: ReadonlyMap<number, number>;
  readonly shown: ReadonlySet<number>;
  readonly papers: NumberedPapers;
}

export async function treeThemes(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  { whole, worth, shown, papers }: ThemedTree,
): Promise<Theme[]> {
  if (shown.size < minThemedPapers) return [];
  const themes = themesOf(loaded.graph, facts, whole, worth);
  const members = themes.map((scores) => [...scores.keys()].sort((a, b) => scores.get(b)! - scores.get(a)! || a - b));
  const names = await groupNames(
    store,
    loaded,
    facts,
    members.map((own) => own.slice(0, namedFrom)),
    2,
  );
  return themes.flatMap((scores, at): Theme[] => {
    const isNamesake = (paper: number) => names[at]!.some((term) => hasWords(facts.titles, paper, term));
    const best = members[at]!.filter((paper) => shown.has(paper))
      .map((paper) => ({ paper, score: scores.get(paper)! * (isNamesake(paper) ? namesakeBonus : 1) }))
      .sort((a, b) => b.score - a.score || a.paper - b.paper)
      .map(({ paper }) => paper);
    if (best[0] === undefined) return [];
    const years = members[at]!.map((paper) => loaded.graph.years[paper]!).filter((year) => year !== unknownYear);
    return [
      {
        name: headingOf(names[at]!) || `Around ${labelOf(papers.paper(best[0]))}`,
        papers: papers.ids(best),
        first: papers.id(best[0]),
        size: scores.size,
        years: years.length === 0 ? null : { from: Math.min(...years), to: Math.max(...years) },
      },
    ];
  });
}
