/** Surveys of computer science: which papers belong to their topic, and how their authors divide them. */

import type { PaperWeight } from '../../../graph/lineage/arrays/weighted-papers.ts';
import { adjustedRandIndex } from '../../../graph/lineage/clusters/cluster-stability.ts';
import { subjectsAmong } from '../../../graph/lineage/clusters/subjects.ts';
import { NameCollector } from '../../../graph/lineage/facts/name-index.ts';
import { titleWords } from '../../../graph/lineage/facts/title-words.ts';
import { buildGraph } from '../../../graph/lineage/loading/build-graph.ts';
import { completeList } from '../../../graph/lineage/similarity/complete-list.ts';
import { matchWords } from '../../../graph/lineage/topics/match-words.ts';
import { PaperTextsCollector } from '../../../graph/lineage/topics/paper-texts.ts';
import { topicOf } from '../../../graph/lineage/topics/topic.ts';
import { topicSeeds } from '../../../graph/lineage/topics/topic-seeds.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { adjustedMutualInformation } from './agreement-of-partitions.ts';
import type { TitledGraph } from './benchmark-graph.ts';
import { CpuTimes, mean } from './figures.ts';

export interface Survey {
  readonly id: string;
  readonly title: string;
  readonly references: readonly {
    readonly id: string;
    readonly title: string;
    readonly sections: readonly (readonly string[])[];
  }[];
  /** Places among the references from 1; 0 is the survey. */
  readonly citations: readonly (readonly [citing: number, cited: number])[];
}

const fewestReferences = 40;
const seed = 7;

export interface ListFigures {
  readonly surveys: number;
  readonly topic: { readonly precision: number; readonly recall: number; readonly cpu: CpuTimes };
  readonly fromTen: { readonly precision: number; readonly cpu: CpuTimes };
  readonly fromThree: { readonly precision: number };
}

/** A survey's title as a question, and some of its papers to be completed; its other references are the answer. */
export function findReadingLists(
  { graph, titles, words, numberOf }: TitledGraph,
  surveys: readonly Survey[],
): ListFigures {
  const random = randomNumbers(seed);
  const [precision, recall, ten, three]: number[][] = [[], [], [], []];
  const [topicTimes, tenTimes] = [new CpuTimes(), new CpuTimes()];
  const collector = new PaperTextsCollector(graph.paperCount);
  for (const [paper, title] of titles.entries()) if (title !== null) collector.add(paper, [title]);
  const texts = collector.finish();
  const unlabelled = { topics: new NameCollector().finish(graph.paperCount), notes: new Map() };
  const seedsOf = (text: string) => topicSeeds(graph, topicOf(graph, unlabelled, text, matchWords(graph, texts, text)));
  for (const survey of surveys) {
    const self = numberOf.get(survey.id);
    const known = survey.references
      .flatMap(({ id }) => numberOf.get(id) ?? [])
      .filter((paper) => titles[paper] !== null);
    const wanted = new Set(known);
    if (wanted.size < fewestReferences) continue;
    const complete = (given: readonly PaperWeight[]) =>
      completeList(graph, words, given).flatMap(([paper]) => (titles[paper] === null || paper === self ? [] : [paper]));
    const hits = (found: readonly number[], most: number) =>
      found.slice(0, most).filter((paper) => wanted.has(paper)).length;
    const found = topicTimes.measure(() => complete(seedsOf(survey.title).filter(([paper]) => paper !== self)));
    precision!.push(hits(found, 20) / 20);
    recall!.push(hits(found, 100) / wanted.size);
    const shuffled = [...wanted].map((paper) => ({ paper, key: random() })).sort((a, b) => a.key - b.key);
    for (const [count, results] of [
      [10, ten!],
      [3, three!],
    ] as const) {
      const given = shuffled.slice(0, count).map(({ paper }) => paper);
      const times = count === 10 ? tenTimes : new CpuTimes();
      const rest = times.measure(() => complete(given.map((paper) => [paper, 1 / count])));
      results.push(
        hits(
          rest.filter((paper) => !given.includes(paper)),
          20,
        ) / 20,
      );
    }
  }
  return {
    surveys: precision!.length,
    topic: { precision: mean(precision!), recall: mean(recall!), cpu: topicTimes },
    fromTen: { precision: mean(ten!), cpu: tenTimes },
    fromThree: { precision: mean(three!) },
  };
}

export interface SubjectFigures {
  readonly surveys: number;
  readonly information: number;
  readonly rand: number;
  readonly subjects: number;
  readonly sections: number;
}

const fewestSections = 3;
const smallestSection = 3;
const fewestSorted = 30;

/**
 * The references of a survey divided into subjects, against its first two levels of sections.
 * @param around a graph that has the references. Without it, or where it lacks some, only the citations among them are known
 */
export function divideSurveys(surveys: readonly Survey[], around?: TitledGraph): SubjectFigures {
  const figures = surveys.flatMap((survey) => {
    const sections = sectionsOf(survey);
    const names = [...new Set(sections.values())];
    if (names.length < fewestSections || sections.size < fewestSorted) return [];
    const subjects = divided(survey, around);
    const theirs = [...sections.values()].map((name) => names.indexOf(name));
    const ours = [...sections.keys()].map((place) => subjects[place]!);
    return {
      information: adjustedMutualInformation(theirs, ours),
      rand: adjustedRandIndex(theirs, ours),
      subjects: new Set(ours).size,
      sections: names.length,
    };
  });
  const meanOf = (field: keyof (typeof figures)[number]) => mean(figures.map((each) => each[field]));
  return {
    surveys: figures.length,
    information: meanOf('information'),
    rand: meanOf('rand'),
    subjects: meanOf('subjects'),
    sections: meanOf('sections'),
  };
}

/** By place among the references: the one section in which each stands; those in several and small sections are left out. */
function sectionsOf({ references }: Survey): Map<number, string> {
  const found = new Map<number, string>();
  references.forEach(({ sections }, place) => {
    const names = new Set(sections.map((path) => path.slice(0, 2).join(' / ')));
    if (names.size === 1) found.set(place, [...names][0]!);
  });
  const sizes = new Map<string, number>();
  for (const name of found.values()) sizes.set(name, (sizes.get(name) ?? 0) + 1);
  return new Map([...found].filter(([, name]) => sizes.get(name)! >= smallestSection));
}

/** The subject of each reference. */
function divided(survey: Survey, around?: TitledGraph): ArrayLike<number> {
  const places = around && survey.references.map(({ id }) => around.numberOf.get(id));
  if (places === undefined || places.includes(undefined)) return dividedAlone(survey);
  return subjectsAmong(
    around!.graph,
    { titles: around!.words, topics: new NameCollector().finish(around!.graph.paperCount) },
    places as number[],
  ).clusterOf;
}

function dividedAlone({ references, citations }: Survey): number[] {
  const cited: number[][] = references.map(() => []);
  for (const [citing, other] of citations) if (citing > 0 && other > 0) cited[citing - 1]!.push(other - 1);
  const rows = references.map((_, place) => ({
    ...{ handle: place, id: String(place), year: null, publishedOn: null, stub: false },
    references: cited[place]!,
  }));
  const { graph } = buildGraph(rows, { timePolicy: 'off' });
  const titles = titleWords([...graph.ids].map((id) => references[Number(id)]!.title));
  const { clusterOf: subjects } = subjectsAmong(
    graph,
    { titles, topics: new NameCollector().finish(graph.paperCount) },
    [...Array(graph.paperCount).keys()],
  );
  const ofPlace = new Array<number>(references.length);
  [...graph.ids].forEach((id, number) => {
    ofPlace[Number(id)] = subjects[number]!;
  });
  return ofPlace;
}
