/** Looks up the names of one text in the graph, each once. */
import { fold, searchWords } from '../model/folding.ts';
import { type Meaning, type Names, nameVariants } from './names.ts';

export class Lookups {
  readonly names: Names;
  readonly #found = new Map<string, Promise<readonly Meaning[]>>();

  constructor(names: Names) {
    this.names = names;
  }

  /** What has exactly this name, title, label or author. */
  async verbatim(name: string): Promise<readonly Meaning[]> {
    return (await this.#meanings(name, 'exact')).filter(({ isExact }) => isExact);
  }

  /** Also without the words that people put around a name: "the Raft algorithm". */
  exactly(name: string): Promise<readonly Meaning[]> {
    return this.#firstVariant(name, (text) => this.verbatim(text));
  }

  /** Also topics from words, parts of titles and misspelt names. */
  async nearly(name: string): Promise<readonly Meaning[]> {
    const exact = await this.exactly(name);
    return exact.length > 0 ? exact : this.#firstVariant(name, (text) => this.#meanings(text));
  }

  /** The papers that the words describe, as by their author and subject. */
  async described(name: string): Promise<readonly Meaning[]> {
    return (await this.nearly(name)).filter(({ subject }) => subject.kind === 'paper');
  }

  /** The topic of these words, whatever else has that name. */
  topic(name: string): Promise<readonly Meaning[]> {
    return this.#meanings(name, 'topic');
  }

  /** Whether some title has these very words. */
  async isInTitles(name: string): Promise<boolean> {
    return (await this.titlesWith(name)) > 0;
  }

  /** Counts the titles with these very words, among the most cited papers that have all words of `among`. */
  async titlesWith(name: string, among = name): Promise<number> {
    const titles = (await this.names.titles?.(among)) ?? [];
    return titles.filter((title) => ` ${fold(title)} `.includes(` ${fold(name)} `)).length;
  }

  /** "The edge bundling paper" is the best search hit with these words in its title. */
  async paperOn(name: string): Promise<readonly Meaning[]> {
    const wanted = searchWords(name).map((word) => word.slice(0, 5));
    const hit = (await this.names.nearby(name)).find(({ text }) => wanted.every((word) => fold(text).includes(word)));
    return hit === undefined ? [] : this.described(hit.text);
  }

  async #firstVariant(
    name: string,
    lookup: (text: string) => Promise<readonly Meaning[]>,
  ): Promise<readonly Meaning[]> {
    for (const { text, kinds, isExact } of nameVariants(name)) {
      const found = (await (isExact ? this.verbatim(text) : lookup(text))).filter(
        ({ subject }) => kinds?.includes(subject.kind) ?? true,
      );
      const meanings = found.length === 0 && name.endsWith('(topic)') ? await this.topic(text) : found;
      if (meanings.length > 0) return meanings;
    }
    return [];
  }

  #meanings(text: string, wanted?: 'exact' | 'topic'): Promise<readonly Meaning[]> {
    const key = `${wanted} ${text}`;
    const found = this.#found.get(key) ?? this.names.meanings(text, wanted);
    this.#found.set(key, found);
    return found;
  }
}
