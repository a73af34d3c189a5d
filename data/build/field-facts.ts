/**
 * What is known of the field beyond its bibliographies: what each paper added, how often it mentions each reference, and what
 * it takes from those that matter to it. All in words written for this project, by key of the paper.
 */
import type { CitationKind, MentionPlace } from '../../graph/model/citation.ts';
import { fold } from '../../graph/model/folding.ts';
import { type Identifiers, parseArxivId, parseDoi } from '../../graph/model/identifiers.ts';
import type { NotesOfPaper, ReferenceLine } from './paper-line.ts';

/** A line of `notes.jsonl`. */
export interface PaperNote {
  readonly key: string;
  readonly adds: string;
  readonly level: 1 | 2 | 3;
  readonly topics: readonly string[];
  readonly doi?: string;
  readonly arxiv?: string;
  readonly read: readonly string[];
  /** Where the facts come from. */
  readonly from: { readonly doi?: readonly string[]; readonly doiSources?: number };
}

/** How often one reference is mentioned, by section. */
export interface MentionCount {
  readonly n: number;
  readonly where?: Partial<Record<MentionPlace, number>>;
}

/** A line of `mentions.jsonl`: `mentions[i]` belongs to the i-th reference. */
export interface PaperMentions {
  readonly key: string;
  readonly pages?: number;
  readonly words?: number;
  readonly mentions: readonly MentionCount[];
  readonly confidence: 'high' | 'low';
}

/** A line of `takes.jsonl`: `from` is the newer paper. */
export interface Take {
  readonly from: string;
  readonly to: string;
  readonly how: CitationKind;
  readonly takes: string;
}

export interface FieldFacts {
  readonly notes: ReadonlyMap<string, PaperNote>;
  readonly mentions: ReadonlyMap<string, PaperMentions>;
  /** By key of the newer paper. */
  readonly takes: ReadonlyMap<string, readonly Take[]>;
}

export const noFacts: FieldFacts = { notes: new Map(), mentions: new Map(), takes: new Map() };

export function fieldFacts(
  notes: readonly PaperNote[],
  mentions: readonly PaperMentions[],
  takes: readonly Take[],
): FieldFacts {
  const byNewer = new Map<string, Take[]>();
  for (const take of takes) byNewer.set(take.from, [...(byNewer.get(take.from) ?? []), take]);
  return {
    notes: new Map(notes.map((note) => [note.key, note])),
    mentions: new Map(mentions.map((counted) => [counted.key, counted])),
    takes: byNewer,
  };
}

export function notesOf({ adds, topics, level, read }: PaperNote): NotesOfPaper {
  return { adds, addsSource: 'model', topics, level, ...(read.length === 0 ? {} : { read }) };
}

/**
 * Identifiers that others state of a paper. A wrong DOI merges two works for good, so one is taken only when two sources
 * agree on it or the paper prints it itself.
 */
export function identifiersIn({ doi, arxiv, from }: PaperNote): Identifiers {
  const isSure = (from.doiSources ?? 0) > 1 || (from.doi ?? []).some((source) => source.startsWith("the paper's"));
  const checkedDoi = isSure ? parseDoi(doi ?? '') : null;
  const checkedArxiv = parseArxivId(arxiv ?? '');
  return {
    ...(checkedDoi === null ? {} : { doi: checkedDoi }),
    ...(checkedArxiv === null ? {} : { arxiv: checkedArxiv }),
  };
}

/** Counts read off a bad scan say nothing. */
export function influenceOf(counted: MentionCount | undefined): Pick<ReferenceLine, 'mentions' | 'where'> {
  if (counted === undefined) return {};
  const where = Object.entries(counted.where ?? {}).flatMap(([place, times]) =>
    new Array<MentionPlace>(times).fill(place as MentionPlace),
  );
  return { mentions: counted.n, ...(where.length === 0 ? {} : { where }) };
}

/** Place of the reference that means a paper of this title; -1: none does. Prints differ, so most of the words will do. */
export function referenceTo(
  references: readonly { readonly raw: string; readonly title?: string | null }[],
  title: string,
): number {
  const wanted = fold(title);
  const exact = references.findIndex((reference) => fold(reference.title ?? '') === wanted);
  if (exact >= 0) return exact;
  const words = wanted.split(' ');
  let best = -1;
  let most = 0.6;
  references.forEach((reference, at) => {
    const printed = new Set(fold(reference.title ?? reference.raw).split(' '));
    const share = words.filter((word) => printed.has(word)).length / Math.max(words.length, printed.size / 2);
    if (share > most) [best, most] = [at, share];
  });
  return best;
}
