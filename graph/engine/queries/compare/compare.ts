/** Two subjects beside each other: what both rest on (older), where they part, what builds on them (newer), what to read first. */
import type { Comparison } from '../../../answers/comparison.ts';
import type { Subject } from '../../../answers/study.ts';
import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { hasWords } from '../../../lineage/facts/title-words.ts';
import { likeness } from '../../../lineage/similarity/likeness.ts';
import { commonGround } from '../../../lineage/study/common-ground.ts';
import { standIns } from '../../../lineage/study/study-choice.ts';
import { studyHours } from '../../../lineage/study/study-order.ts';
import { ofTopic, standingFor } from '../../../lineage/study/topic-choice.ts';
import type { Topic } from '../../../lineage/topics/topic.ts';
import { labelOf, labelsOf } from '../../../model/paper-label.ts';
import { summaryInList } from '../../../model/summary.ts';
import type { System } from '../../../model/system.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../../memory/loaded-graph.ts';
import { onlyPaper, subjectTopic } from '../../names/topic-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { stepInWords } from '../../papers/why-descent.ts';
import { systemsDirectlyOn } from '../systems.ts';
import { comparisonSummary } from './why-compare.ts';

export interface CompareQuery {
  readonly of: Subject;
  readonly and: Subject;
  /** Papers in each part of the answer. */
  readonly limit: number;
}

/** Papers that stand for a topic here. */
const typical = 5;

export async function compareSubjects(
  store: GraphStore,
  loaded: LoadedGraph,
  systems: readonly System[],
  { of, and, limit }: CompareQuery,
): Promise<Comparison> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const [ofFirst, ofSecond] = [await subjectTopic(store, loaded, of), await subjectTopic(store, loaded, and)];
  const first = mostTypical(graph, facts, ofFirst, ofSecond);
  const second = mostTypical(graph, facts, ofSecond, ofFirst);
  const older = commonGround(graph, facts, [first, second], 'references');
  const newer = commonGround(graph, facts, [first, second], 'citations');
  const parts = {
    common: older.both,
    restsOnlyFirst: older.onlyFirst,
    restsOnlySecond: older.onlySecond,
    buildOnBoth: newer.both,
    onlyFirst: newer.onlyFirst,
    onlySecond: newer.onlySecond,
  };
  const both = [...new Set([...first, ...second])];
  const reading = readingFor(graph, facts, [first[0], second[0]], { of, and, onBoth: newer.both });
  const papers = await NumberedPapers.fetch(store, loaded, [
    ...both,
    ...reading.flatMap(({ paper, insteadOf }) => [paper, insteadOf ?? []].flat()),
    ...Object.values(parts).flatMap((part) => part.slice(0, limit)),
  ]);
  const shown = (numbers: readonly number[]) => numbers.slice(0, limit).map((number) => papers.paper(number));
  const typicalPapers = both.map((number) => papers.paper(number));
  const built = systemsOn(systems, of, and);
  const totals = mapValues(parts, (part) => part.length);
  return {
    of,
    and,
    says: comparisonSummary({ of, and, papers: typicalPapers, totals, systems: built }),
    between: await between(store, papers, [first, second]),
    ...mapValues(parts, shown),
    totals,
    systems: built,
    readFirst: papers.id(Math.min(...both)),
    toRead: reading.map(({ paper, insteadOf }) => {
      const adds = summaryInList(papers.paper(paper)) ?? '';
      const easier = insteadOf === undefined ? '' : `Easier to read than ${labelOf(papers.paper(insteadOf))}.`;
      return {
        paper: papers.paper(paper),
        hours: studyHours(facts, paper),
        why: [adds === '' ? '' : adds.replace(/\.?$/, '.'), easier].filter((part) => part !== '').join(' '),
      };
    }),
    papers: typicalPapers,
    completeness: completenessOf(typicalPapers),
    ...scopeIfAny(loaded),
  };
}

/**
 * What to read of a subject. Of a topic that is compared with one paper: without that paper, and what is most like it first, so that
 * vector clocks beside Lamport's begin with what they make of them.
 */
function mostTypical(graph: CitationGraph, facts: PaperFacts, topic: Topic, others: Topic): number[] {
  const [only, other] = [onlyPaper(topic), onlyPaper(others)];
  if (only !== null) return [only];
  const ranked = topic.isCurated
    ? ofTopic(graph, facts, topic, { limit: typical }).map(({ paper }) => paper)
    : standingFor(graph, facts, topic);
  const chosen = (ranked.length > 0 ? ranked : [...topic.members.keys()]).slice(0, typical);
  if (other === null) return chosen;
  const own = chosen.filter((paper) => paper !== other);
  return own.sort((a, b) => likeness(graph, facts, b, other) - likeness(graph, facts, a, other) || a - b);
}

async function between(
  store: GraphStore,
  papers: NumberedPapers,
  [first, second]: readonly [readonly number[], readonly number[]],
): Promise<Comparison['between']> {
  const [ofFirst, ofSecond] = [new Set(papers.ids(first)), new Set(papers.ids(second))];
  const among = await store.citationsAmong([...new Set([...ofFirst, ...ofSecond])]);
  const labels = labelsOf([...first, ...second].map((paper) => papers.paper(paper)));
  const crosses = (a: string, b: string) => ofFirst.has(a) && ofSecond.has(b) && !ofFirst.has(b) && !ofSecond.has(a);
  return among
    .filter(({ citing, cited }) => crosses(citing, cited) || crosses(cited, citing))
    .map((citation) => stepInWords(citation, labels));
}

interface ToRead {
  readonly paper: number;
  readonly insteadOf?: number;
}

/** The most typical paper of each side, the older first, or an easier account of it; then one whose title names both. */
function readingFor(
  graph: CitationGraph,
  facts: PaperFacts,
  sides: readonly (number | undefined)[],
  { of, and, onBoth }: { readonly of: Subject; readonly and: Subject; readonly onBoth: readonly number[] },
): ToRead[] {
  const typicalOnes = [...new Set(sides)].filter((paper) => paper !== undefined).sort((a, b) => a - b);
  const easier = standIns(graph, facts, typicalOnes);
  const toRead = typicalOnes.map((paper): ToRead => {
    const easy = easier.get(paper);
    return easy === undefined ? { paper } : { paper: easy, insteadOf: paper };
  });
  const names = `${of.text} ${and.text}`;
  const comparing = onBoth.find((paper) => hasWords(facts.titles, paper, names));
  return comparing === undefined ? toRead : [...toRead, { paper: comparing }];
}

function systemsOn(systems: readonly System[], of: Subject, and: Subject): Comparison['systems'] {
  const [ofFirst, ofSecond] = [systemsDirectlyOn(systems, of), systemsDirectlyOn(systems, and)];
  const isIn = (all: readonly System[]) => {
    const ids = new Set(all.map(({ id }) => id));
    return ({ id }: System) => ids.has(id);
  };
  const [inFirst, inSecond] = [isIn(ofFirst), isIn(ofSecond)];
  return {
    both: ofFirst.filter(inSecond),
    onlyFirst: ofFirst.filter((system) => !inSecond(system)),
    onlySecond: ofSecond.filter((system) => !inFirst(system)),
  };
}

function mapValues<K extends string, V, R>(record: Readonly<Record<K, V>>, map: (value: V) => R): Record<K, R> {
  return Object.fromEntries(Object.entries<V>(record).map(([key, value]) => [key, map(value)])) as Record<K, R>;
}
