/** What answers know of papers beside who cites whom: by paper number, every part of it possibly unknown. */
import type { ReaderNotes } from '../../model/paper.ts';
import { type CitationGraph, timesCited } from '../arrays/citation-graph.ts';
import type { CompressedRows } from '../arrays/compressed-rows.ts';
import type { PaperTexts } from '../topics/paper-texts.ts';
import type { CitationStrength } from './citation-strength.ts';
import type { NameIndex } from './name-index.ts';
import type { TitleWords, WordIndex } from './title-words.ts';

/** What a plan needs of a paper. */
export type PaperNotes = Pick<ReaderNotes, 'level' | 'pages' | 'words'>;

export interface PaperFacts {
  readonly titles: TitleWords;
  /** Papers whose titles say that they explain: a tutorial, an introduction, a thing revisited. */
  readonly explains: ReadonlySet<number>;
  /** Papers that give an overview of a subject, by their title or where they appeared. */
  readonly surveys: ReadonlySet<number>;
  /** The words of titles and of what papers added: for finding papers by what they are about. */
  readonly contents: WordIndex;
  /** Titles, keywords and abstracts: for finding the papers of a topic. */
  readonly texts: PaperTexts;
  /** The authors of each paper as ascending numbers. */
  readonly authors: CompressedRows;
  readonly notes: ReadonlyMap<number, PaperNotes>;
  /** The main topic of a paper comes first. */
  readonly topics: NameIndex;
  readonly strength: CitationStrength;
  /** 1: something that is read as a paper; web pages, software, data and papers known only from citations are not. */
  readonly isReadable: Uint8Array;
  /** A bit set of `paperRoles`. */
  readonly roles: Uint8Array;
  /** Citations as the sources count them; 0: unknown. */
  readonly worldwide: Uint32Array;
  /** Length by the printed page range; 0: unknown. */
  readonly pages: Uint16Array;
  /** Hashes of each paper's label, and of its first author's surname with its year. */
  readonly labels: Uint32Array;
  readonly bylines: Uint32Array;
}

/** `citedWork`: a paper or book that is known only from references. `tool`: it describes software, a data set or a questionnaire. */
export const paperRoles = { citedWork: 1, book: 2, tool: 4 } as const;

export function hasRole({ roles }: Pick<PaperFacts, 'roles'>, paper: number, role: keyof typeof paperRoles): boolean {
  return (roles[paper]! & paperRoles[role]) !== 0;
}

/** Whether it is a paper or a book, with a record or without. */
export function isWork(facts: Pick<PaperFacts, 'isReadable' | 'roles'>, paper: number): boolean {
  return facts.isReadable[paper] === 1 || hasRole(facts, paper, 'citedWork');
}

/** Returns a paper's worldwide citation count, or its count in the graph if that is higher. */
export function citedWorldwide(
  graph: CitationGraph,
  { worldwide }: Pick<PaperFacts, 'worldwide'>,
  paper: number,
): number {
  return Math.max(worldwide[paper]!, timesCited(graph, paper));
}

/**
 * Measures how well known a paper is in this field, in citations: the geometric mean of its counts here and worldwide. The first
 * alone misses papers whose citers were not fetched; the second alone favours the manuals and methods that every field cites.
 */
export function renown(graph: CitationGraph, facts: Pick<PaperFacts, 'worldwide'>, paper: number): number {
  return blendedCitations(timesCited(graph, paper), facts.worldwide[paper]);
}

/** See `renown`. */
export function blendedCitations(here: number, worldwide = 0): number {
  return worldwide <= here ? here : Math.sqrt((1 + here) * (1 + worldwide)) - 1;
}

export function pagesOf({ notes, pages }: Pick<PaperFacts, 'notes' | 'pages'>, paper: number): number | undefined {
  return notes.get(paper)?.pages ?? (pages[paper] || undefined);
}

/** The authors that two papers share, as a part of those of the one that has fewer. `authors`: see `PaperFacts` */
export function sharedAuthors({ offsets, targets }: CompressedRows, a: number, b: number): number {
  const [endOfA, endOfB] = [offsets[a + 1]!, offsets[b + 1]!];
  let shared = 0;
  for (let i = offsets[a]!, j = offsets[b]!; i < endOfA && j < endOfB; ) {
    if (targets[i] === targets[j]) shared++;
    if (targets[i]! <= targets[j]!) i++;
    else j++;
  }
  return shared === 0 ? 0 : shared / Math.min(endOfA - offsets[a]!, endOfB - offsets[b]!);
}

/** Whether at least half of the papers have notes, as in the demo. Their topics were chosen for this field, not by a classifier. */
export function areCurated({ notes }: Pick<PaperFacts, 'notes'>, papers: readonly number[]): boolean {
  return 2 * papers.filter((paper) => notes.get(paper)?.level !== undefined).length >= papers.length;
}
