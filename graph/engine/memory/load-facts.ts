/** Reads what answers know of papers beside who cites whom: titles, authors, notes, and how much each citation matters. */
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import type { CompressedRows } from '../../lineage/arrays/compressed-rows.ts';
import { growingUint32 } from '../../lineage/arrays/growing-arrays.ts';
import { CitationStrength, type StrengthArrays } from '../../lineage/facts/citation-strength.ts';
import type { PaperFacts, PaperNotes } from '../../lineage/facts/paper-facts.ts';
import { type TitleWords, titleWords, type WordIndex, wordIndex } from '../../lineage/facts/title-words.ts';
import { type PaperTexts, PaperTextsCollector } from '../../lineage/topics/paper-texts.ts';
import type { Citation } from '../../model/citation.ts';
import { fold } from '../../model/folding.ts';
import { surname } from '../../model/name-parts.ts';
import { pageCount } from '../../model/page-count.ts';
import type { Author, PaperType, StoredPaper } from '../../model/paper.ts';
import { plainNamesOf } from '../../model/paper-label.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { nameHash } from './name-hash.ts';
import { type PaperNames, PaperNamesCollector } from './paper-names.ts';
import { explains, isRead, isSurvey, rolesOf } from './paper-roles.ts';

/** Assumed where no page range is known. */
const usualPages: Partial<Record<PaperType, number>> = { book: 300, thesis: 150 };

/** What was read, as plain data that can be kept in a file. Papers are numbered as in the graph. */
export interface KnownPapers extends DescribedPapers {
  readonly strength: StrengthArrays;
}

/** What is known of the papers themselves. */
export interface DescribedPapers {
  readonly titles: TitleWords;
  /** The words of titles and of what papers added. */
  readonly contents: WordIndex;
  readonly texts: PaperTexts;
  /** What papers added, where somebody says so. */
  readonly adds: ReadonlyMap<number, string>;
  readonly explains: ReadonlySet<number>;
  readonly surveys: ReadonlySet<number>;
  readonly authors: CompressedRows;
  readonly notes: ReadonlyMap<number, PaperNotes>;
  readonly isReadable: Uint8Array;
  readonly roles: Uint8Array;
  readonly worldwide: Uint32Array;
  readonly pages: Uint16Array;
  readonly labels: Uint32Array;
  readonly bylines: Uint32Array;
  readonly names: PaperNames;
}

/** Of the whole graph. Papers that the arrays do not know yet are passed over: the next question loads both anew. */
export async function readKnownPapers(store: GraphStore, graph: CitationGraph): Promise<KnownPapers> {
  const collector = new FactsCollector(graph.paperCount, (id) => graph.ids.numberOf(id));
  for await (const batch of store.allPapers()) collector.addPapers(batch);
  const strength = new CitationStrength(graph);
  for await (const batch of store.influences()) addStrengths(strength, graph, batch);
  return { ...collector.finish(), strength: strength.arrays };
}

/** Facts of some papers and of the citations among them. */
export async function factsOf(store: GraphStore, graph: CitationGraph, papers: readonly number[]): Promise<PaperFacts> {
  const ids = papers.map((paper) => graph.ids.at(paper));
  const collector = new FactsCollector(graph.paperCount, (id) => graph.ids.numberOf(id));
  collector.addPapers((await store.papers(ids)).values());
  const strength = new CitationStrength(graph);
  addStrengths(strength, graph, await store.citationsAmong(ids));
  return toFacts(graph, { ...collector.finish(), strength: strength.arrays });
}

/** Numbers the papers as they are given. */
export function describePapers(papers: readonly StoredPaper[]): DescribedPapers {
  const numbers = new Map(papers.map(({ id }, number) => [id, number]));
  const collector = new FactsCollector(papers.length, (id) => numbers.get(id));
  collector.addPapers(papers);
  return collector.finish();
}

export function addStrengths(strength: CitationStrength, { ids }: CitationGraph, citations: Iterable<Citation>): void {
  for (const { citing, cited, ...influence } of citations) {
    if (influence.mentions === undefined && influence.how === undefined) continue;
    const [newer, older] = [ids.numberOf(citing), ids.numberOf(cited)];
    if (newer !== undefined && older !== undefined) strength.set(newer, older, influence);
  }
}

export function toFacts(graph: CitationGraph, known: KnownPapers): PaperFacts {
  return {
    titles: known.titles,
    contents: known.contents,
    texts: known.texts,
    explains: known.explains,
    surveys: known.surveys,
    authors: known.authors,
    notes: known.notes,
    topics: known.names.topics,
    strength: new CitationStrength(graph, known.strength),
    isReadable: known.isReadable,
    roles: known.roles,
    worldwide: known.worldwide,
    pages: known.pages,
    labels: known.labels,
    bylines: known.bylines,
  };
}

class FactsCollector {
  readonly #numberOf: (id: string) => number | undefined;
  readonly #titles: (string | null)[];
  readonly #texts: PaperTextsCollector;
  readonly #authors: AuthorNumbers;
  readonly #notes = new Map<number, PaperNotes>();
  readonly #adds = new Map<number, string>();
  readonly #explains = new Set<number>();
  readonly #surveys = new Set<number>();
  readonly #names = new PaperNamesCollector();
  readonly #isReadable: Uint8Array;
  readonly #roles: Uint8Array;
  readonly #worldwide: Uint32Array;
  readonly #pages: Uint16Array;
  readonly #labels: Uint32Array;
  readonly #bylines: Uint32Array;

  constructor(paperCount: number, numberOf: (id: string) => number | undefined) {
    this.#numberOf = numberOf;
    this.#titles = new Array<string | null>(paperCount).fill(null);
    this.#texts = new PaperTextsCollector(paperCount);
    this.#authors = new AuthorNumbers(paperCount);
    this.#isReadable = new Uint8Array(paperCount);
    this.#roles = new Uint8Array(paperCount);
    this.#worldwide = new Uint32Array(paperCount);
    this.#pages = new Uint16Array(paperCount);
    this.#labels = new Uint32Array(paperCount);
    this.#bylines = new Uint32Array(paperCount);
  }

  addPapers(papers: Iterable<StoredPaper>): void {
    for (const paper of papers) {
      const number = this.#numberOf(paper.id);
      if (number === undefined) continue;
      this.#titles[number] = [paper.title, ...paper.shortNames].join(' ');
      this.#texts.add(number, headsOf(paper), paper.abstract ?? paper.notes?.adds);
      if (explains(paper)) this.#explains.add(number);
      if (isSurvey(paper)) this.#surveys.add(number);
      this.#authors.add(number, paper.authors);
      if (paper.notes !== undefined) {
        const { adds, addsSource: _source, topics: _topics, read: _read, ...effort } = paper.notes;
        if (Object.keys(effort).length > 0) this.#notes.set(number, effort);
        if (adds !== undefined) this.#adds.set(number, adds);
      }
      this.#isReadable[number] = isRead(paper) ? 1 : 0;
      this.#roles[number] = rolesOf(paper);
      this.#worldwide[number] = paper.reportedCitationCount ?? 0;
      this.#pages[number] = pageCount(paper.print?.pages) ?? usualPages[paper.type] ?? 0;
      const [label, byline] = plainNamesOf(paper);
      this.#labels[number] = nameHash(fold(label));
      this.#bylines[number] = byline === label ? this.#labels[number] : nameHash(fold(byline));
      this.#names.add(number, paper);
    }
  }

  finish(): DescribedPapers {
    const titles = titleWords(this.#titles);
    return {
      titles,
      contents: wordIndex(titles, this.#adds),
      texts: this.#texts.finish(),
      adds: this.#adds,
      explains: this.#explains,
      surveys: this.#surveys,
      authors: this.#authors.toRows(),
      notes: this.#notes,
      isReadable: this.#isReadable,
      roles: this.#roles,
      worldwide: this.#worldwide,
      pages: this.#pages,
      labels: this.#labels,
      bylines: this.#bylines,
      names: this.#names.finish(this.#titles.length),
    };
  }
}

/** The title, the names and the authors' keywords. */
function headsOf({ title, titleStatus, shortNames, print }: StoredPaper): string[] {
  return titleStatus === 'missing' ? [] : [title, ...shortNames, ...(print?.more?.keywords?.split(/[;,]/) ?? [])];
}

/** People by surname and first initial, which is what all sources print. */
class AuthorNumbers {
  readonly #ofPaper: (readonly number[] | undefined)[];

  constructor(paperCount: number) {
    this.#ofPaper = new Array<readonly number[] | undefined>(paperCount);
  }

  add(paper: number, authors: readonly Author[]): void {
    const numbers = new Set(authors.flatMap(({ name }) => authorNumber(name)));
    if (numbers.size > 0) this.#ofPaper[paper] = [...numbers].sort((a, b) => a - b);
  }

  toRows(): CompressedRows {
    const targets = growingUint32();
    const offsets = new Uint32Array(this.#ofPaper.length + 1);
    for (let paper = 0; paper < this.#ofPaper.length; paper++) {
      for (const number of this.#ofPaper[paper] ?? []) targets.push(number);
      offsets[paper + 1] = targets.length;
    }
    return { offsets, targets: targets.toArray() };
  }
}

/** The same number for the same person in every graph. */
function authorNumber(name: string): number | readonly [] {
  const last = fold(surname(name));
  const initial = fold(name)[0];
  return last === '' || initial === undefined ? [] : nameHash(`${last} ${initial}`);
}
