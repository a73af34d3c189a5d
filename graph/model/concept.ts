/** A short account of a topic or concept of the bundled field, written by a language model. */
export interface Concept {
  readonly name: string;
  readonly aliases: readonly string[];
  /** What it is, what it guarantees and what not, and where it was introduced. */
  readonly says: string;
  /** Titles of its sources, the most typical first. They stand for it where no paper or topic has its name. */
  readonly papers: readonly string[];
  /** How it differs from other concepts, by their names. Each pair is stated once. */
  readonly differences?: Readonly<Record<string, string>>;
}
