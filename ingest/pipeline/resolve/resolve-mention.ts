/**
 * Which work a mention means: identifiers first, then links that are known to lead to a paper, then the title, the whole
 * citation, other ways to read it, and a short name. What fits several works is ambiguous until a person decides.
 */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { EntryKind, LookUpTry, MatchCandidate } from '../../../graph/model/reading-list.ts';
import { isIdentifier } from '../../read/citation/clean-text.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import type { LookUpKey } from '../../sources/look-up-key.ts';
import { normalizeTitle } from '../../titles.ts';
import { type Comparable, haveDifferentSubtitles, similarityFloor, toComparable } from '../../works/compare/compare.ts';
import { compareAuthors } from '../../works/compare/surnames.ts';
import { editRatio, titleSimilarity } from '../../works/compare/title-similarity.ts';
import { chooseByCitation, chooseByTitle, type TitleChoice, type WorkVerdict } from '../../works/lines/choose-title.ts';
import { isAboutTitle } from '../../works/lines/cited-work.ts';
import { type PrintedCitation, toPrintedCitation } from '../../works/lines/printed-citation.ts';
import { type Described, isChapterOf, isOtherWork } from '../../works/merge/borrowed-identifiers.ts';
import type { Candidate, CandidateProvider } from './candidates.ts';
import { type TriedReading, titledReadings } from './readings.ts';
import { namesIn, saysNoMore } from './short-names.ts';

export interface MentionMatch {
  readonly status: 'matched' | 'ambiguous' | 'unresolved';
  /** The rule that decided, or why none did. */
  readonly rule: string;
  /** In [0, 1]; null when nothing matched. */
  readonly confidence: number | null;
  /** What was meant: one id when matched, else none. */
  readonly id: string | null;
  readonly candidates: readonly MatchCandidate[];
  /** What was looked up, in order. */
  readonly tries: readonly LookUpTry[];
  /** The work to which the mention's identifier leads, if the mention describes another. */
  readonly contradicted?: string;
}

type Outcome = Omit<MentionMatch, 'tries'>;

const searched = 20;
/** Kinds of entries that are papers themselves, and not about one. */
const paperKinds: ReadonlySet<EntryKind> = new Set(['paper', 'survey', 'report', 'thesis']);
const aboutPapers: ReadonlySet<EntryKind> = new Set(['video', 'talk', 'course', 'tool']);

export async function resolveMention(
  mention: PaperMention,
  kind: EntryKind,
  provider: CandidateProvider,
): Promise<MentionMatch> {
  const byKey = await provider.byKey(keysOf(mention));
  const identified = pickIdentified(mention, byKey);
  const owner = [...byKey.values()].flat().find(({ id }) => id === identified?.id);
  const isContradicted = identified?.rule === 'identifier' && owner?.isFull === true && contradicts(mention, owner);
  if (identified !== null && !isContradicted) return { ...identified, tries: [] };
  const search = new Search(kind, provider);
  const found = await search.run(mention);
  const tried = { tries: search.tries, ...(isContradicted && { contradicted: owner.id }) };
  if (found !== null) return { ...found, ...tried };
  const line = toComparable(mention);
  // Without other authors, the text of a link may only describe its paper.
  if (isContradicted && compareAuthors(line.authors, owner.comparable.authors).share !== 0)
    return { ...identified, tries: [] };
  const open = pickByName(line, kind, byKey) ?? search.undecided ?? notMatched(mention, kind, search.near);
  return { ...open, ...tried };
}

/** Whether a mention describes another work than this one, to which its identifier leads. */
export function contradicts(mention: PaperMention, work: Described): boolean {
  if (mention.certainty === 'guess') return false;
  const { title, text = '', record } = mention;
  if (` ${normalizeTitle(`${title} ${text}`)} `.includes(` ${work.comparable.normalized} `)) return false;
  const entry = { comparable: toComparable(mention), type: record?.type, print: mention.print ?? record?.print };
  return !isChapterOf(entry, work) && isOtherWork(entry, work);
}

/** One look-up after the other, until one is sure. */
class Search {
  readonly tries: LookUpTry[] = [];
  /** All that was proposed. */
  readonly near: Candidate[] = [];
  /** The first answer that fits several works. */
  undecided: Outcome | null = null;
  readonly #kind: EntryKind;
  readonly #provider: CandidateProvider;

  constructor(kind: EntryKind, provider: CandidateProvider) {
    this.#kind = kind;
    this.#provider = provider;
  }

  async run(mention: PaperMention): Promise<Outcome | null> {
    const [first, ...others] = titledReadings(mention);
    const citation = mention.text === undefined ? null : toPrintedCitation(mention.text);
    const looks = [
      ...(first === undefined ? [] : [() => this.#title(first, citation)]),
      ...(citation === null ? [] : [() => this.#citation(citation)]),
      ...others.map((reading) => () => this.#title(reading, citation)),
    ];
    for (const look of looks) {
      const outcome = await look();
      if (outcome?.status === 'matched') return outcome;
      this.undecided ??= outcome;
    }
    return null;
  }

  async #title({ by, reading }: TriedReading, citation: PrintedCitation | null): Promise<Outcome | null> {
    this.tries.push({ by, query: reading.title });
    const near = await this.#provider.byTitle(reading, searched);
    this.near.push(...near);
    const line = toComparable(reading);
    if (citation !== null && isAboutTitle(citation, line)) return null;
    return toOutcome(chooseByTitle(line, near, (verdict, work) => isEnough(verdict, line, this.#kind, work)));
  }

  async #citation(citation: PrintedCitation): Promise<Outcome | null> {
    this.tries.push({ by: 'citation', query: citation.text });
    const near = await this.#provider.byCitation(citation.text, searched);
    this.near.push(...near);
    const mayBe = (verdict: WorkVerdict, work: Candidate) => isEnough(verdict, work.comparable, this.#kind, work);
    return toOutcome(chooseByCitation(citation, near, mayBe));
  }
}

function keysOf(mention: PaperMention): LookUpKey[] {
  const links = mention.links.map(({ url }) => `url:${linkIdentifiers(url).canonicalUrl}`);
  return [...identifierKeys(mention.identifiers), ...links, ...namesIn(mention.title).map((name) => `name:${name}`)];
}

function pickIdentified(mention: PaperMention, byKey: ReadonlyMap<LookUpKey, readonly Candidate[]>): Outcome | null {
  for (const [rule, keys] of [
    ['identifier', identifierKeys(mention.identifiers)],
    ['known-link', mention.links.map(({ url }) => `url:${linkIdentifiers(url).canonicalUrl}`)],
  ] as const) {
    const found = new Map(keys.flatMap((key) => byKey.get(key) ?? []).map((candidate) => [candidate.id, candidate]));
    const candidates = [...found.values()].map((candidate) => toMatchCandidate(candidate, 1));
    if (candidates.length === 1) return { status: 'matched', rule, confidence: 1, id: candidates[0]!.id, candidates };
    if (candidates.length > 1) return { status: 'ambiguous', rule, confidence: null, id: null, candidates };
  }
  return null;
}

function toOutcome(choice: TitleChoice<Candidate> | null): Outcome | null {
  if (choice === null) return null;
  const [best] = choice.accepted;
  const { rule } = best!.verdict;
  const candidates = choice.accepted.slice(0, 5).map(({ work, verdict }) => toMatchCandidate(work, verdict.similarity));
  if (!choice.isSure) return { status: 'ambiguous', rule, confidence: null, id: null, candidates };
  return { status: 'matched', rule, confidence: confidenceByRule[rule] ?? 0.97, id: best!.work.id, candidates };
}

const wholeTitles: ReadonlySet<string> = new Set(['t', 't2', 'a', 'k', 's']);

/** How much of a title must agree before a line of this kind is taken to be that paper. */
function isEnough(
  { rule }: WorkVerdict,
  { words, authors, year }: Comparable,
  kind: EntryKind,
  candidate: Candidate,
): boolean {
  if (!candidate.isPaperLike) return false;
  const isByAuthor = rule === 't1' && compareAuthors(authors, candidate.comparable.authors).share >= 0.5;
  if (isByAuthor && (paperKinds.has(kind) || kind === 'book')) return true;
  if (paperKinds.has(kind))
    return rule !== 't1' || candidate.isFull || (year !== null && year === candidate.comparable.year);
  // A talk or a tool that bears a paper's title is about it; the line's own kind decides what it is.
  return !aboutPapers.has(kind) && wholeTitles.has(rule) && words >= 4;
}

/** A short name counts for papers only, and only when the rest of the line says nothing that the paper's title does not. */
function pickByName(
  line: Comparable,
  kind: EntryKind,
  byKey: ReadonlyMap<LookUpKey, readonly Candidate[]>,
): Outcome | null {
  if (!paperKinds.has(kind)) return null;
  for (const [key, found] of [...byKey].sort(([a], [b]) => b.length - a.length)) {
    if (!key.startsWith('name:')) continue;
    const name = key.slice('name:'.length);
    const meant = found.filter((candidate) => saysNoMore(line, name, candidate.comparable));
    if (meant.length === 0) continue;
    const candidates = meant.map((candidate) => toMatchCandidate(candidate, 1));
    if (meant.length > 1) return { status: 'ambiguous', rule: 'short-name', confidence: null, id: null, candidates };
    return { status: 'matched', rule: 'short-name', confidence: 0.95, id: meant[0]!.id, candidates };
  }
  return null;
}

/** Nothing was accepted: what is at least alike is put before a person. */
function notMatched(mention: PaperMention, kind: EntryKind, near: readonly Candidate[]): Outcome {
  const lines = titledReadings(mention).map(({ reading }) => toComparable(reading));
  const likely = distinctBy(near, ({ id }) => id)
    .map((candidate) => ({
      candidate,
      score: Math.max(0, ...lines.map((line) => likeness(line, candidate.comparable))),
    }))
    .filter(({ candidate, score }) => score >= similarityFloor && candidate.isPaperLike)
    .sort((a, b) => b.score - a.score || (a.candidate.id < b.candidate.id ? -1 : 1))
    .slice(0, 5);
  const candidates = likely.map(({ candidate, score }) => toMatchCandidate(candidate, score));
  const open = { confidence: null, id: null, candidates };
  if (candidates.length > 0 && !aboutPapers.has(kind)) return { status: 'ambiguous', rule: 'similar-title', ...open };
  const untitled = identifierKeys(mention.identifiers).length > 0 ? 'unknown-identifier' : 'no-title';
  return {
    status: 'unresolved',
    rule: lines.length === 0 || isIdentifier(mention.text ?? '') ? untitled : 'nothing-similar',
    ...open,
  };
}

/** Of titles, in [0, 1]. One that stands in the other, or is its main title, is worth a look. */
function likeness(line: Comparable, work: Comparable): number {
  const similarity = titleSimilarity(line, work);
  const [shorter, longer] = line.words <= work.words ? [line, work] : [work, line];
  if (similarity < 0.9 && isUnrelated(line, work)) return 0;
  const isInside = shorter.words >= 2 && ` ${longer.normalized} `.includes(` ${shorter.normalized} `);
  return isInside || line.normalized === work.main ? Math.max(similarity, similarityFloor) : similarity;
}

/** Titles that share a phrase of the field, while the authors, the subtitle or the other words tell them apart. */
function isUnrelated(line: Comparable, work: Comparable): boolean {
  const { share } = compareAuthors(line.authors, work.authors);
  if (share === 0 || haveDifferentSubtitles(line, work)) return true;
  if (share >= 0.5 || line.main === work.main) return false;
  const [asked, known] = [line.skeleton.split(' '), work.skeleton.split(' ')];
  const shared = asked.filter((word) => known.some((other) => editRatio(word, other) >= 0.7)).length;
  if (shared < asked.length) return shared < asked.length * 0.75;
  return shared * 2 <= known.length && !work.normalized.startsWith(line.normalized);
}

const confidenceByRule: Readonly<Record<string, number>> = {
  t: 0.98,
  t1: 0.85,
  t2: 0.97,
  t3: 0.93,
  t4: 0.93,
  t5: 0.93,
  t6: 0.9,
  t7: 0.95,
  s1: 0.9,
  q: 0.9,
  y: 0.85,
};

function toMatchCandidate({ id, title, source }: Candidate, similarity: number): MatchCandidate {
  return { id, title, score: Math.round(similarity * 1000) / 1000, source };
}
