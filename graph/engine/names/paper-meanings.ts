/** Finds single papers by identifier, label and title, and gives each a name that leads back to it. */
import type { Subject } from '../../answers/study.ts';
import { distinctBy } from '../../model/arrays.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { parseIdentifier } from '../../model/identifiers.ts';
import { plainNamesOf, readableTitle } from '../../model/paper-label.ts';
import type { Meaning } from '../../questions/names.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { type Lookups, untitledTwin, worksOfYear } from './better-known.ts';
import { contentWords, looksLikeTitle } from './match-paper.ts';
import { type NamedThing, type NamedThings, nameWeights } from './named-things.ts';
import { type PaperMeant, papersTitled } from './papers-meant.ts';
import type { TitleIndex } from './title-index.ts';
import { mayBeTopic, topicLeadOverTitle } from './title-or-topic.ts';
import { isFarMore } from './unique-labels.ts';

const searched = 60;
const mostWords = 40;
/** Taken from the weight of a meaning that is named and not chosen. */
const lessLikely = 0.5;
/** A database keeps at least so many letters of most words that it shortens. */
const keptLetters = 3;

export class PaperMeanings {
  readonly #store: GraphStore;
  readonly #things: NamedThings;
  readonly #index: TitleIndex;
  readonly #lookups: Lookups;
  readonly #found = new Map<string, Promise<readonly CountedPaper[]>>();

  constructor(store: GraphStore, things: NamedThings, index: TitleIndex) {
    this.#store = store;
    this.#things = things;
    this.#index = index;
    this.#lookups = { store, index, papersWith: (words) => this.withWords(words) };
  }

  async meaning(paper: CountedPaper, weight: number, isExact = true): Promise<Meaning> {
    return { subject: await this.subject(paper), isExact, weight, year: paper.year };
  }

  /** The better known twin of the first paper comes before all of them. */
  async toMeanings(papers: readonly PaperMeant[]): Promise<Meaning[]> {
    const [first] = papers;
    const twin = first && (await untitledTwin(first.paper, this.#lookups));
    const others = papers.flatMap((each) =>
      each.paper.id === twin?.id ? [] : { ...each, weight: each.weight - lessLikely },
    );
    const meant = twin === undefined ? papers : [{ ...first!, paper: twin }, ...others];
    return Promise.all(meant.map(({ paper, weight, isExact }) => this.meaning(paper, weight, isExact)));
  }

  async subject(paper: CountedPaper): Promise<Subject> {
    const text =
      this.#shortNameOf(paper) ?? (await this.#titleOf(paper)) ?? (await this.#index.label(paper)) ?? paper.id;
    return { text, kind: 'paper', papers: [paper.id] };
  }

  async byIdentifier(typed: string): Promise<Meaning[]> {
    const text = typed.replace(/^(arxiv|doi)\s*:?\s+(?=\S+$)/i, '$1:');
    if (/\s/.test(text)) return [];
    const key = parseIdentifier(text);
    const papers = await this.#store.papers(key === null ? [text] : [text, key]);
    const [paper] = papers.values();
    return paper === undefined ? [] : [await this.meaning(paper, nameWeights.identifier)];
  }

  /** "Lee 2011" means the far most cited work of that year, also in another edition; its namesakes follow. */
  async byLabel(text: string): Promise<Meaning[]> {
    const [, name, year] = /^(.+) (\d{4})$/.exec(fold(text)) ?? [];
    const [first, ...others] = name === undefined ? [] : await worksOfYear(name, Number(year), this.#lookups);
    const isEdition = first !== undefined && first.year !== Number(year);
    if (first && (isEdition || (others[0] && isFarMore(first.counts.citations, others[0].counts.citations)))) {
      const named = others
        .filter(({ status, counts }) => isEdition || status === 'full' || counts.citations > 1)
        .slice(0, 2);
      return Promise.all(
        [first, ...named].map((paper) => this.meaning(paper, nameWeights.title - (paper === first ? 0 : lessLikely))),
      );
    }
    const found = await this.#index.labelled(text);
    if (found === undefined) return [];
    const paper = (await this.#store.papers([found.id])).get(found.id);
    if (paper === undefined || !plainNamesOf(paper).map(fold).includes(found.name)) return [];
    return [await this.meaning(paper, nameWeights.title)];
  }

  /**
   * The papers of that title, also in the shortened form of a database.
   * @param begun papers whose titles begin with the text and a colon
   */
  async titled(text: string, begun: readonly CountedPaper[] = []): Promise<PaperMeant[]> {
    const starts = contentWords(fold(text)).map((word) => word.slice(0, keptLetters));
    const shortened = looksLikeTitle(text) && starts.length > 1 ? await this.withWords(starts.slice(0, 2)) : [];
    const found = [...(await this.withWords(searchWords(text))), ...shortened, ...begun];
    return papersTitled(
      text,
      distinctBy(found, ({ id }) => id),
      begun,
    );
  }

  /** By how much the text weighs more as a topic than as the title of these papers; undefined if it is no topic. */
  async topicLead(text: string, titled: readonly PaperMeant[]): Promise<number | undefined> {
    if (titled.length === 0 || !mayBeTopic(text)) return undefined;
    const mentions = (await this.#index.topic(text))?.mentions ?? 0;
    return topicLeadOverTitle(text, titled, await this.withWords(searchWords(text)), mentions);
  }

  /** The most cited papers that have all the words; readings of one question ask for the same again. */
  withWords(words: readonly string[]): Promise<readonly CountedPaper[]> {
    const key = words.join(' ');
    const found = this.#found.get(key) ?? this.#search(words);
    this.#found.set(key, found);
    return found;
  }

  async #search(words: readonly string[]): Promise<readonly CountedPaper[]> {
    const wanted = contentWords(words.join(' '));
    const ids = await this.#store.searchCandidates(wanted.length > 0 ? wanted : words, {
      mode: 'all',
      limit: searched,
    });
    return ids.length === 0 ? [] : [...(await this.#store.papers(ids)).values()];
  }

  #shortNameOf(paper: CountedPaper): string | undefined {
    for (const name of paper.shortNames) {
      const same = this.#things.called(name);
      const best = Math.max(...same.map(({ weight }) => weight));
      const likeliest = same.filter(({ kind, weight }) => kind === 'paper' && weight === best);
      if (likeliest.length === 1 && likeliest[0]!.papers[0] === paper.id) {
        return same.some(({ kind, weight }) => kind !== 'paper' && weight >= best) ? `${name} (paper)` : name;
      }
    }
    return undefined;
  }

  /** Its title, if no other paper is as likely to be meant by it. */
  async #titleOf(paper: CountedPaper): Promise<string | undefined> {
    const { id, title } = paper;
    if (title !== readableTitle(paper) || (await untitledTwin(paper, this.#lookups)) !== undefined) return undefined;
    const things = this.#things.called(title);
    const isOwnKeyword = isKeyword(things) && looksLikeTitle(title);
    if (things.length > 0 && !isOwnKeyword) return undefined;
    const ids = await this.#index.papersTitled(title, searched);
    const like =
      ids.length > 0
        ? [...(await this.#store.papers(ids)).values()]
        : await this.withWords(searchWords(title).slice(0, mostWords));
    const titled = papersTitled(title, like);
    const [first, second] = titled;
    if (first?.paper.id !== id || first.weight === second?.weight) return undefined;
    return isOwnKeyword || (await this.topicLead(title, titled)) !== undefined ? `${title} (paper)` : title;
  }
}

/** Whether a name is nothing but a topic that papers carry. */
export function isKeyword([thing, other]: readonly NamedThing[]): boolean {
  return thing?.kind === 'topic' && thing.isConcept !== true && other === undefined;
}
