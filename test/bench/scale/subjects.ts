/** Chooses what is asked about: the extremes first, where a question that looks at too much shows, then others by chance. */
import { distinctWords } from '../../../graph/model/words.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { topicName } from '../data/made-words.ts';
import type { PaperWithReferences } from './large-graphs.ts';
import type { Subjects } from './questions.ts';

const extremes = 6;
const drawn = 28;
/** Topics that papers carry, from the largest to small ones. */
const carried = [0, 300, 1, 20, 310, 1000];
/** Titles that begin so, before two words are a topic. */
const fewestTitles = 3;

export class SubjectChooser {
  readonly #references: number[] = [];
  readonly #citations: number[] = [];
  readonly #beginnings = new Map<string, number>();
  #hasTopics = false;

  add({ paper, references }: PaperWithReferences): void {
    this.#hasTopics ||= paper.notes !== undefined;
    this.#references.push(references.length);
    for (const cited of references) this.#citations[cited] = (this.#citations[cited] ?? 0) + 1;
    const [first, second] = distinctWords(paper.title);
    if (second === undefined) return;
    const beginning = `${first} ${second}`;
    this.#beginnings.set(beginning, (this.#beginnings.get(beginning) ?? 0) + 1);
  }

  choose(idOf: (place: number) => string): Subjects {
    const places = Array.from(this.#references.keys());
    const citationsOf = (place: number) => this.#citations[place] ?? 0;
    const joined = places.filter((place) => this.#references[place]! > 4 && citationsOf(place) > 4);
    const papers = [
      ...mostOf(places, citationsOf),
      ...mostOf(places, (place) => this.#references[place]!),
      ...drawnFrom(joined),
    ];
    const topics = [...this.#beginnings].filter(([, titles]) => titles >= fewestTitles);
    const largest = mostOf(topics, ([, titles]) => titles);
    return {
      papers: [...new Set(papers)].map(idOf),
      topics: [
        ...new Set([...largest, ...drawnFrom(topics)].map(([text]) => text)),
        ...(this.#hasTopics ? carried.map(topicName) : []),
      ],
    };
  }
}

function mostOf<T>(all: readonly T[], size: (each: T) => number): T[] {
  return [...all].sort((a, b) => size(b) - size(a)).slice(0, extremes);
}

function drawnFrom<T>(all: readonly T[]): T[] {
  const random = randomNumbers(11);
  return Array.from({ length: drawn }, () => all[Math.floor(random() * all.length)]!);
}
