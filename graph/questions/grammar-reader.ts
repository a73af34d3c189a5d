/** Reads one sentence with the grammar, trying the cheapest and surest look-ups of its names first. */
import { fold } from '../model/folding.ts';
import type { Lookup, Meaning, Names } from './names.ts';
import { type ReadOptions, readQuestion } from './read-question.ts';
import type { Reading } from './reading.ts';
import { firstHolding, type Held, isAllGrammar } from './resolve-reading.ts';
import { isQuoted, wordsOf } from './sentence.ts';
import { correctSpelling } from './spelling.ts';
import { reversing } from './vocabulary.ts';

/** Ways to read one text whose names are looked up thoroughly. */
const mostLookups = 40;

/** Lives for one text, and looks up each of its names once. */
export class GrammarReader {
  readonly names: Names;
  readonly options: ReadOptions;
  /** Names that people gave. */
  readonly quick: Lookup;
  /** Also titles, authors and labels. */
  readonly exactly: Lookup;
  /** Also topics from words, parts of titles and misspelt names. */
  readonly thorough: Lookup;
  readonly readings: (sentence: string) => readonly Reading[];

  constructor(text: string, names: Names, options: ReadOptions) {
    this.names = names;
    this.options = options;
    this.readings = remembered((sentence) => readQuestion(sentence, options));
    this.quick = remembered(async (name) => {
      const meanings = await names.named(name);
      // Many lists have a section "Papers".
      return isAllGrammar(name)
        ? meanings.filter(({ subject, isList }) => subject.kind !== 'section' || isList)
        : meanings;
    });
    // Each word of "learning algorithms" occurs in questions. In quotes, it is a name all the same.
    const inQuotes = new Set(wordsOf(text).flatMap((word) => (isQuoted(word) ? [word.text] : [])));
    this.thorough = remembered((name) =>
      isAllGrammar(name) && !inQuotes.has(name) ? this.quick(name) : names.meanings(name),
    );
    this.exactly = remembered(async (name) =>
      (await (isAllGrammar(name) ? this.quick(name) : names.meanings(name, 'exact'))).filter(({ isExact }) => isExact),
    );
  }

  /** Reads a sentence whose names are all exact. */
  async readExactly(sentence: string): Promise<Held | null> {
    const readings = this.readings(sentence);
    return (await firstHolding(readings, this.quick, this.names)) ?? this.#first(readings, this.exactly);
  }

  /** Reads a sentence that has a typing error, some words of a title, or a topic that nobody named. */
  async readNearly(sentence: string): Promise<Held | null> {
    const nearly: Lookup = (name) => (reversing.test(fold(name)) ? this.exactly(name) : this.thorough(name));
    const asTyped: Lookup = async (name) =>
      (await nearly(name)).filter(({ isExact, isFromWords }: Meaning) => isExact || isFromWords);
    const asTopic: Lookup = async (name) => ((await nearly(name)).length > 0 ? this.names.meanings(name, 'topic') : []);
    const [typed, corrected] = [this.readings(sentence), this.correctedReadings(sentence)];
    return (
      // A phrase that titles have is no typing error: "particle swarm" does not mean "articles" on Swarm.
      (await this.#first(corrected.length === 0 ? [] : typed, asTyped)) ??
      (await this.#first(corrected, this.exactly)) ??
      (await this.#first(typed, nearly)) ??
      (await this.#first(corrected, nearly)) ??
      // Only a topic fits some questions, though a paper has the same words as its title.
      this.#first(typed.filter(wantsTopic), asTopic)
    );
  }

  /** Readings of the sentence with the grammar's own words spelt right; none if they are already. */
  correctedReadings(sentence: string): readonly Reading[] {
    const corrected = correctSpelling(sentence);
    return corrected === null ? [] : this.readings(corrected);
  }

  #first(readings: readonly Reading[], lookup: Lookup): Promise<Held | null> {
    return firstHolding(readings.slice(0, mostLookups), lookup, this.names);
  }
}

function wantsTopic({ kinds, of = '' }: Reading): boolean {
  return kinds?.includes('topic') === true || of.endsWith('(topic)');
}

function remembered<T>(compute: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const value = known.get(text) ?? compute(text);
    known.set(text, value);
    return value;
  };
}
