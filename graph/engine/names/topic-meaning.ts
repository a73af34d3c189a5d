/** Decides whether some words are a topic of this graph, though nobody gave that name to one. */
import type { Subject } from '../../answers/study.ts';
import { mostOfTopic } from '../../lineage/similarity/carried-topic.ts';
import { minOnTopic } from '../../lineage/topics/topic.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { keywordsIn } from '../../model/further-fields.ts';
import { groupBy } from '../../model/group-by.ts';
import { grammarWords, topicWords } from '../../model/words.ts';
import type { Meaning } from '../../questions/names.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { nameWeights } from './named-things.ts';
import type { FoundTopic, TitleIndex } from './title-index.ts';

export const mostPapers = 5000;
/** Mentions from which a phrase is a topic rather than one of the papers that have it in their title. */
const severalMentions = 3;
/** Mentions from which a phrase is a topic even if it is a paper's name. */
export const manyMentions = 12;
/** "TALENs" is a topic even if only one title or summary has it. */
const technicalTerm = /^\p{L}\S*[\p{Lu}\d]\S*$/u;
/** Matching ignores the words of grammar. Any but these changes the meaning: "consensus before Paxos", "not Raft". */
const joiningWords = new Set(
  'a after an as at between by for from how in into its of on the their through to under using via with'.split(' '),
);
const offers = { max: 3, papers: 20, words: 8 } as const;

export class TopicMeaning {
  readonly #store: GraphStore;
  readonly #index: TitleIndex;

  constructor(store: GraphStore, index: TitleIndex) {
    this.#store = store;
    this.#index = index;
  }

  /** @param titled papers whose titles have the words; a few of them are meant rather than a topic */
  async asTopic(text: string, titled = 0): Promise<readonly Meaning[]> {
    const topic = await this.#find(text);
    if (topic === undefined) return [];
    const isSure = topic.fit === 'phrase' || topic.fit === 'description';
    const isMeant =
      titled === 0
        ? isSure || (technicalTerm.test(text) && topic.mentions > 0)
        : isSure && Math.max(topic.mentions, titled) >= severalMentions;
    if (!isMeant || !(await this.#hasSameForm(text, topic))) return [];
    const subject = await toSubject(text, topic);
    return [{ subject, isExact: false, weight: nameWeights.words, year: null, isFromWords: true }];
  }

  /** "Diffusion models" is a topic, though the title of a survey begins so. One word is a name, however many titles have it. */
  async asCommonPhrase(text: string): Promise<readonly Meaning[]> {
    if (!/\s/.test(text) || ((await this.#find(text))?.mentions ?? 0) < manyMentions) return [];
    return (await this.asTopic(text)).map((meaning) => ({ ...meaning, isExact: true, weight: nameWeights.title }));
  }

  /** Returns a topic that papers carry with its key works, unless its papers were chosen one by one. */
  async withKeyWorks(subject: Subject, name: string): Promise<Subject> {
    const topic = await this.#index.topic(name);
    const found = topic === undefined || topic.isCurated ? undefined : await topic.papers();
    if (found === undefined) return subject;
    const { thin, onTopic, ...ranked } = found;
    // A fetched topic has its papers, whatever words they use.
    const few =
      thin && subject.papers.length < minOnTopic ? { thin, onTopic: Math.max(onTopic!, subject.papers.length) } : {};
    if (found.keyWorks === undefined) return { ...subject, ...few };
    const papers = [...new Set([...found.papers, ...subject.papers])];
    return { ...subject, ...ranked, ...few, papers: papers.slice(0, Math.max(mostOfTopic, found.papers.length)) };
  }

  /** Returns topics that share words with a text that is no topic itself: its own phrases, then keywords of its best matches. */
  async nearest(text: string): Promise<readonly Subject[]> {
    const near = await this.#index.topic(text);
    if (near === undefined || near.fit === 'none') return [];
    const found: Subject[] = [];
    for (const name of [...phrasesIn(text), ...(await this.#keywordsOf(near, text))]) {
      if (found.length === offers.max) break;
      if (found.some((other) => fold(other.text).includes(fold(name)))) continue;
      const topic = await this.#find(name);
      if (topic?.fit === 'phrase' && topic.mentions >= severalMentions) found.push(await toSubject(name, topic));
    }
    return found;
  }

  /** Finds a text with other words of grammar only as a phrase of a few words: "near-infrared spectroscopy". */
  async #find(text: string): Promise<FoundTopic | undefined> {
    const words = text.split(/\s+/).map(fold);
    // In a short text, "and" joins two names.
    const isLong = topicWords(text).length > 3;
    const isPlain = words.every(
      (word) => !grammarWords.has(word) || joiningWords.has(word) || (word === 'and' && isLong),
    );
    if (!isPlain && (await this.#titlesQuoting(text)) < severalMentions) return undefined;
    return this.#index.topic(text);
  }

  async #titlesQuoting(text: string): Promise<number> {
    const ids = await this.#store.searchCandidates(searchWords(text), { mode: 'all', limit: offers.papers });
    const papers = [...(await this.#store.papers(ids)).values()];
    return papers.filter(({ title }) => fold(title).includes(fold(text))).length;
  }

  /** "Cooking" has the stem of "Cook Inlet", and nothing else to go by: some paper must have the word itself. */
  async #hasSameForm(text: string, topic: FoundTopic): Promise<boolean> {
    if (!/^\p{L}+(?:ing|ed)$/iu.test(text)) return true;
    const papers = [...(await this.#store.papers(topic.best(offers.papers))).values()];
    const texts = papers.map(({ title, abstract, print }) => `${title} ${abstract} ${print?.more?.keywords}`);
    return texts.some((each) => fold(each).includes(fold(text)));
  }

  /** Lists the keywords that have a word of the text, the most frequent first. */
  async #keywordsOf(near: FoundTopic, text: string): Promise<string[]> {
    const wanted = topicWords(text);
    const papers = await this.#store.papers(near.best(offers.papers));
    const keywords = [...papers.values()]
      .flatMap(({ print, notes }) => [...keywordsIn(print?.more?.keywords ?? ''), ...(notes?.topics ?? [])])
      .filter((keyword) => topicWords(keyword).some((word) => wanted.includes(word)));
    return [...groupBy(keywords, fold).values()]
      .filter((spellings) => spellings.length > 1)
      .sort((a, b) => b.length - a.length)
      .slice(0, 2 * offers.max)
      .map((spellings) => spellings[0]!);
  }
}

async function toSubject(text: string, topic: FoundTopic): Promise<Subject> {
  return { text, kind: 'topic', ...(await topic.papers()) };
}

/** Lists the runs of two to four words, the longest first, and then long words. */
function phrasesIn(text: string): string[] {
  const words = text.split(/\s+/).slice(0, offers.words);
  const isContent = (word: string): boolean => topicWords(word).length > 0;
  return [4, 3, 2, 1].flatMap((length) =>
    words.flatMap((first, at) => {
      const run = words.slice(at, at + length);
      const isWhole = run.length === length && length < words.length && isContent(first) && isContent(run.at(-1)!);
      return isWhole && (length > 1 || first.length >= longWord) ? [run.join(' ')] : [];
    }),
  );
}

/** Letters from which a single word is likely a term of the field. */
const longWord = 10;
