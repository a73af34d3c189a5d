/** What a format declares in order to be listed in `formats.ts`. */
import type { ReadListResult } from './read-item.ts';

export interface TextFormat {
  /** File endings without the dot. `--format` accepts them too. */
  readonly endings: readonly string[];
  /** Other words that `--format` accepts. */
  readonly aliases?: readonly string[];
  readonly mediaTypes?: readonly string[];
  /** Its entries are records with fields, not free text. */
  readonly hasRecords?: true;
  /** Whether the start of a text is unmistakably this format. Outweighs the file's ending. */
  detect?(head: string): boolean;
  /** Loads the packages that `read` needs. `read` runs under a time limit, which would leave a package half loaded. */
  load?(): unknown;
  read(text: string, options: { readonly name: string }): ReadListResult;
}

/** A file that is not text. It is converted once; the library stores the text and reads that again when needed. */
export interface BinaryFormat<Target extends string> {
  readonly endings: readonly string[];
  /** The text format that `convert` writes. */
  readonly target: Target;
  detect(bytes: Buffer): boolean;
  /** @throws StemmaError `bad-input`, `too-large` */
  convert(bytes: Buffer, name: string): Promise<string>;
}
