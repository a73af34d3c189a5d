/** What names mean in this graph: the answers that the reader of questions needs (`graph/questions/names.ts`). */
import type { Subject } from '../../answers/study.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { type Meaning, type Names, preference } from '../../questions/names.ts';
import { errorsIn } from '../../questions/spelling.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { AuthorNames, isCalled } from './author-names.ts';
import { isReference, parseDescription, worksDescribed } from './described-works.ts';
import { KnownConcepts } from './known-concepts.ts';
import { hasSmallWord, looksLikeTitle, titlesWith } from './match-paper.ts';
import { type NamedThing, type NamedThings, nameWeights } from './named-things.ts';
import { isKeyword, PaperMeanings } from './paper-meanings.ts';
import { isLikely, mostCitedFirst, mostMeanings, type PaperMeant, papersMeant, papersTitled } from './papers-meant.ts';
import { searchPapers } from './search.ts';
import { noIndex, type TitleIndex } from './title-index.ts';
import { topicLeadOverAuthor } from './title-or-topic.ts';
import { mostPapers, TopicMeaning } from './topic-meaning.ts';

/** A longer text is no name; titles are not longer. */
const mostWords = 40;
const suggested = 4;
/** Older titles that must have a word before it is not a paper's own name. */
const leastTitles = 3;
/** A label that ends with a year or an ellipsis cannot be a topic. */
const datedOrCut = /(?:\d{4}|\bn\.d\.?-?)[a-z]{0,4}\)?$|…|\.{3}/i;

/** A list may have thousands of papers, and is looked up while a question is typed. Its name lasts until the graph changes. */
const rankedSections = new WeakMap<NamedThing, readonly string[]>();

export class GraphNames implements Names {
  readonly #store: GraphStore;
  readonly #things: NamedThings;
  readonly #authors: AuthorNames;
  readonly #index: TitleIndex;
  readonly #concepts: KnownConcepts;
  readonly #topics: TopicMeaning;
  readonly #papers: PaperMeanings;
  readonly #words = new Map<string, boolean>();

  constructor(
    store: GraphStore,
    things: NamedThings,
    index: TitleIndex = noIndex,
    concepts = new KnownConcepts(store, []),
  ) {
    this.#concepts = concepts;
    this.#store = store;
    this.#things = things;
    this.#index = index;
    this.#authors = new AuthorNames(store);
    this.#papers = new PaperMeanings(store, things, index);
    this.#topics = new TopicMeaning(store, index);
  }

  async named(text: string): Promise<readonly Meaning[]> {
    const things = await this.#withoutBorrowed(text, await this.#thingsCalled(text));
    // The beginning of a title, or a keyword, must not hide a better known work of that title.
    if (things.length > 0 && things.every(({ weight }) => weight === nameWeights.titleBeginning)) {
      const begun = [...(await this.#store.papers(things.flatMap(({ papers }) => papers))).values()];
      return this.#withTopic(text, await this.#papers.titled(text, begun));
    }
    const meanings = await Promise.all(things.map((thing) => this.#toMeaning(thing, things)));
    if (isKeyword(things) && looksLikeTitle(text)) return this.#withTitled(text, meanings[0]!);
    // Systems may come from papers that the graph lacks.
    return sorted(meanings.filter(({ subject }) => subject.papers.length > 0));
  }

  async meanings(text: string, wanted?: 'exact' | 'topic'): Promise<readonly Meaning[]> {
    const words = searchWords(text);
    const isName = words.length > 0 && words.length <= mostWords;
    if (wanted === 'topic') return isName ? this.#markedTopic(text) : [];
    const exact = [...(await this.named(text)), ...(await this.#papers.byIdentifier(text))];
    if (exact.length > 0 || !isName) return exact;
    const labelled = datedOrCut.test(text) ? await this.#papers.byLabel(text) : [];
    if (labelled.length > 0) return labelled;
    const found = await this.#papers.withWords(words);
    const authors = await this.#byAuthor(text, found);
    const titled = wanted === 'exact' && papersTitled(text, found).length === 0 ? [] : await this.#papers.titled(text);
    if (titled.length > 0 && authors.length === 0) return this.#withTopic(text, titled);
    const fitting = papersMeant(text, found);
    if (authors.length > 0) return sorted([...(await this.#papers.toMeanings(fitting)), ...authors]);
    const described = await this.#described(text, fitting, wanted);
    if (described.length > 0) return this.#papers.toMeanings(described);
    if (fitting.some(({ isExact }) => isExact)) return this.#papers.toMeanings(fitting);
    return wanted === 'exact' ? [] : this.#inexact(text, fitting);
  }

  async titles(text: string): Promise<readonly string[]> {
    const words = searchWords(text);
    return words.length === 0 ? [] : (await this.#papers.withWords(words)).map(({ title }) => title);
  }

  async author(text: string): Promise<string | undefined> {
    return (await this.#authors.called(text))[0]?.name ?? (await this.#authors.misspelt(text));
  }

  async lists(text: string): Promise<readonly string[]> {
    const wanted = fold(text);
    const lists = await this.#store.lists();
    const fitting = lists.filter(({ id, title }) => wanted === '' || [fold(id), fold(title)].includes(wanted));
    return fitting.map(({ id }) => id);
  }

  async nearby(text: string): Promise<readonly Subject[]> {
    const papers = await searchPapers(this.#store, text, suggested);
    const subjects = await Promise.all(papers.map((paper) => this.#papers.subject(paper)));
    // One that only its id tells from another helps nobody.
    return subjects.filter(({ text: name, papers: [id] }) => name !== id);
  }

  nearestTopics(text: string): Promise<readonly Subject[]> {
    return this.#topics.nearest(text);
  }

  /** Resolves a concept's name or alias to the paper or topic of that name; without one, to a topic of the concept's papers. */
  async #thingsCalled(text: string): Promise<readonly NamedThing[]> {
    const isUsual = ({ weight }: NamedThing): boolean => weight >= nameWeights.otherName;
    const things = this.#things.called(text);
    const concept = things.some(isUsual) ? undefined : await this.#concepts.called(text);
    if (concept === undefined) return things;
    const { name, ids: papers } = concept;
    const usual = this.#things.called(name).filter(isUsual);
    return usual.length > 0 ? usual : [{ kind: 'topic', name, papers, weight: nameWeights.topic, isConcept: true }];
  }

  /** Drops a paper whose title starts with a word that older, more cited titles use: "CRISPR: New horizons" is not called CRISPR. */
  async #withoutBorrowed(text: string, things: readonly NamedThing[]): Promise<readonly NamedThing[]> {
    const [best] = things.filter(({ kind }) => kind === 'paper');
    if (best?.weight !== nameWeights.titleBeginning || /\s/.test(text)) return things;
    const papers = await this.#papers.withWords(searchWords(text));
    const own = (await this.#store.papers(best.papers)).get(best.papers[0]!);
    if (own === undefined) return things;
    const before = papers.filter(
      ({ year, counts }) => counts.citations > own.counts.citations && (year ?? 9999) < (own.year ?? 0),
    );
    return titlesWith(text, before) < leastTitles ? things : things.filter(({ kind }) => kind !== 'paper');
  }

  /** @param namesakes all things of its name */
  async #toMeaning(thing: NamedThing, namesakes: readonly NamedThing[]): Promise<Meaning> {
    const { kind, name, papers, weight, system, total = 0 } = thing;
    const isShared = namesakes.some((other) => other.kind !== kind && other.weight >= weight);
    const text = isShared ? `${name} (${kind})` : name;
    if (kind === 'topic') {
      const concept = thing.isConcept === true ? ({ concept: true } as const) : {};
      const subject = { text, kind, papers, ...(total > papers.length ? { total } : {}), ...concept };
      const whole = thing.isConcept === true ? subject : await this.#topics.withKeyWorks(subject, name);
      return { subject: whole, isExact: true, weight, year: null };
    }
    if (kind === 'section') {
      if (!rankedSections.has(thing))
        rankedSections.set(thing, idsByCitations([...(await this.#store.papers(papers)).values()]));
      const subject = { text, kind, papers: rankedSections.get(thing)! };
      return { subject, isExact: true, weight, year: null, ...(thing.isList === true ? { isList: true } : {}) };
    }
    const known = [...(await this.#store.papers(papers)).values()];
    if (kind === 'paper') return this.#papers.meaning(known[0]!, weight);
    const year = kind === 'system' ? (known[0]?.year ?? null) : null;
    const subject = { text, kind, papers: idsByCitations(known), ...(system === undefined ? {} : { system }) };
    return { subject, isExact: true, weight, year };
  }

  async #inexact(text: string, fitting: readonly PaperMeant[]): Promise<readonly Meaning[]> {
    const whole = this.#things.topicWithHalf(text);
    if (whole !== undefined) return (await this.named(whole)).map((meaning) => ({ ...meaning, isExact: false }));
    // Words that several titles have are a topic rather than one of these papers.
    const topic = fitting.length === 0 ? [] : await this.#topics.asTopic(text, fitting.length);
    if (fitting.length > 0) return topic.length > 0 ? topic : this.#papers.toMeanings(fitting);
    const misspelt = await this.#misspelt(searchWords(text));
    return misspelt.length > 0 ? misspelt : this.#topics.asTopic(text);
  }

  /** Works by their authors and a year or description, unless a paper that has the very words is as well known. */
  async #described(text: string, fitting: readonly PaperMeant[], wanted?: 'exact'): Promise<readonly PaperMeant[]> {
    const description = parseDescription(text);
    if (description === undefined || (wanted === 'exact' && !isReference(description))) return [];
    // "Lamport's clocks" is a name, and "Parkinson's disease" a topic.
    if (this.#things.called(text.replace(/['’]s? /g, ' ')).length > 0) return [];
    if (!isReference(description) && (await this.#index.topic(text))?.fit === 'phrase') return [];
    const described = await worksDescribed(description, {
      store: this.#store,
      papersWith: (words) => this.#papers.withWords(words),
      papersOfWords: async (words, count) => (await this.#index.topic(words))?.best(count) ?? [],
    });
    const citations = ([first]: readonly PaperMeant[]): number => first?.paper.counts.citations ?? -1;
    return isReference(description) || citations(described) >= citations(fitting) ? described : [];
  }

  /** "Deep learning" is a topic, and the title of some papers. */
  async #withTopic(text: string, titled: readonly PaperMeant[]): Promise<readonly Meaning[]> {
    const papers = await this.#papers.toMeanings(titled);
    const lead = await this.#papers.topicLead(text, titled);
    const [topic] = lead === undefined ? [] : await this.#topics.asTopic(text);
    if (lead === undefined || topic === undefined) return papers;
    const subject = lead < preference ? marked(topic.subject) : topic.subject;
    return [
      { ...topic, subject, isExact: true, weight: titled[0]!.weight + lead },
      ...papers.slice(0, mostMeanings - 1),
    ];
  }

  /** "Governing the Commons" is a book, though some papers have it as a keyword. */
  async #withTitled(text: string, keyword: Meaning): Promise<readonly Meaning[]> {
    const titled = await this.#papers.titled(text);
    const [first] = titled;
    if (first === undefined) return [keyword];
    const isKnown = first.paper.counts.citations > keyword.subject.papers.length / 10;
    const lead = (await this.#papers.topicLead(text, titled)) ?? (isKnown && hasSmallWord(text) ? -0.75 : 0.75);
    const papers = titled.map((each) => ({ ...each, weight: each.weight - first.weight + keyword.weight - lead }));
    const topic = lead < preference ? { ...keyword, subject: marked(keyword.subject) } : keyword;
    return sorted([topic, ...(await this.#papers.toMeanings(papers))]);
  }

  /** The words as a topic, whatever else has that name. */
  async #markedTopic(text: string): Promise<readonly Meaning[]> {
    return (await this.#topics.asTopic(text)).map((topic) => ({ ...topic, subject: marked(topic.subject) }));
  }

  /** An author whom other papers discuss is a topic too. */
  async #byAuthor(text: string, papers: readonly CountedPaper[]): Promise<Meaning[]> {
    const words = searchWords(text);
    if (!papers.some(({ authors }) => authors.some(({ name }) => isCalled(name, words)))) return [];
    const all = await this.#authors.called(words.join(' '));
    const authors = all.slice(0, mostMeanings).map(
      ({ name, papers: own, citations }): Meaning => ({
        subject: { text: name, kind: 'author', papers: idsByCitations(own) },
        isExact: true,
        weight: nameWeights.author + (isLikely(citations, all[0]!.citations) ? 0.25 : 0),
        year: null,
      }),
    );
    const mentions = authors.length === 0 ? 0 : ((await this.#index.topic(text))?.mentions ?? 0);
    const lead = topicLeadOverAuthor(text, all[0]?.papers ?? [], papers, mentions);
    const topics = lead === undefined ? [] : await this.#markedTopic(text);
    return [...authors, ...topics.map((topic) => ({ ...topic, isExact: true, weight: authors[0]!.weight + lead! }))];
  }

  /** Names that the text is with a typing error or two. A word that the graph knows is none. */
  async #misspelt(words: readonly string[]): Promise<readonly Meaning[]> {
    const near: { readonly name: string; readonly errors: number }[] = [];
    const areKnown = await Promise.all(words.map((word) => this.#index.hasWord(word)));
    if (!areKnown.includes(false)) return [];
    for (const name of this.#things.near(words, areKnown[0]!)) {
      if (words.some((word, at) => areKnown[at] && word !== name[at])) continue;
      const errors = errorsIn(words, name);
      if (errors === null) continue;
      const changed = words.filter((_, at) => errors[at]! > 0);
      if ((await Promise.all(changed.map((word) => this.#isWord(word)))).includes(true)) continue;
      near.push({ name: name.join(' '), errors: errors.reduce((sum, each) => sum + each, 0) });
    }
    const fewest = Math.min(...near.map(({ errors }) => errors));
    const meant = await Promise.all(near.filter(({ errors }) => errors === fewest).map(({ name }) => this.named(name)));
    return sorted(meant.flat().map((meaning) => ({ ...meaning, isExact: false })));
  }

  /** Whether any paper has a word that begins so. */
  async #isWord(word: string): Promise<boolean> {
    const known = this.#words.get(word);
    if (known !== undefined) return known;
    const isWord = (await this.#store.searchCandidates([word], { mode: 'all', limit: 1 })).length > 0;
    this.#words.set(word, isWord);
    return isWord;
  }
}

function sorted(meanings: readonly Meaning[]): readonly Meaning[] {
  return [...meanings].sort((a, b) => b.weight - a.weight);
}

/** Gives a topic the name that means it alone. */
function marked(topic: Subject): Subject {
  return { ...topic, text: `${topic.text} (topic)` };
}

function idsByCitations(papers: readonly CountedPaper[]): string[] {
  return mostCitedFirst(papers)
    .slice(0, mostPapers)
    .map(({ id }) => id);
}
