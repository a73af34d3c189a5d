/** What the reader of questions needs to know of the graph: what names mean. The engine answers this; here it is only asked. */
import type { SubjectKind } from '../answers/question.ts';
import type { Subject } from '../answers/study.ts';

export interface Meaning {
  readonly subject: Subject;
  /** Whether this is its name. If not, the text has a typing error, or some words of a title. */
  readonly isExact: boolean;
  /** Compares meanings of one text: equal numbers, and a reader has to choose. */
  readonly weight: number;
  /** Of one paper, where known. */
  readonly year: number | null;
  /** A topic that no paper names: what some words lead to. */
  readonly isFromWords?: true;
  /** A whole reading list or the whole field, whose name may consist of common words. */
  readonly isList?: true;
}

/** What a meaning gains in a question that is usually asked of its kind. */
export const preference = 0.5;

export type Lookup = (text: string) => Promise<readonly Meaning[]>;

export interface Names {
  /** Names that people gave to papers, topics, sections and systems: quick, exact ones only. */
  named(text: string): Promise<readonly Meaning[]>;
  /**
   * Everything that the text may mean, also by title, author, identifier and in spite of typing errors; best first.
   * @param wanted `exact`: the others may be left out, which saves looking for them. `topic`: only the topic of its words
   */
  meanings(text: string, wanted?: 'exact' | 'topic'): Promise<readonly Meaning[]>;
  /** Titles of the most cited papers that have all the words. */
  titles?(text: string): Promise<readonly string[]>;
  /** An author's name as the graph has it; undefined when nobody is called so. */
  author(text: string): Promise<string | undefined>;
  /** Ids of the reading lists that the text names; of all for an empty text. */
  lists(text: string): Promise<readonly string[]>;
  /** Papers that have at least some of the words, for suggestions. */
  nearby(text: string): Promise<readonly Subject[]>;
  /** Topics that share words with a text that is no topic itself. */
  nearestTopics?(text: string): Promise<readonly Subject[]>;
}

export interface NameVariant {
  /** Counts only if something is called exactly so. */
  readonly isExact?: true;
  readonly text: string;
  readonly kinds?: readonly SubjectKind[];
}

const decorations =
  'papers?|articles?|works?|publication|whitepaper|white paper|algorithms?|protocols?|systems?|databases?|theorem|problem|result|proof|thesis|dissertation|techniques?|methods?|framework|engine|language|approach|concepts?|ideas?|designs?|world|community|research';
const topicEnding = /\s(?:systems?|databases?|engine|language|designs?|world|community)$/i;
const kindWords: Readonly<Record<string, SubjectKind>> = {
  topic: 'topic',
  subject: 'topic',
  field: 'topic',
  area: 'topic',
  section: 'section',
  author: 'author',
  paper: 'paper',
  system: 'system',
};

/** The name as typed, then without what people put around one: "the Raft paper", "Lamport's clocks", "the topic CRDTs". */
export function nameVariants(text: string): readonly NameVariant[] {
  const variants: NameVariant[] = [{ text }];
  const add = (shorter: string, kind?: SubjectKind) => {
    const trimmed = shorter.trim();
    if (
      trimmed === '' ||
      variants.some((variant) => variant.text === trimmed && variant.kinds === undefined && kind === undefined)
    )
      return;
    variants.push({ text: trimmed, ...(kind === undefined ? {} : { kinds: [kind] }) });
  };
  const marked = /^(.+) \((topic|section|author|paper|system)\)$/.exec(text);
  if (marked !== null) return [{ text: marked[1]!, kinds: [kindWords[marked[2]!]!] }];
  const plain = text.replace(/^(?:the|an?|this|that)\s+/i, '').replace(/['’]s?(?=\s|$)/gi, '');
  add(plain);
  const before = /^(topic|subject|field|area|section|author|paper)s?(?: of| called| named)? (.+)$/i.exec(plain);
  if (before !== null) add(before[2]!, kindWords[before[1]!.toLowerCase()]);
  const behind = /^(.+) (topic|field|section)$/i.exec(plain);
  if (behind !== null) add(behind[1]!, kindWords[behind[2]!.toLowerCase()]);
  const work = /^(.+) (?:paper|article|book)$/i.exec(plain);
  if (work !== null) add(work[1]!, 'paper');
  if (!topicEnding.test(plain)) add(plain.replace(new RegExp(`\\s+(?:${decorations})$`, 'i'), ''));
  add(plain.replace(new RegExp(`^(?:${decorations}) (?:of|about|on|called|named|by|from)\\s+`, 'i'), ''));
  // "The Dynamo system" is Dynamo, but "power systems" are not about power, nor "language models" about models.
  for (const around of [`\\s+(?:${decorations})$`, `^(?:${decorations})\\s+`]) {
    const rest = plain.replace(new RegExp(around, 'i'), '');
    if (variants.every((variant) => variant.text !== rest || variant.kinds))
      variants.push({ text: rest, kinds: ['paper', 'system', 'section'], isExact: true });
  }
  return variants;
}
