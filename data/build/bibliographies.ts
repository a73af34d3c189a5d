/**
 * Makes the bundled bibliographies: one paper a line, from collections of papers with their printed reference lists.
 * The output depends on the facts alone, not on the order or the names of the input files.
 */
import { StemmaError } from '../../graph/model/errors.ts';
import { fold } from '../../graph/model/folding.ts';
import { type Identifiers, parseArxivId, parseDoi } from '../../graph/model/identifiers.ts';
import {
  type FieldFacts,
  identifiersIn,
  influenceOf,
  type MentionCount,
  noFacts,
  notesOf,
  referenceTo,
  type Take,
} from './field-facts.ts';
import type { PaperLine, PaperNames, ReferenceLine } from './paper-line.ts';
import { arxivOfDoi, statedArxivId, statedDoi } from './stated-identifiers.ts';
import { typeOfVenue } from './venue-type.ts';

/** A reference as a source collection has it; null where the source looked and found nothing. */
export interface SourceReference {
  readonly raw: string;
  readonly title?: string | null;
  readonly authors?: readonly string[] | null;
  readonly year?: number | null;
  readonly venue?: string | null;
  readonly doi?: string | null;
  /** How often the paper mentions it, where that was counted. */
  readonly mentions?: MentionCount;
}

/** A paper as a source collection has it. */
export interface SourcePaper {
  readonly key: string;
  readonly title: string;
  readonly authors: readonly string[];
  readonly year: number;
  readonly venue: string;
  readonly doi?: string | null;
  readonly source: string;
  readonly complete: boolean;
  readonly pages?: number;
  readonly words?: number;
  readonly references: readonly SourceReference[];
}

/**
 * The papers, sorted by key, each once. Throws `bad-input` when `names.json` describes a paper that is not
 * there.
 */
export function buildBibliographies(
  sources: readonly SourcePaper[],
  paperNames: ReadonlyMap<string, PaperNames>,
  facts: FieldFacts = noFacts,
): PaperLine[] {
  const works = new Map<string, SourcePaper[]>();
  for (const paper of withAccents(sources)) {
    const work = workOf(paper);
    works.set(work, [...(works.get(work) ?? []), paper]);
  }
  const merged = [...works.values()].map(mergeCopies);
  const titles = new Map(sources.map(({ key, title }) => [key, title]));
  const papers = merged.map((copies) => toPaperLine(copies, paperNames.get(copies.key) ?? {}, facts, titles));
  const keys = new Set(papers.map((paper) => paper.key));
  for (const key of paperNames.keys()) {
    if (!keys.has(key)) throw new StemmaError('bad-input', `names.json speaks of "${key}", but no paper has that key.`);
  }
  return papers.sort((a, b) => compare(a.key, b.key));
}

/** JSON Lines: one paper or system a line, keys in a fixed order, LF. */
export function toJsonLines(lines: readonly object[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Restores the accents of an author whom another paper prints with them. */
function withAccents(papers: readonly SourcePaper[]): SourcePaper[] {
  const bare = (name: string) => name.normalize('NFD').replace(/\p{M}/gu, '');
  const accented = unique(papers.flatMap(({ authors }) => authors)).filter((name) => bare(name) !== name);
  const spellings = new Map(accented.map((name) => [bare(name), name]));
  return papers.map((paper) => ({ ...paper, authors: paper.authors.map((name) => spellings.get(name) ?? name) }));
}

/** Copies of one paper in two collections: same title, first author and year. */
function workOf(paper: SourcePaper): string {
  return `${fold(paper.title)}|${fold(paper.authors[0] ?? '')}|${paper.year}`;
}

interface Merged {
  readonly key: string;
  /** The keys of all copies. */
  readonly keys: readonly string[];
  readonly venue: string;
  readonly dois: readonly string[];
  readonly venues: readonly string[];
  readonly provenance: readonly string[];
  /** The copy with the fuller reference list. */
  readonly best: SourcePaper;
}

function mergeCopies(copies: readonly SourcePaper[]): Merged {
  const ranked = [...copies].sort(fullerFirst);
  const venues = unique(copies.map((copy) => copy.venue));
  return {
    key: [...copies.map((copy) => copy.key)].sort(shorterFirst)[0]!,
    keys: copies.map((copy) => copy.key),
    venue: [...venues].sort((a, b) => b.length - a.length || compare(a, b))[0]!,
    dois: unique(copies.flatMap((copy) => (copy.doi ? [copy.doi] : []))),
    venues,
    provenance: unique(copies.map((copy) => originOf(copy.source))),
    best: ranked[0]!,
  };
}

function toPaperLine(
  merged: Merged,
  named: PaperNames,
  facts: FieldFacts,
  titles: ReadonlyMap<string, string>,
): PaperLine {
  const { best, keys } = merged;
  const note = first(keys, facts.notes);
  const counted = facts.mentions.get(best.key);
  const [pages, words] = [best.pages ?? counted?.pages, best.words ?? counted?.words];
  const mentions = counted?.confidence === 'high' ? counted.mentions : [];
  const references = best.references.map((reference, at) => toReferenceLine(reference, mentions[at]));
  return {
    key: merged.key,
    title: best.title,
    authors: best.authors,
    year: best.year,
    venue: merged.venue,
    ...named.corrected,
    type: named.type ?? typeOfVenue(merged.venue),
    identifiers: { ...(note === undefined ? {} : identifiersIn(note)), ...identifiersOf(merged, named) },
    ...(named.names === undefined ? {} : { shortNames: named.names }),
    ...(named.links === undefined ? {} : { links: named.links }),
    ...(note === undefined ? {} : notesOf(note)),
    ...(named.doiVersion === undefined ? {} : { doiVersion: named.doiVersion }),
    ...(pages === undefined ? {} : { pages }),
    ...(words === undefined ? {} : { words }),
    provenance: merged.provenance,
    referencesComplete: best.complete,
    references: withTakes(references, takesOf(keys, facts), titles),
  };
}

function first<T>(keys: readonly string[], facts: ReadonlyMap<string, T>): T | undefined {
  return keys.map((key) => facts.get(key)).find((fact) => fact !== undefined);
}

function takesOf(keys: readonly string[], { takes }: FieldFacts): readonly Take[] {
  return keys.flatMap((key) => takes.get(key) ?? []);
}

/** What the paper takes from another stands at the reference that means the other. */
function withTakes(
  references: readonly ReferenceLine[],
  taken: readonly Take[],
  titles: ReadonlyMap<string, string>,
): ReferenceLine[] {
  const lines = [...references];
  for (const { from, to, how, takes } of taken) {
    const title = titles.get(to) ?? fail(`takes.jsonl: "${from}" takes from "${to}", but no paper has that key.`);
    const at = referenceTo(references, title);
    if (at >= 0) lines[at] = { ...lines[at]!, how, takes };
  }
  return lines;
}

function identifiersOf({ key, dois, venues }: Merged, named: PaperNames): Identifiers {
  const parsed = unique(dois.map((doi) => parseDoi(doi) ?? fail(`${key}: "${doi}" is not a DOI.`)));
  if (parsed.length > 1) fail(`${key}: two DOIs, ${parsed.join(' and ')}.`);
  const arxiv = statedArxivId(venues.join(' ')) ?? (named.identifiers?.arxiv && parseArxivId(named.identifiers.arxiv));
  const doi = parsed[0] ?? named.identifiers?.doi;
  return { ...(doi ? { doi } : {}), ...(arxiv ? { arxiv } : {}) };
}

function toReferenceLine(reference: SourceReference, counted: MentionCount | undefined): ReferenceLine {
  const raw = withoutAddresses(reference.raw);
  const venue = reference.venue ? withoutAddresses(reference.venue) : null;
  const doi = statedDoi(reference.raw, reference.doi ?? undefined);
  const arxiv = statedArxivId(`${reference.raw}\n${reference.venue ?? ''}`) ?? arxivOfDoi(reference.doi ?? undefined);
  return {
    raw,
    ...(reference.title ? { title: reference.title } : {}),
    ...(reference.authors?.length ? { authors: reference.authors } : {}),
    ...(reference.year ? { year: reference.year } : {}),
    ...(venue ? { venue } : {}),
    ...(doi === null ? {} : { doi }),
    ...(arxiv === null ? {} : { identifiers: { arxiv } }),
    ...influenceOf(reference.mentions ?? counted),
  };
}

/** E-mail addresses are about people, not about papers. */
function withoutAddresses(text: string): string {
  return text.replace(/[,;]?\s*[\w.+-]+@[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}\b/gi, '');
}

/**
 * Where a reference list was read: `github.com/owner/repository:path@commit`. Some collections leave the host out, and
 * some copies have no address, only a description in brackets.
 */
function originOf(source: string): string {
  const described = /^text index file id \d+ \((.*?)(?:, name not given by the index)?\)$/.exec(source);
  if (described !== null) return described[1]!;
  return source.startsWith('github.com/') ? source : `github.com/${source}`;
}

function fullerFirst(a: SourcePaper, b: SourcePaper): number {
  return (
    Number(b.complete) - Number(a.complete) ||
    b.references.length - a.references.length ||
    statedFacts(b) - statedFacts(a) ||
    shorterFirst(a.key, b.key)
  );
}

function statedFacts(paper: SourcePaper): number {
  return paper.references.reduce((sum, reference) => sum + Object.values(reference).filter(Boolean).length, 0);
}

function shorterFirst(a: string, b: string): number {
  return a.length - b.length || compare(a, b);
}

function unique(values: readonly string[]): string[] {
  return [...new Set(values)].sort(compare);
}

/** By code unit, so that no locale shows in the output. */
function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function fail(message: string): never {
  throw new StemmaError('bad-input', message);
}
