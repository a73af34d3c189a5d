/** What names mean in this graph: the answers that the question grammar needs (`graph/questions/names.ts`). */
import type { Subject } from '../../answers/study.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { parseIdentifier } from '../../model/identifiers.ts';
import { plainNamesOf } from '../../model/paper-label.ts';
import type { Meaning, Names } from '../../questions/names.ts';
import { errorsIn } from '../../questions/spelling.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { AuthorNames, isCalled } from './author-names.ts';
import { KnownConcepts } from './known-concepts.ts';
import { contentWords, matchPaper, titlesWith } from './match-paper.ts';
import { type NamedThing, type NamedThings, nameWeights } from './named-things.ts';
import { isLikely, mostMeanings, papersMeant } from './papers-meant.ts';
import { searchPapers } from './search.ts';
import { noIndex, type TitleIndex } from './title-index.ts';
import { mostPapers, TopicMeaning } from './topic-meaning.ts';

const searched = 60;
/** A longer text is no name; titles are not longer. */
const mostWords = 40;
const suggested = 4;
/** Older titles that must have a word before it is not a paper's own name. */
const leastTitles = 3;
/** A phrase is common if this many of the searched titles have it. */
const manyTitles = 20;
/** A label that ends with a year or an ellipsis cannot be a topic. */
const datedOrCut = /(?:\d{4}|\bn\.d\.?-?)[a-z]{0,4}\)?$|…|\.{3}/i;

export class GraphNames implements Names {
  readonly #store: GraphStore;
  readonly #things: NamedThings;
  readonly #authors: AuthorNames;
  readonly #index: TitleIndex;
  readonly #concepts: KnownConcepts;
  readonly #topics: TopicMeaning;
  readonly #words = new Map<string, boolean>();
  readonly #found = new Map<string, Promise<readonly CountedPaper[]>>();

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
    this.#topics = new TopicMeaning(store, index);
  }

  async named(text: string): Promise<readonly Meaning[]> {
    const things = await this.#withoutBorrowed(text, await this.#thingsCalled(text));
    const meanings = await Promise.all(things.map((thing) => this.#toMeaning(thing, things)));
    const isBeginningOnly = things.length > 0 && things.every(({ weight }) => weight === nameWeights.titleBeginning);
    if (isBeginningOnly) meanings.push(...(await this.#topics.asCommonPhrase(text)));
    // Systems may come from papers that the graph lacks.
    return sorted(meanings.filter(({ subject }) => subject.papers.length > 0));
  }

  async meanings(text: string, wanted?: 'exact'): Promise<readonly Meaning[]> {
    const exact = [...(await this.named(text)), ...(await this.#byIdentifier(text))];
    if (exact.length > 0) return exact;
    const words = searchWords(text);
    if (words.length === 0 || words.length > mostWords) return [];
    const labelled = datedOrCut.test(text) ? await this.#byLabel(text) : [];
    if (labelled.length > 0) return labelled;
    const papers = await this.#papersWith(words);
    const fitting = papersMeant(text, papers);
    const authors = await this.#byAuthor(words, papers);
    const found = async () =>
      sorted([
        ...(await Promise.all(fitting.map(({ paper, weight, isExact }) => this.#paperMeaning(paper, weight, isExact)))),
        ...authors,
      ]);
    if (authors.length > 0 || fitting.some(({ isExact }) => isExact)) return this.#besideTopic(text, await found());
    if (wanted === 'exact') return [];
    const whole = this.#things.topicWithHalf(text);
    if (whole !== undefined) return (await this.named(whole)).map((meaning) => ({ ...meaning, isExact: false }));
    // Words that several titles have are a topic rather than one of these papers.
    const topic = fitting.length === 0 ? [] : await this.#topics.asTopic(text, fitting.length);
    if (fitting.length > 0) return topic.length > 0 ? topic : found();
    const misspelt = await this.#misspelt(words);
    return misspelt.length > 0 ? misspelt : this.#topics.asTopic(text);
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
    const subjects = await Promise.all(papers.map((paper) => this.#paperSubject(paper)));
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
    const papers = await this.#papersWith(searchWords(text));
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
    const known = [...(await this.#store.papers(papers)).values()];
    if (kind === 'paper') return this.#paperMeaning(known[0]!, weight);
    const year = kind === 'system' ? (known[0]?.year ?? null) : null;
    const subject = { text, kind, papers: mostCitedFirst(known), ...(system === undefined ? {} : { system }) };
    return { subject, isExact: true, weight, year, ...(thing.isList === true ? { isList: true } : {}) };
  }

  async #paperMeaning(paper: CountedPaper, weight: number, isExact = true): Promise<Meaning> {
    return { subject: await this.#paperSubject(paper), isExact, weight, year: paper.year };
  }

  async #paperSubject(paper: CountedPaper): Promise<Subject> {
    return { text: await this.#textFor(paper), kind: 'paper', papers: [paper.id] };
  }

  /** The shortest name that means this paper alone. */
  async #textFor(paper: CountedPaper): Promise<string> {
    for (const name of paper.shortNames) {
      const same = this.#things.called(name);
      const best = Math.max(...same.map(({ weight }) => weight));
      const likeliest = same.filter(({ kind, weight }) => kind === 'paper' && weight === best);
      if (likeliest.length === 1 && likeliest[0]!.papers[0] === paper.id) {
        return same.some(({ kind, weight }) => kind !== 'paper' && weight >= best) ? `${name} (paper)` : name;
      }
    }
    const like = await this.#papersLike(paper.title);
    const alike = like.filter(
      (other) =>
        matchPaper(fold(paper.title), other) === 'title' && (other.status === 'full' || paper.status === 'stub'),
    );
    if (alike.length !== 1 || this.#things.called(paper.title).length > 0) return paper.id;
    return /\s/.test(paper.title) && titlesWith(paper.title, like) >= manyTitles
      ? `${paper.title} (paper)`
      : paper.title;
  }

  async #byIdentifier(typed: string): Promise<Meaning[]> {
    const text = typed.replace(/^(arxiv|doi)\s*:?\s+(?=\S+$)/i, '$1:');
    if (/\s/.test(text)) return [];
    const key = parseIdentifier(text);
    const papers = await this.#store.papers(key === null ? [text] : [text, key]);
    const [paper] = papers.values();
    return paper === undefined ? [] : [await this.#paperMeaning(paper, nameWeights.identifier)];
  }

  async #byLabel(text: string): Promise<Meaning[]> {
    const found = await this.#index.labelled(text);
    if (found === undefined) return [];
    const paper = (await this.#store.papers([found.id])).get(found.id);
    if (paper === undefined || !plainNamesOf(paper).map(fold).includes(found.name)) return [];
    return [await this.#paperMeaning(paper, nameWeights.title)];
  }

  /** Papers that may have the title. */
  async #papersLike(title: string): Promise<readonly CountedPaper[]> {
    const ids = await this.#index.papersTitled(title, searched);
    return ids.length > 0
      ? [...(await this.#store.papers(ids)).values()]
      : this.#papersWith(searchWords(title).slice(0, mostWords));
  }

  /** The most cited papers that have all the words; readings of one question ask for the same again. */
  #papersWith(words: readonly string[]): Promise<readonly CountedPaper[]> {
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

  async #byAuthor(words: readonly string[], papers: readonly CountedPaper[]): Promise<Meaning[]> {
    if (!papers.some(({ authors }) => authors.some(({ name }) => isCalled(name, words)))) return [];
    const authors = await this.#authors.called(words.join(' '));
    const most = authors[0]?.citations ?? 0;
    return authors.slice(0, mostMeanings).map(({ name, papers: all, citations }) => ({
      subject: { text: name, kind: 'author', papers: mostCitedFirst(all) },
      isExact: true,
      weight: nameWeights.author + (isLikely(citations, most) ? 0.25 : 0),
      year: null,
    }));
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

  /** "Deep learning" is a topic, and the title of some papers. */
  async #besideTopic(text: string, others: readonly Meaning[]): Promise<readonly Meaning[]> {
    const [topic] = others.every(({ subject }) => subject.kind === 'paper')
      ? await this.#topics.asCommonPhrase(text)
      : [];
    // A long title that others quote, or a phrase that leads to few papers, means the paper.
    if (topic === undefined || searchWords(text).length > 3 || topic.subject.papers.length < 5) return others;
    // Stay near enough to a stub that it is offered too.
    const weight = Math.min(topic.weight, others[0]!.weight + 1);
    const name = others[0]!.weight >= weight ? `${text} (topic)` : text;
    return sorted([
      ...others.slice(0, mostMeanings - 1),
      { ...topic, weight, subject: { ...topic.subject, text: name } },
    ]);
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

function mostCitedFirst(papers: readonly CountedPaper[]): string[] {
  const order = (a: CountedPaper, b: CountedPaper) => b.counts.citations - a.counts.citations || (a.id < b.id ? -1 : 1);
  return [...papers]
    .sort(order)
    .slice(0, mostPapers)
    .map(({ id }) => id);
}
