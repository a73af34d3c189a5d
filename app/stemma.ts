/** The interface of the library. It is released for good, so it names nothing of how ingests and stores work. */
import type { ExpandOptions } from '../graph/answers/growth.ts';
import type { Paper } from '../graph/answers/paper.ts';
import type { Question, QuestionOf } from '../graph/answers/question.ts';
import type { Subject } from '../graph/answers/study.ts';
import type { Answered as AnsweredQuestion } from '../graph/catalog/ask.ts';
import type { QuestionAnswers, QuestionInputs, QuestionName } from '../graph/catalog/questions.ts';
import type { ExportFormat } from '../graph/export/export-formats.ts';
import type { CheckSummary, Finding, FindingKind } from '../graph/model/finding.ts';
import type { ListSummary } from '../graph/model/reading-list.ts';

/** Each replaces the environment variable of its name; the other `STEMMA_…` variables, such as keys, apply as they are. */
export interface StemmaOptions extends ProgressOptions {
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

/** How far one stage of an ingest has come. A stage may be skipped, or start again. */
export interface Progress {
  readonly stage:
    | 'pdfs'
    | 'fetch-pdfs'
    | 'read'
    | 'resolve'
    | 'look-up'
    | 'search'
    | 'expand'
    | 'citations'
    | 'merge'
    | 'store';
  readonly done: number;
  readonly total: number;
  /** Until the stage ends, at its pace so far; null while too little is known. */
  readonly secondsLeft: number | null;
}

export interface ProgressOptions {
  /** Called while `ingest`, `expand` and `check` run. That of a call replaces that of `openStemma`. */
  readonly onProgress?: (progress: Progress) => void;
}

/** A list or bibliography as text. A later text of the same name replaces it. */
export interface TextInput {
  /** Such as `thesis.bib`. */
  readonly name: string;
  readonly text: string;
  /** As `--format` takes it; detected if absent. */
  readonly format?: string | undefined;
}

export interface IngestOptions extends CallOptions, ProgressOptions {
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
  /** A reading list or collection whose papers are left out. */
  readonly notIn?: string;
};

export interface CheckOptions extends CallOptions, ProgressOptions {
  /** The kinds of findings to look for; default: all. */
  readonly only?: readonly FindingKind[];
  /** False: links are not requested. */
  readonly links?: boolean;
  /** True: also ingests the list. */
  readonly keep?: boolean;
}

export interface CheckResult {
  readonly list: { readonly id: string; readonly title: string };
  /** By line; papers that the list lacks come last. */
  readonly findings: readonly Finding[];
  readonly summary: CheckSummary;
  /** The entries that the summary counts as not checked. */
  readonly uncheckedEntries: readonly { readonly line: number; readonly why: string }[];
  /** Findings that are left out because the list's decisions accept them. */
  readonly accepted: number;
  /** The proposed changes as a unified diff; empty if there are none. */
  readonly patch: string;
  /** False if a source or a linked host failed, so that findings may be missing. */
  readonly complete: boolean;
  /** What was not checked, and whose data were used. */
  readonly notes: readonly string[];
}

export type QuestionKind = Question['ask'];

/** An answer with its question. Test `kind` to narrow both. */
export type AskResult<A extends QuestionKind = QuestionKind> = {
  [K in A]: AnsweredQuestion<K> & { readonly kind: K };
}[A];

/** Another name of `AskResult`. */
export type Answered<A extends QuestionKind = QuestionKind> = AskResult<A>;

/** A name that has several meanings in the graph. */
export interface AmbiguousName {
  readonly name: string;
  /** The likeliest meaning, which the answer is about. */
  readonly taken: Subject;
  /** Each can be the `of` of a typed question. */
  readonly others: readonly Subject[];
  /** The same in a sentence, as the command prints it. */
  readonly message: string;
}

export type QueryResult<N extends QuestionName> = QuestionAnswers[N] & {
  /** Present if a name of the input has several meanings. */
  readonly ambiguous?: readonly AmbiguousName[];
};

/** Every method rejects with a `StemmaError` on an expected failure. */
export interface Stemma {
  /** Reads what `stemma ingest` takes (files, folders, URLs, identifiers, titles, topics), and texts. */
  ingest(inputs: string | TextInput | readonly (string | TextInput)[], options?: IngestOptions): Promise<Report>;
  /** Fetches more citing papers, or the references, of papers in the graph. */
  expand(papers: string | readonly string[], options?: ExpandOptions & CallOptions & ProgressOptions): Promise<Report>;
  /**
   * Answers a question in words, or a typed one. Rejects with `ambiguous` or `bad-input` rather than guess.
   * Nothing checks that words ask a question of the kind `A`: leave out the type, and test `kind`.
   */
  ask<A extends QuestionKind = QuestionKind>(
    question: string | QuestionOf<A>,
    options?: CallOptions,
  ): Promise<AskResult<A>>;
  /** Answers as the route of that question does. */
  query<N extends QuestionName>(name: N, input: QuestionInputs[N], options?: CallOptions): Promise<QueryResult<N>>;
  /** Finds papers by words of a title, name, author, venue or year, or by an identifier; best first, 20 by default. */
  search(words: string, options?: CallOptions & { readonly limit?: number }): Promise<readonly Paper[]>;
  lists(): Promise<readonly ListSummary[]>;
  /** Reports what is wrong with a list. Takes the id of a stored list, or a file, URL or text. Stores nothing. */
  check(list: string | TextInput, options?: CheckOptions): Promise<CheckResult>;
  export(request: ExportRequest, options?: CallOptions): Promise<string>;
  /** Safe to call twice. */
  close(): Promise<void>;
}
