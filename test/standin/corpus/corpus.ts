/** What the services know in common: papers with identifiers of every service, and who cites whom. */

import { fold, searchWords } from '../../../graph/model/folding.ts';
import { parseArxivId } from '../../../graph/model/identifiers.ts';
import { distinctWords } from '../../../graph/model/words.ts';
import { hexOf } from '../seeded.ts';
import { parseSearch, stemmed } from './search-text.ts';

export type PaperType = 'paper-conference' | 'article-journal' | 'article' | 'report' | 'thesis' | 'chapter' | 'book';

/** A line of a reference list. It means the entry with the same DOI, arXiv id or title. */
export interface Reference {
  readonly raw?: string;
  readonly title?: string;
  readonly authors?: readonly string[];
  readonly year?: number | null;
  readonly venue?: string | null;
  readonly doi?: string;
  readonly arxiv?: string;
  /** The sentences that cite it, as Semantic Scholar reports them. */
  readonly contexts?: readonly string[];
}

/** A paper as a test or a file describes it. */
export interface Entry extends Reference {
  readonly title: string;
  readonly type?: PaperType;
  readonly abstract?: string;
  readonly retracted?: true;
  /** Only arXiv says so. */
  readonly withdrawn?: true;
  readonly references?: readonly Reference[];
  readonly filing?: Filing;
}

/** How the hosts file a paper, beyond the usual. */
export interface Filing {
  readonly pmid?: string;
  readonly pmcid?: string;
  readonly acl?: string;
  readonly corpusid?: string;
  readonly openreview?: string;
  /** A former OpenAlex id: reference lists still have it, and it answers under the present one. */
  readonly mergedId?: string;
  /** OpenAlex lists it only with `corpus=all`. */
  readonly isOutsideCore?: true;
  /** OpenAlex calls it withdrawn. Like a retracted work, it is listed only with `include_pulled=true`. */
  readonly isPulled?: true;
  /** OpenAlex has deleted it; reference lists still have its id. */
  readonly isDeleted?: true;
  /** What OpenAlex says instead of the truth: another paper's title, or a repost's DOI and year. */
  readonly misfiled?: Pick<Partial<Entry>, 'title' | 'authors' | 'year' | 'doi' | 'type' | 'venue'>;
  /** OpenAlex calls it a review. */
  readonly isReview?: true;
  /** A DOI that Crossref redirects to this paper, and leaves out of queries. */
  readonly aliasDoi?: string;
  /** The DOI of the paper that this preprint became. */
  readonly preprintOf?: string;
}

export interface StandinPaper
  extends Omit<
    Required<Entry>,
    'raw' | 'contexts' | 'doi' | 'arxiv' | 'abstract' | 'retracted' | 'withdrawn' | 'references'
  > {
  readonly index: number;
  readonly abstract: string | null;
  readonly retracted: boolean;
  readonly withdrawn: boolean;
  readonly ids: {
    readonly openalex: string;
    readonly s2: string;
    readonly dblp: string;
    readonly doi: string | null;
    readonly arxiv: string | null;
  };
  /** In printed order; `cited` is an index, null for a line that names no paper. */
  readonly references: readonly (Reference & { readonly cited: number | null })[];
  /** False when only references know it. */
  readonly full: boolean;
  /** The real OpenAlex record, for a paper that was made from one. */
  readonly work?: Readonly<Record<string, unknown>>;
}

/** What is cited and has no entry becomes a paper too: the real services know nearly everything. */
export function buildCorpus(entries: readonly Entry[]): Corpus {
  const all: Entry[] = [...entries];
  const places = new Map<string, number>();
  const know = (entry: Reference, place: number) => {
    for (const name of namesOf(entry)) if (!places.has(name)) places.set(name, place);
  };
  entries.forEach(know);
  const placeOf = (reference: Reference): number | null => {
    const known = namesOf(reference).flatMap((name) => places.get(name) ?? [])[0];
    if (known !== undefined || reference.title === undefined) return known ?? null;
    const { raw: _, ...described } = reference;
    know(reference, all.push({ ...described, title: reference.title }) - 1);
    return all.length - 1;
  };
  const cited = entries.map(({ references = [] }) => references.map(placeOf));
  return new Corpus(
    all.map((entry, index) => ({
      ...toPaper(entry, index),
      references: (entry.references ?? []).map((reference, at) => ({ ...reference, cited: cited[index]![at]! })),
      full: index < entries.length,
    })),
  );
}

function namesOf({ doi, arxiv, title = '', authors = [] }: Reference): string[] {
  const folded = fold(title);
  // A short title names a paper only together with its first author.
  const name = folded.split(' ').length < 3 ? `${folded}|${fold(surname(authors[0] ?? ''))}` : folded;
  return [
    ...(doi === undefined ? [] : [`doi:${doi.toLowerCase()}`]),
    ...(arxiv === undefined ? [] : [`arxiv:${arxiv}`]),
    ...(folded === '' ? [] : [`title:${name}`]),
  ];
}

export function toPaper(entry: Entry, index: number): Omit<StandinPaper, 'references' | 'full'> {
  const { title, authors = [], year = null, venue = null, type = 'paper-conference', doi, arxiv } = entry;
  const series = type === 'article-journal' ? 'journals' : 'conf';
  return {
    ...{ index, title, authors, year, venue, type },
    filing: entry.filing ?? {},
    abstract: entry.abstract ?? null,
    retracted: entry.retracted === true,
    withdrawn: entry.withdrawn === true,
    ids: {
      openalex: `W${2_000_000_001 + index}`,
      s2: hexOf('s2', title, index),
      dblp: `${series}/standin/${fold(surname(authors[0] ?? 'x')).replaceAll(' ', '')}${(year ?? 0) % 100}-${index}`,
      doi: doi?.toLowerCase() ?? null,
      arxiv: arxiv === undefined ? null : parseArxivId(arxiv),
    },
  };
}

export class Corpus {
  readonly papers: readonly StandinPaper[];
  readonly #byId = new Map<string, StandinPaper>();
  readonly #citations = new Map<number, Set<StandinPaper>>();
  readonly #words: readonly { readonly title: ReadonlySet<string>; readonly all: ReadonlySet<string> }[];
  #texts: readonly { readonly title: string; readonly all: string }[] | undefined;
  readonly #holding = new Map<string, number>();

  constructor(papers: readonly StandinPaper[]) {
    this.papers = papers;
    for (const paper of papers) {
      const { openalex, s2, doi, arxiv } = paper.ids;
      for (const id of [openalex, s2, doi, arxiv]) if (id !== null && !this.#byId.has(id)) this.#byId.set(id, paper);
      for (const [name, id] of Object.entries(paper.filing)) this.#byId.set(`${name}:${id}`, paper);
      for (const { cited } of paper.references) {
        if (cited === null || cited === paper.index) continue;
        this.#citations.set(cited, (this.#citations.get(cited) ?? new Set()).add(paper));
      }
    }
    this.#words = papers.map(({ title, authors, venue, year }) => ({
      title: new Set(searchWords(title)),
      all: new Set(searchWords([title, ...authors, venue ?? '', year ?? ''].join(' '))),
    }));
    for (const { all } of this.#words) {
      for (const word of all) this.#holding.set(word, (this.#holding.get(word) ?? 0) + 1);
    }
  }

  /** By OpenAlex's or Semantic Scholar's id, DOI or arXiv id, or by a field of its `filing`, as in `pmid:1`. */
  find(id: string): StandinPaper | undefined {
    return this.#byId.get(id);
  }

  /** Different papers that it cites (older), in printed order. */
  references({ references, index }: StandinPaper): StandinPaper[] {
    const cited = new Set(references.flatMap((reference) => reference.cited ?? []));
    return [...cited].filter((place) => place !== index).map((place) => this.papers[place]!);
  }

  /** Papers that cite it (newer). */
  citations({ index }: StandinPaper): StandinPaper[] {
    return [...(this.#citations.get(index) ?? [])];
  }

  /** Citations worldwide: more than the corpus has, where a real record says so. */
  citationCount(paper: StandinPaper): number {
    return Math.max(Number(paper.work?.cited_by_count ?? 0), this.#citations.get(paper.index)?.size ?? 0);
  }

  /** Papers whose titles hold every word. */
  withTitle(text: string): StandinPaper[] {
    const words = searchWords(text);
    return words.length === 0
      ? []
      : this.papers.filter(({ index }) => words.every((word) => this.#words[index]!.title.has(word)));
  }

  /**
   * Papers whose title or abstract fits a search, best first. Ranked as OpenAlex does: a word in the abstract weighs a tenth
   * of one in the title, the whole phrase doubles the score, and citations add half at most.
   */
  aboutTopic(text: string): StandinPaper[] {
    this.#texts ??= this.papers.map(({ title, abstract }) => ({
      title: stemmed(title),
      all: stemmed(`${title} ${abstract ?? ''}`),
    }));
    const [fits, words, phrase] = [parseSearch(text), distinctWords(text).map((word) => ` ${word} `), stemmed(text)];
    const relevance = (own: string): number =>
      words.filter((word) => own.includes(word)).length * (own.includes(phrase) ? 2 : 1);
    const score = (paper: StandinPaper): number => {
      const { title, all } = this.#texts![paper.index]!;
      const citations = this.citationCount(paper);
      // As in BM25, a word counts more in a short title.
      const brevity = 2.2 / (1.3 + 0.09 * title.split(' ').length);
      return (relevance(title) * brevity + relevance(all) / 10) * (1 + (0.5 * citations) / (citations + 100));
    };
    return this.papers
      .filter(({ index }) => fits(this.#texts![index]!.all))
      .map((paper) => ({ paper, score: score(paper) }))
      .sort((a, b) => b.score - a.score || a.paper.index - b.paper.index)
      .map(({ paper }) => paper);
  }

  /** Papers of which every word of the text begins a word. */
  withBeginnings(text: string): StandinPaper[] {
    const words = searchWords(text);
    const holds = (all: ReadonlySet<string>, word: string) =>
      all.has(word) || [...all].some((one) => one.startsWith(word));
    return this.papers.filter(({ index }) => words.every((word) => holds(this.#words[index]!.all, word)));
  }

  /** Papers that share words with the text, best first: the rarer the words and the shorter the title, the better. */
  ranked(text: string): StandinPaper[] {
    const words = [...new Set(searchWords(text))].map((word) => ({
      word,
      weight: Math.log(1 + this.papers.length / (this.#holding.get(word) ?? Number.POSITIVE_INFINITY)),
    }));
    return this.papers
      .map((paper) => {
        const { all, title } = this.#words[paper.index]!;
        const sum = words.reduce((total, { word, weight }) => total + (all.has(word) ? weight : 0), 0);
        return { paper, score: sum / (1 + 0.02 * title.size) };
      })
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score || a.paper.index - b.paper.index)
      .map(({ paper }) => paper);
  }
}

/** DOIs of these prefixes are DataCite's; Crossref does not know them. */
export function isDataciteDoi(doi: string): boolean {
  return /^10\.(?:48550|5281|4230|6084|5438)\//.test(doi);
}

/** The DOI that DataCite holds: the paper's own, or the one that arXiv registered. */
export function dataciteDoi({ ids: { doi, arxiv } }: StandinPaper): string | null {
  if (doi !== null && isDataciteDoi(doi)) return doi;
  return arxiv === null ? null : `10.48550/arxiv.${arxiv.toLowerCase()}`;
}

export function crossrefDoi({ ids: { doi } }: StandinPaper): string | null {
  return doi === null || isDataciteDoi(doi) ? null : doi;
}

/** The last word of a name. */
export function surname(name: string): string {
  return name.trim().split(/\s+/).at(-1) ?? name;
}
