/**
 * Makes a course of a reading list, a section or the whole field. It starts where the list tells beginners to start, covers
 * every unit, and fills time that the list leaves over with related papers.
 */
import type { Material } from '../../../answers/study.ts';
import { hasRole, isWork, type PaperFacts, renown } from '../../../lineage/facts/paper-facts.ts';
import { knownWords, titleHas } from '../../../lineage/facts/title-words.ts';
import { completeList } from '../../../lineage/similarity/complete-list.ts';
import { isRetelling } from '../../../lineage/similarity/likeness.ts';
import { fillCourse, generalWorks } from '../../../lineage/study/course-choice.ts';
import { isWorthReading } from '../../../lineage/study/study-choice.ts';
import { isConsulted, studyHours, studyOrder } from '../../../lineage/study/study-order.ts';
import { scholarlyKinds } from '../../../model/reading-list.ts';
import type { GraphStore, ListLine } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { entriesCalled, isWholeField } from '../../names/list-names.ts';
import { materialsOf, materialsWithin, startEntries } from './course-materials.ts';
import { type CourseUnit, joinNearest, unitsByCluster, unitsBySection } from './course-units.ts';
import type { StudyWishes, Syllabus, SyllabusStage } from './syllabus.ts';

const usualHoursPerWeek = 5;
/** The size of a course without a number of weeks. */
const usual = { papers: 20, hours: 40 } as const;
/** Shares of the time for talks and articles, and for the papers to start with. */
const shares = { startMaterials: 0.15, materials: 0.1, startPapers: 0.3 } as const;
const max = { own: 400, related: 150, papers: 150, left: 20 } as const;
/** In the whole field, a listed paper counts as if it were cited four times as often. */
const listedBonus = 2;

interface Course extends StudyWishes {
  readonly loaded: LoadedGraph;
  readonly facts: PaperFacts;
  readonly worthOf: (paper: number) => number;
}

export async function courseFor(
  store: GraphStore,
  loaded: LoadedGraph,
  name: string,
  wishes: StudyWishes,
): Promise<Syllabus> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const worthOf = (paper: number): number =>
    Math.log2(2 + renown(graph, facts, paper)) + (wishes.preferred.has(paper) ? listedBonus : 0);
  const course = { ...wishes, known: new Set([...wishes.known, ...wishes.skipped]), loaded, facts, worthOf };
  const entries = await entriesCalled(store, name);
  const entryOf = await entriesByPaper(store, loaded, entries);
  const own = ownPapers(course, entryOf);
  const start = startEntries(entries);
  const first = own.filter((paper) => start.includes(entryOf.get(paper)!));
  const units = await unitsOf(store, course, own, isWholeField(name) ? new Map() : entryOf);

  const { weeks, hoursPerWeek = usualHoursPerWeek } = wishes.time;
  const hours = weeks === undefined ? usual.hours : weeks * hoursPerWeek;
  const materials = materialsOf(entries, start);
  const opening = materialsWithin(materials, start, shares.startMaterials * hours).map(([, material]) => material);
  const others = materialsWithin(
    materials,
    // Papers that were not found come after talks and articles.
    entries
      .filter((entry) => !start.includes(entry))
      .sort((a, b) => Number(scholarlyKinds.has(a.kind)) - Number(scholarlyKinds.has(b.kind))),
    shares.materials * hours,
  );
  const spent = [...opening, ...others.map(([, material]) => material)].reduce((sum, each) => sum + each.hours, 0);
  const chosen = choosePapers(course, units, { own: new Set(own), first }, hours - spent);

  const toStage = (title: string, papers: readonly number[]): SyllabusStage => ({
    title,
    papers: studyOrder(
      graph,
      facts,
      papers.filter((paper) => chosen.has(paper)),
    ),
    materials: [],
  });
  const stages = [
    toStage('Start here', first),
    ...units.map(({ title, papers }) =>
      toStage(
        title,
        papers.filter((paper) => !first.includes(paper)),
      ),
    ),
  ].filter(({ papers }) => papers.length > 0);
  stages[0]?.materials.push(...opening);
  for (const [entry, material] of others) stageFor(facts, stages, entry, material)?.materials.push(material);
  return {
    goal: null,
    chosen: [...chosen].map((paper) => ({ paper, worth: worthOf(paper) })),
    left: own.filter((paper) => !chosen.has(paper)).slice(0, max.left),
    stages,
  };
}

/** Maps each paper to the first entry that names it, in the list's order. */
async function entriesByPaper(
  store: GraphStore,
  { graph }: LoadedGraph,
  entries: readonly ListLine[],
): Promise<Map<number, ListLine>> {
  const ids = await store.resolve(entries.flatMap(({ papers }) => papers));
  const entryOf = new Map<number, ListLine>();
  for (const entry of entries) {
    for (const paper of entry.papers.flatMap((id) => graph.ids.numberOf(ids.get(id) ?? id) ?? [])) {
      if (!entryOf.has(paper)) entryOf.set(paper, entry);
    }
  }
  return entryOf;
}

/** Returns the subject's papers that are left to read, best first. They need no record of their own. */
function ownPapers({ loaded, facts, topic, known, worthOf }: Course, entryOf: ReadonlyMap<number, ListLine>): number[] {
  const general = generalWorks(loaded.graph, facts, [...topic.members.keys()]);
  const isReadable = (paper: number): boolean => {
    const kind = entryOf.get(paper)?.kind;
    if (isConsulted(facts, paper)) return false;
    if (kind !== undefined) return kind !== 'book' && kind !== 'thesis';
    return isWork(facts, paper) && !hasRole(facts, paper, 'tool') && !general.has(paper);
  };
  const all = [...new Set([...topic.members.keys(), ...entryOf.keys()])].filter((paper) => !known.has(paper));
  // A section of books is read all the same.
  return (all.some(isReadable) ? all.filter(isReadable) : all)
    .sort((a, b) => worthOf(b) - worthOf(a) || a - b)
    .slice(0, max.own);
}

/** Divides the subject's papers together with related ones, which fill spare time. */
async function unitsOf(
  store: GraphStore,
  { loaded, facts, known, included }: Course,
  own: readonly number[],
  entryOf: ReadonlyMap<number, ListLine>,
): Promise<CourseUnit[]> {
  const related = completeList(
    loaded.graph,
    facts.contents,
    own.map((paper) => [paper, 1 / own.length]),
  )
    .map(([paper]) => paper)
    .filter((paper) => isWorthReading(facts, paper) && !hasRole(facts, paper, 'tool') && !known.has(paper))
    .slice(0, Math.min(max.related, 5 * own.length));
  const all = [...new Set([...own, ...included, ...related])];
  const sectionOf = new Map(
    [...entryOf].filter(([paper]) => own.includes(paper)).map(([paper, { section }]) => [paper, section]),
  );
  const units = unitsBySection(sectionOf);
  if (units.length === 0) return unitsByCluster(store, loaded, facts, all, own);
  joinNearest(
    loaded,
    facts,
    units,
    all.filter((paper) => !sectionOf.has(paper)),
  );
  return units;
}

function choosePapers(
  { facts, included, time, more, worthOf }: Course,
  units: readonly CourseUnit[],
  { own, first }: { readonly own: ReadonlySet<number>; readonly first: readonly number[] },
  hours: number,
): Set<number> {
  const chosen = new Set(included);
  const fill = (groups: readonly (readonly number[])[], budget: { hours?: number; papers?: number }): void =>
    fillCourse(
      groups.map((papers) => papers.map((paper) => ({ paper, worth: worthOf(paper) }))),
      chosen,
      { hours: Number.POSITIVE_INFINITY, papers: max.papers, ...budget, hoursOf: (paper) => studyHours(facts, paper) },
      (paper, other) => !own.has(paper) && isRetelling(facts, paper, other),
    );
  const all = units.map(({ papers }) => papers);
  const budget = time.weeks === undefined ? { papers: Math.min(usual.papers, own.size) + more } : { hours };
  fill([first], { hours: shares.startPapers * hours });
  fill(
    all.map((papers) => papers.filter((paper) => own.has(paper))),
    budget,
  );
  if ([...own].every((paper) => chosen.has(paper))) fill(all, budget);
  // However little time there is, there is a paper to start with.
  fill(all, { papers: 1 });
  return chosen;
}

/** Picks the stage of the material's section, else the one whose titles share most of its rare words and that has few materials. */
function stageFor(
  { titles }: PaperFacts,
  stages: readonly SyllabusStage[],
  { section }: ListLine,
  { text }: Material,
): SyllabusStage | undefined {
  const words = knownWords(titles, text);
  const scores = stages.map(({ papers, materials }) => {
    const shared = words.filter((word) => papers.some((paper) => titleHas(titles.ofPaper, paper, word)));
    return shared.reduce((sum, word) => sum + titles.rarities[word]! ** 2, 1) / (1 + materials.length) ** 2;
  });
  return stages.findLast(({ title }) => section.includes(title)) ?? stages[scores.indexOf(Math.max(...scores))];
}
