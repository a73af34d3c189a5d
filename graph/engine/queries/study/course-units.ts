/** Divides the papers of a course into units: by the list's sections where they name subjects, else into clusters. */
import { type CitationGraph, citersOf, referencesOf, unknownYear } from '../../../lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { likeness } from '../../../lineage/similarity/likeness.ts';
import { median } from '../../../model/arrays.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { headingOf } from '../clusters/group-names.ts';
import { subjectParts } from '../clusters/subject-parts.ts';

export interface CourseUnit {
  readonly title: string;
  readonly papers: number[];
}

const sectionCount = { min: 3, max: 16 } as const;
/** A paper is compared with this many of each unit. */
const compared = 5;
const maxNeighbours = 400;
const dateHeading = /\b(?:19|20)\d\ds?\b/;

/**
 * Groups papers by the deepest level of headings that gives a useful number of units, in the list's order. Returns none if there
 * is no such level, or if the headings are dates.
 */
export function unitsBySection(sectionOf: ReadonlyMap<number, readonly string[]>): CourseUnit[] {
  for (let depth = 4; depth > 0; depth--) {
    const units = new Map<string, CourseUnit>();
    for (const [paper, section] of sectionOf) {
      const title = section.slice(0, depth).at(-1) ?? 'Papers';
      if (!units.has(title)) units.set(title, { title, papers: [] });
      units.get(title)!.papers.push(paper);
    }
    const areDates = 2 * [...units.keys()].filter((title) => dateHeading.test(title)).length > units.size;
    if (!areDates && units.size >= sectionCount.min && units.size <= sectionCount.max) return [...units.values()];
  }
  return [];
}

/** Adds each paper to the unit whose first papers it is most like. */
export function joinNearest(
  { graph }: LoadedGraph,
  facts: PaperFacts,
  units: readonly CourseUnit[],
  papers: readonly number[],
): void {
  const samples = units.map((unit) => unit.papers.slice(0, compared));
  for (const paper of papers) {
    const scores = samples.map((sample) => Math.max(...sample.map((other) => likeness(graph, facts, paper, other))));
    units[scores.indexOf(Math.max(...scores))]!.papers.push(paper);
  }
}

/** Returns the clusters of the papers, the oldest first. Neighbours of the `own` papers give each enough titles for a name. */
export async function unitsByCluster(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  papers: readonly number[],
  own: readonly number[],
): Promise<CourseUnit[]> {
  const all = [...new Set([...papers, ...neighboursOf(loaded.graph, facts, own)])];
  const { parts } = await subjectParts(store, loaded, facts, all);
  if (parts.length < 2) return [{ title: 'Papers', papers: [...papers] }];
  const medianYear = (unit: CourseUnit): number => {
    const years = unit.papers.map((paper) => loaded.graph.years[paper]!).filter((year) => year !== unknownYear);
    return median(years) ?? 0;
  };
  return parts
    .map((part) => ({
      title: headingOf(part.terms),
      papers: part.papers.filter((paper) => papers.includes(paper)),
    }))
    .sort((a, b) => medianYear(a) - medianYear(b));
}

/** Returns as many for each paper: its latest references and earliest citers, which are closest to it. */
function neighboursOf(graph: CitationGraph, { isReadable }: PaperFacts, papers: readonly number[]): number[] {
  const count = Math.floor(maxNeighbours / 2 / Math.max(20, papers.length));
  if (count === 0) return [];
  return papers
    .flatMap((paper) => [...referencesOf(graph, paper).subarray(-count), ...citersOf(graph, paper).subarray(0, count)])
    .filter((paper) => isReadable[paper] === 1);
}
