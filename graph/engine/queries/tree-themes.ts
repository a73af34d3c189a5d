/** The themes of a family tree as answers show them: named, each with the paper to start with. */
import type { Theme } from '../../answers/lineage.ts';
import { citersOf, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { nearestPapers } from '../../lineage/clusters/paper-vectors.ts';
import { candidatePhrases } from '../../lineage/clusters/phrase-candidates.ts';
import { type PhraseFit, phraseFits } from '../../lineage/clusters/phrase-fits.ts';
import { citationVectors } from '../../lineage/clusters/subjects.ts';
import { chooseThemes, themeCount } from '../../lineage/descent/themes.ts';
import { namesOfPaper } from '../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../lineage/facts/paper-facts.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { VersionCache } from '../memory/version-cache.ts';
import { debug, headingOf } from './clusters/group-names.ts';
import { groupTexts, withProperNames } from './clusters/group-texts.ts';

/** A smaller tree is read at a glance. */
const minThemedPapers = 16;
/** Of a larger tree, only the best papers get a theme. */
const maxThemedPapers = 1000;
const candidates = 200;
/** So many of its nearest papers say what a paper is close to. */
const neighbours = 6;
/** A paper that its theme's name fits shows best what the theme is about: its score is multiplied by up to 1 plus this. */
const fitBonus = 10;
/** A theme whose papers have less relevance on average has left the subject, and comes last. */
const minRelevance = 0.25;
const treesKept = 64;

/** A tree before its limit, which themes do not depend on. */
export interface WholeTree {
  /** Of each paper, the highest first. */
  readonly worth: ReadonlyMap<number, number>;
  readonly relevance: ReadonlyMap<number, number> | undefined;
}

interface NamedPapers {
  readonly name: string;
  /** Best first. */
  readonly papers: readonly number[];
}

const kept = new WeakMap<LoadedGraph, VersionCache<NamedPapers[]>>();

export async function treeThemes(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  tree: WholeTree,
  shown: ReadonlySet<number>,
): Promise<Theme[]> {
  if (shown.size < minThemedPapers) return [];
  const { ids, years: yearOf } = loaded.graph;
  if (!kept.has(loaded)) kept.set(loaded, new VersionCache(treesKept));
  const key = JSON.stringify([[...tree.worth], [...(tree.relevance ?? [])]]);
  const themes = await kept.get(loaded)!.get(loaded.version, key, () => findThemes(store, loaded, facts, tree));
  return themes.flatMap(({ name, papers }): Theme[] => {
    const own = papers.filter((paper) => shown.has(paper)).map((paper) => ids.at(paper));
    const years = papers.map((paper) => yearOf[paper]!).filter((year) => year !== unknownYear);
    const span = years.length === 0 ? null : { from: Math.min(...years), to: Math.max(...years) };
    return own.length === 0 ? [] : [{ name, papers: own, first: own[0]!, size: papers.length, years: span }];
  });
}

async function findThemes(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  { worth, relevance }: WholeTree,
): Promise<NamedPapers[]> {
  const { graph } = loaded;
  const all = [...worth.keys()].slice(0, maxThemedPapers);
  const isCurated = areCurated(facts, all);
  const names = isCurated
    ? topicFits(facts, all)
    : phraseFits(graph, facts.texts, [all], candidatePhrases([await groupTexts(store, graph, all)], candidates));
  const chosen = chooseThemes(names, nearestPapers(citationVectors(graph, all), neighbours), debug);
  const themes = [...chosen].map(([name, places]) => {
    const papers = places.map((at) => all[at]!);
    const members = new Set(papers);
    const within = (paper: number): number => citersOf(graph, paper).filter((citing) => members.has(citing)).length;
    const scores = new Map(
      papers.map((paper, at) => [
        paper,
        worth.get(paper)! * Math.log2(2 + within(paper)) * (1 + fitBonus * name.members[0]![places[at]!]!),
      ]),
    );
    const total = (value: (paper: number) => number): number => papers.reduce((sum, paper) => sum + value(paper), 0);
    return {
      name: headingOf([isCurated ? name.spelling : withProperNames(name)]),
      papers: papers.sort((a, b) => scores.get(b)! - scores.get(a)! || a - b),
      weight: total((paper) => worth.get(paper)!),
      isAside: total((paper) => relevance?.get(paper) ?? 1) < minRelevance * papers.length,
    };
  });
  return themes.length < themeCount.min
    ? []
    : themes.sort((a, b) => Number(a.isAside) - Number(b.isAside) || b.weight - a.weight);
}

/** Offers the main topics of curated papers as names. */
function topicFits({ topics }: PaperFacts, papers: readonly number[]): PhraseFit[] {
  const main = papers.map((paper) => namesOfPaper(topics, paper)[0]);
  return [...new Set(main.filter((topic) => topic !== undefined))].map((spelling) => {
    const members = [Float32Array.from(main, (own) => Number(own === spelling))];
    return { spelling, stems: [spelling], texts: new Map(), members, inField: 0, quality: 1 };
  });
}
