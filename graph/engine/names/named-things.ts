/**
 * The names that people gave to things of the graph: short names of papers, topics, systems, sections of reading lists.
 * Titles and authors are searched for in the store instead.
 */

import type { SubjectKind } from '../../answers/question.ts';
import { identity } from '../../lineage/arrays/compressed-rows.ts';
import { mostCited } from '../../lineage/arrays/ranked-papers.ts';
import {
  findFirstHalf,
  findName,
  isFirstName,
  nameKey,
  namesNear,
  papersOfName,
  writtenName,
} from '../../lineage/facts/name-index.ts';
import { carriedTopic, mostOfTopic } from '../../lineage/similarity/carried-topic.ts';
import { fold } from '../../model/folding.ts';
import { addTo } from '../../model/group-by.ts';
import type { System } from '../../model/system.ts';
import { allowedErrors } from '../../questions/spelling.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { NamedPapers } from '../memory/paper-names.ts';
import { isWholeField, listParts } from './list-names.ts';

export interface NamedThing {
  readonly kind: SubjectKind;
  /** As people write it. */
  readonly name: string;
  readonly papers: readonly string[];
  /** The more usual the name is for it, the higher; see `nameWeights`. */
  readonly weight: number;
  /** Id of a system that no paper describes: `papers` are those it comes from. */
  readonly system?: string;
  /** All papers of a topic; `papers` are the most cited of them, in order. */
  readonly total?: number;
  /** A whole list, or the whole field. */
  readonly isList?: boolean;
  /** A topic of `known-concepts.ts`. */
  readonly isConcept?: boolean;
}

/** Equal weights leave the choice to the reader. "CRDTs" is the topic, for every question, rather than one of its papers. */
export const nameWeights = {
  identifier: 9,
  topic: 4.75,
  shortName: 4,
  system: 3.75,
  title: 3.5,
  otherName: 3,
  author: 3,
  titleBeginning: 2.5,
  /** A topic that is no paper's main one: OpenAlex has "Paxos" as a keyword, and the paper is meant all the same. */
  keyword: 2.75,
  section: 2,
  someWords: 1,
  words: 0.5,
  stub: 1,
} as const;

/** Papers that one name may mean: thousands of titles begin with "Editorial:". */
const mostOfName = 12;

export class NamedThings {
  readonly #papers: NamedPapers;
  /** Systems, sections and fetched topics, by the key of their name. */
  readonly #others = new Map<string, NamedThing[]>();
  readonly #otherNames = new Set<string>();

  private constructor(papers: NamedPapers) {
    this.#papers = papers;
  }

  static async of(store: GraphStore, systems: readonly System[], named: NamedPapers): Promise<NamedThings> {
    const all = new NamedThings(named);
    const byId = new Map(systems.map((system) => [system.id, system]));
    for (const system of systems) {
      const papers = papersBehind(system, byId);
      for (const name of [system.name, ...system.aliases]) all.#addSystem(name, system, papers);
    }
    for (const { name, entries, isList, isTopic } of (await listParts(store)).values()) {
      const papers = [...new Set(entries.flatMap((entry) => entry.papers))];
      if (papers.length === 0) continue;
      if (isTopic === true) all.#add({ kind: 'topic', name, papers, weight: nameWeights.topic });
      else all.#add({ kind: 'section', name, papers, weight: nameWeights.section, isList });
    }
    return all;
  }

  #add(thing: NamedThing): void {
    const key = nameKey(thing.name);
    if (key === '') return;
    addTo(this.#others, key, thing);
    this.#otherNames.add(fold(thing.name));
  }

  /** A system is no other meaning than the paper that describes it and has its name. */
  #addSystem(name: string, { id, name: usual, paper }: System, papers: readonly string[]): void {
    const isPaper = this.#papersCalled(name).some((other) => other.papers[0] === paper);
    if (papers.length === 0 || isPaper) return;
    const more = paper === undefined ? { system: id } : {};
    const weight = name === usual ? nameWeights.system : nameWeights.otherName;
    this.#add({ kind: 'system', name, papers, weight, ...more });
  }

  /** Things of exactly this name, in singular or plural. */
  called(name: string): readonly NamedThing[] {
    if (isWholeField(name)) return [this.#wholeField()];
    const others = this.#others.get(nameKey(name)) ?? [];
    // A fetched topic is no other meaning than the keyword of its name.
    const carried = others.some(({ kind }) => kind === 'topic') ? [] : this.#topicCalled(name);
    return [...this.#papersCalled(name), ...carried, ...others];
  }

  /** The most cited papers stand for the field. */
  #wholeField(): NamedThing {
    const { ids, citationCount } = this.#papers;
    const papers = mostCited(identity(ids.length), mostOfTopic, citationCount, ids).map((paper) => ids.at(paper));
    return { kind: 'section', name: 'The whole field', papers, weight: nameWeights.section, isList: true };
  }

  /** The likeliest first. A paper that has the name twice counts with the higher weight. */
  #papersCalled(text: string): NamedThing[] {
    const { shortNames, beginnings, ids, citationCount } = this.#papers;
    const found = new Map<number, Pick<NamedThing, 'name' | 'weight'>>();
    for (const [index, first, further] of [
      [shortNames, nameWeights.shortName, nameWeights.otherName],
      [beginnings, nameWeights.titleBeginning, nameWeights.titleBeginning],
    ] as const) {
      for (const number of findName(index, text)) {
        const name = writtenName(index, number);
        for (const paper of papersOfName(index, number)) {
          const weight = isFirstName(index, paper, number) ? first : further;
          if (weight > (found.get(paper)?.weight ?? 0)) found.set(paper, { name, weight });
        }
      }
    }
    return [...found]
      .sort(
        ([a, one], [b, other]) => other.weight - one.weight || citationCount(b) - citationCount(a) || ids.compare(a, b),
      )
      .slice(0, mostOfName)
      .map(([paper, named]) => ({ kind: 'paper', ...named, papers: [ids.at(paper)] }));
  }

  #topicCalled(text: string): NamedThing[] {
    const topic = carriedTopic(this.#papers, text);
    if (topic === undefined) return [];
    const { name, total, papers, isMainOf } = topic;
    const weight = papers.some(isMainOf) ? nameWeights.topic : nameWeights.keyword;
    return [{ kind: 'topic', name, total, weight, papers: papers.map((paper) => this.#papers.ids.at(paper)) }];
  }

  /** The one topic of the demo whose name is the text, "and", and something else. A classifier's names join unlike things. */
  topicWithHalf(text: string): string | undefined {
    const [name, another] = findFirstHalf(this.#papers.topics, text);
    const { topics, notes } = this.#papers;
    const isOwn =
      name !== undefined && another === undefined && papersOfName(topics, name).some((paper) => notes.has(paper));
    return isOwn ? writtenName(topics, name) : undefined;
  }

  /** Candidates for what some misspelt words mean: names of as many words, folded. */
  near(words: readonly string[], isFirstRight: boolean): readonly (readonly string[])[] {
    const { shortNames, beginnings, topics } = this.#papers;
    // The right word may be two letters longer.
    const errors = isFirstRight ? 0 : allowedErrors(words[0]!.length + 2);
    const ofPapers = [shortNames, beginnings, topics].flatMap((index) => namesNear(index, words.join(' '), errors));
    const names = [...new Set([...ofPapers, ...this.#otherNames])].map((name) => name.split(' '));
    return names.filter(({ length }) => length === words.length);
  }
}

/** The paper that describes a system; of one without, the papers that it comes from, also through other systems. */
function papersBehind(system: System, byId: ReadonlyMap<string, System>): readonly string[] {
  const papers = new Set<string>();
  const seen = new Set<System>();
  const look = (at: System): void => {
    if (seen.has(at)) return;
    seen.add(at);
    if (at.paper !== undefined) papers.add(at.paper);
    else {
      for (const { to } of at.from) {
        const other = byId.get(to);
        if (other !== undefined) look(other);
        else if (to.includes(':')) papers.add(to);
      }
    }
  };
  look(system);
  return [...papers];
}
