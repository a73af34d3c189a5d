/** The interface of the library. It is released for good, so it names nothing of how ingests and stores work. */
import type { ExpandOptions } from '../graph/answers/growth.ts';
import type { Question, QuestionOf } from '../graph/answers/question.ts';
import type { QuestionAnswers, QuestionInputs, QuestionName } from '../graph/catalog/questions.ts';
import type { Answered } from '../graph/engine/ask.ts';
import type { ExportFormat } from '../graph/export/export-formats.ts';
import type { ListSummary } from '../graph/model/reading-list.ts';

/** Each replaces the environment variable of its name; the other `STEMMA_…` variables, such as keys, apply as they are. */
export interface StemmaOptions {
  /** The data folder; created if it is missing. */
  readonly home?: string;
  /** Created if it is missing. */
  readonly workspace?: string;
  /** A Neo4j URL, or a SQLite file. */
  readonly store?: string;
  readonly offline?: boolean;
}

export interface CallOptions {
  readonly signal?: AbortSignal;
}

export interface IngestOptions extends CallOptions {
  /** How far references are followed, 0 to 3. */
  readonly depth?: number;
  /** Citing papers to fetch for each paper; 0 fetches none. */
  readonly citations?: number;
  /** Names of the sources to ask. */
  readonly sources?: readonly string[];
}

export interface Report {
  readonly lists: readonly (ListSummary & { readonly warnings: readonly string[] })[];
  /** The size of the graph afterwards. */
  readonly graph: { readonly papers: number; readonly citations: number };
  /** False if a source failed; the same call fetches what is missing. */
  readonly complete: boolean;
  /** What the sources did not answer, and whose data were used. */
  readonly notes: readonly string[];
  /** Present when citation keys were replaced: by the user's own, or because two papers became one. */
  readonly changedKeys?: readonly { readonly paper: string; readonly from: string; readonly to: string }[];
}

/** Papers by identifier, citation key or name, those of an answer, or those of a list. */
export type ExportRequest = (
  | { readonly ids: readonly string[] }
  | { readonly ask: string }
  | { readonly list: string }
) & {
  /** Default `bibtex`. */
  readonly format?: ExportFormat;
};

/** Every method rejects with a `StemmaError` on an expected failure. */
export interface Stemma {
  /** Reads what `stemma ingest` takes: files, folders, URLs, identifiers. */
  ingest(inputs: string | readonly string[], options?: IngestOptions): Promise<Report>;
  /** Fetches more citing papers, or the references, of papers in the graph. */
  expand(papers: string | readonly string[], options?: ExpandOptions & CallOptions): Promise<Report>;
  /** Answers a question in words, or a typed one. Rejects with `ambiguous` or `bad-input` rather than guess. */
  ask<A extends Question['ask'] = Question['ask']>(
    question: string | QuestionOf<A>,
    options?: CallOptions,
  ): Promise<Answered<A>>;
  /** Answers as the command of that name does with `--json`. */
  query<N extends QuestionName>(name: N, input: QuestionInputs[N], options?: CallOptions): Promise<QuestionAnswers[N]>;
  export(request: ExportRequest, options?: CallOptions): Promise<string>;
  /** Safe to call twice. */
  close(): Promise<void>;
}
