/** What the map draws, in one shape for the field, family trees and networks. The list beside it is made from the same value. */
import type { Quote } from '../../graph/model/citation.ts';
import type { Paper } from '../api/client.ts';
import type { Question } from './question.ts';

export interface AnswerPaper {
  readonly paper: Paper;
  /** Where it lies from the roots: toward newer papers, toward older ones; `field` where nothing was asked. */
  readonly side: 'root' | 'newer' | 'older' | 'field';
  /** Id of the paper under which it is shown; null for roots, in the field, and where all between are left out. */
  readonly parent: string | null;
  /** Why it is shown there; null where nothing is said. */
  readonly why: string | null;
  /** Up to 1; low if it descends only through papers that merely use a root. */
  readonly relevance?: number;
  /** Papers below it that the limit cut off: "n more". */
  readonly hidden: number;
  /** A reading list names it. */
  readonly listed?: boolean;
  /** A system that people run, or the paper that describes one: drawn as a square. */
  readonly isSystem?: boolean;
}

/** The place of a paper that belongs to no tree. */
export const inField = { side: 'field', parent: null, why: null, hidden: 0 } as const;

export interface AnswerCitation {
  readonly citing: string;
  readonly cited: string;
  /** How much the citing paper builds on the cited one: compares references of one paper; 0 where it is not known. */
  readonly strength: number;
  readonly quote?: Quote;
}

export interface AnswerTheme {
  readonly name: string;
  /** The best first: the first is the paper to start with. */
  readonly papers: readonly string[];
  /** All its papers are shown. */
  readonly isOpen: boolean;
  /** The papers that are in no theme: none is shown until it is opened. */
  readonly isMinor: boolean;
}

export interface Answer {
  readonly kind: 'field' | 'stemma' | 'network';
  /** Another key is another picture: the map is fitted to the stage anew. */
  readonly key: string;
  /** Roots first, then in the server's order. */
  readonly papers: readonly AnswerPaper[];
  readonly citations: readonly AnswerCitation[];
  /** Only of one cluster: its parts, which take the place of the clusters as lanes. */
  readonly lanes?: readonly { readonly name: string; readonly members: readonly string[] }[];
  /** Only of a tree that is drawn by themes. Every paper but the roots is in one. */
  readonly themes?: readonly AnswerTheme[];
  /** Whether a tree can be drawn by themes. */
  readonly hasThemes?: boolean;
  /** Only of a network: where the force layout put each paper. */
  readonly places?: ReadonlyMap<string, { readonly x: number; readonly y: number }>;
  /** Ids of the papers that stand out; null: all alike. */
  readonly highlighted: ReadonlySet<string> | null;
  readonly truncated: null | { readonly shown: number; readonly total: number; readonly rule: string };
  /** The question that shows more of what was cut, and how many papers it gives; null when it gives no more. */
  readonly more: null | { readonly question: Question; readonly papers: number };
  /** Papers left out because they only cite what is shown, or are only cited by it, in passing; by side. */
  readonly inPassing?: { readonly newer: number; readonly older: number };
  readonly completeness: { readonly papersWithReferences: number; readonly papers: number };
  /** Null when the whole graph was looked at; else why not, and what of the answer might be otherwise for it. */
  readonly scope: null | {
    readonly reason: string;
    /** Papers that lie farther may be missing. */
    readonly truncated: boolean;
    readonly approximate: readonly string[];
  };
}
