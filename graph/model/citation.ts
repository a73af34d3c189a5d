/**
 * `citing` CITES `cited`. References and ancestors are older (follow `cited`); citations and descendants are newer
 * (follow `citing`).
 */
export interface Citation extends Influence {
  readonly citing: string;
  readonly cited: string;
  /** Names of the sources which assert it; sorted, without repeats, never empty. */
  readonly sources: readonly string[];
}

/** What is known of how much the citing paper owes to the cited one. An absent member is unknown, never "none". */
export interface Influence {
  /** How often the citing paper's text mentions the cited one. */
  readonly mentions?: number;
  /** The section of each mention. */
  readonly where?: readonly MentionPlace[];
  /** Semantic Scholar's words: `background`, `methodology`, `result`. */
  readonly intents?: readonly string[];
  /** Semantic Scholar's judgement. */
  readonly influential?: boolean;
  readonly how?: CitationKind;
  /** What the citing paper takes from the cited one, in a few words. */
  readonly takes?: string;
  readonly quote?: Quote;
}

export const quoteSources = ['pdf', 's2'] as const;

/** A sentence in which the citing paper cites the other, word for word. */
export interface Quote {
  readonly text: string;
  readonly source: (typeof quoteSources)[number];
  /** Page of the PDF, from 1. */
  readonly page?: number;
}

const influenceFields = ['mentions', 'where', 'intents', 'influential', 'how', 'takes', 'quote'] as const;

/** The members of `Influence` that are known; undefined when none is. */
export function influenceOf(citation: { readonly [field in keyof Influence]: unknown }): Influence | undefined {
  const known = influenceFields.filter((field) => citation[field] !== undefined && citation[field] !== null);
  return known.length === 0 ? undefined : Object.fromEntries(known.map((field) => [field, citation[field]]));
}

/** Kinds of sections in which a paper mentions another. */
export const mentionPlaces = [
  'introduction',
  'background',
  'design',
  'evaluation',
  'related',
  'conclusion',
  'other',
] as const;
export type MentionPlace = (typeof mentionPlaces)[number];

/** The first four are descent, the others are not. */
export const citationKinds = [
  'builds-on',
  'extends',
  'answers',
  'alternative-to',
  'uses',
  'compares',
  'background',
] as const;
export type CitationKind = (typeof citationKinds)[number];

/** `references`: toward older papers. `citations`: toward newer ones. */
export type NeighbourDirection = 'references' | 'citations';

/** `ancestors`: toward older papers. `descendants`: toward newer ones. */
export type LineageDirection = 'ancestors' | 'descendants';

/** The sentence in quotation marks, with its origin. */
export function quoteInWords({ text, source, page }: Quote): string {
  const origin = source === 's2' ? 'via Semantic Scholar' : 'from the PDF';
  return `“${text}” (${origin}${page === undefined ? '' : `, p. ${page}`})`;
}
