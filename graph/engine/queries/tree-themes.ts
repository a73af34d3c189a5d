/** The themes of a family tree as answers show them: named, each with the paper to start with. */
import type { Theme } from '../../answers/lineage.ts';
import { pictureLabel } from '../../layout/picture-labels.ts';
import { unknownYear } from '../../lineage/arrays/citation-graph.ts';
import type { TreePaper } from '../../lineage/descent/family-tree.ts';
import { minThemedPapers, themeCount, themesOf } from '../../lineage/descent/themes.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import type { NumberedPapers } from '../papers/numbered-papers.ts';
import { groupNames, headingOf } from './clusters/group-names.ts';

/** A paper that its theme's name fits shows best what the theme is about: its score is multiplied by up to 1 plus this. */
const fitBonus = 5;
/** A name that fits less of its theme would mislead. */
const minCoverage = 0.08;
/** A group that is this small a share of the tree, and whose name fits less of it than this, is a remainder and no line of work. */
const remainder = { share: 0.12, coverage: 0.18 } as const;
/** The paper to start with has the theme's name at least in its abstract, if any paper does. */
const minFirstFit = 0.35;
/** A theme whose papers have less relevance on average has left the subject, and comes last. */
const minRelevance = 0.25;

export interface ThemedTree {
  /** All papers, before the limit: themes do not change with it. */
  readonly whole: readonly TreePaper[];
  readonly worth: ReadonlyMap<number, number>;
  readonly relevance: ReadonlyMap<number, number> | undefined;
  readonly shown: ReadonlySet<number>;
  readonly papers: NumberedPapers;
}

export async function treeThemes(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  { whole, worth, relevance, shown, papers }: ThemedTree,
): Promise<Theme[]> {
  if (shown.size < minThemedPapers) return [];
  const isAside = (theme: ReadonlyMap<number, number>): number =>
    Number([...theme.keys()].reduce((sum, paper) => sum + (relevance?.get(paper) ?? 1), 0) < minRelevance * theme.size);
  const themes = themesOf(loaded.graph, facts, whole, worth).sort((a, b) => isAside(a) - isAside(b));
  const members = themes.map((scores) => [...scores.keys()].sort((a, b) => scores.get(b)! - scores.get(a)! || a - b));
  const names = await groupNames(store, loaded, facts, members, { maxJoined: 2, isRanked: true });
  const isRemainder = (at: number): boolean =>
    members[at]!.length < remainder.share * whole.length && names[at]!.coverage < remainder.coverage;
  const hasEnough = themes.filter((_, at) => !isRemainder(at)).length >= themeCount.min;
  return themes.flatMap((scores, at): Theme[] => {
    const { terms, fits, coverage } = names[at]!;
    const best = members[at]!.filter((paper) => shown.has(paper))
      .map((paper) => ({ paper, score: scores.get(paper)! * (1 + fitBonus * fits.get(paper)!) }))
      .sort((a, b) => b.score - a.score || a.paper - b.paper)
      .map(({ paper }) => paper);
    const first = best.find((paper) => fits.get(paper)! >= minFirstFit) ?? best[0];
    if (first === undefined || (hasEnough && isRemainder(at))) return [];
    const years = members[at]!.map((paper) => loaded.graph.years[paper]!).filter((year) => year !== unknownYear);
    return [
      {
        name:
          coverage >= minCoverage && terms.length > 0
            ? headingOf(terms)
            : `Around ${pictureLabel(papers.paper(first))}`,
        papers: papers.ids([first, ...best.filter((paper) => paper !== first)]),
        first: papers.id(first),
        size: scores.size,
        years: years.length === 0 ? null : { from: Math.min(...years), to: Math.max(...years) },
      },
    ];
  });
}
