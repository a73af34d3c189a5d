/** Finds the papers, topics and lists that a clause names, and how sure each is. */
import { searchWords } from '../../model/folding.ts';
import { type Lookup, type Meaning, type Names, nameVariants } from '../names.ts';
import { foldedText, isQuoted, nameOf, type Word } from '../sentence.ts';
import { isEveryday } from './everyday-words.ts';

export interface Mention {
  /** Words `start` to `end` (exclusive) of the clause. */
  readonly start: number;
  readonly end: number;
  /** Looked up again, it has these meanings. */
  readonly name: string;
  /** The likeliest first; none for a name that the graph lacks. */
  readonly meanings: readonly Meaning[];
  /** 3: its very name. 2: a name that is a common word, several words of titles, or a technical term. 1: one word of titles. 0: unknown. */
  readonly certainty: number;
  readonly isList: boolean;
  readonly isPerson?: boolean;
}

export interface Lookups {
  /** Names that people gave, titles and labels. */
  readonly exactly: Lookup;
  /** Also some words of titles. */
  readonly nearly: Lookup;
  readonly nearby: Names['nearby'];
}

export interface Search extends Lookups {
  /** How often requests use the word for something else than a name. */
  readonly usage: (folded: string) => number;
}

type Found = Omit<Mention, 'start' | 'end'>;

const maxTitleWords = 16;
const maxPhraseWords = 5;
/** A word that requests use so often is hardly a name; a frequent one never is. */
const usual = 2;
const frequent = 6;
const repository = /^\(?(?:https?:\/\/)?(?:www\.)?(github\.com\/)?([\w.-]+\/)?([\w.-]*\w)(?:[/#]\S*)?\W*$/i;
const ownList =
  /^(?:(?:my|our|the|this|that) (?:(?:reading|paper|whole|entire) )?(?:list|repo|repository|readme)|(?:my|these) papers)$/;
const wholeField = /^(?:the|this|my|our) (?:whole |entire )?field$/;
const paperWord = /^(?:paper|essay|article|study|one)$/;

/** In the order of the clause. Longer names are taken first. */
export async function mentionsIn(words: readonly Word[], search: Search): Promise<Mention[]> {
  const mentions: Mention[] = [];
  const scan = async (maxLength: number, find: (start: number, end: number) => Promise<Found | undefined>) => {
    for (let length = maxLength; length > 0; length--) {
      for (let start = 0, end = length; end <= words.length; start++, end++) {
        const isFree = mentions.every((each) => each.end <= start || each.start >= end);
        const found = isFree ? await find(start, end) : undefined;
        if (found !== undefined) mentions.push({ start, end, ...found });
      }
    }
  };
  await scan(3, (start, end) => listIn(words.slice(start, end), words[end], search.exactly));
  await scan(maxTitleWords, (start, end) => nameIn(words, start, end, search));
  await scan(1, async (start) => {
    const isName = isMarked(words, start) && search.usage(words[start]!.folded) < usual && isOwnWord(words[start]!);
    if (!isName) return undefined;
    const name = nameOf([words[start]!]);
    // "What did Burrows build on?" speaks of the paper that was named before; "Burrows 1990" of another one.
    const isPerson = (await search.exactly(name)).length > 0 && !/^\d{4}$/.test(words[start + 1]?.folded ?? '');
    return { name, meanings: [], certainty: 0, isList: false, isPerson };
  });
  return mentions.sort((a, b) => a.start - b.start);
}

async function listIn(words: readonly Word[], next: Word | undefined, lookup: Lookup): Promise<Found | undefined> {
  const text = foldedText(words);
  const [, host, owner = '', name = ''] = (words.length === 1 && repository.exec(words[0]!.text)) || [];
  const isRepository = host !== undefined || /^awesome-/i.test(name);
  const typed = isRepository || owner !== '' ? [owner + name, name] : text.startsWith('awesome ') ? [text] : [];
  const names = [
    ...(next?.folded === 'of'
      ? []
      : ownList.test(text)
        ? ['my list']
        : wholeField.test(text)
          ? ['the whole field']
          : []),
    ...typed.flatMap((each) => [each, each.replace(/^awesome\W/i, '')]),
  ];
  for (const each of names) {
    const meanings = (await lookup(each)).filter(({ isList }) => isList);
    if (meanings.length > 0) return { name: `${each} (section)`, meanings, certainty: 3, isList: true };
  }
  return isRepository ? { name: owner + name, meanings: [], certainty: 0, isList: true } : undefined;
}

/** Written as a name: in quotes, or with a capital that the start of the clause does not explain. */
function isMarked(words: readonly Word[], at: number): boolean {
  const word = words[at]!;
  return isQuoted(word) || (word.folded !== 'i' && /\p{Lu}|\p{L}\d/u.test(word.text.slice(at === 0 ? 1 : 0)));
}

function isOwnWord({ folded }: Word): boolean {
  return !isEveryday(folded) && !/^\d{1,3}$/.test(folded);
}

/** A name starts and ends with a word of its own, or is written as a title. Only a title crosses punctuation. */
function lookupFor(words: readonly Word[], start: number, end: number, search: Search): Lookup | undefined {
  const part = words.slice(start, end);
  const [first, last] = [part[0]!, part.at(-1)!];
  if (part.some(isQuoted)) return part.length === 1 ? search.nearly : undefined;
  if (part.length > maxPhraseWords && !/^\W*\p{Lu}/u.test(first.text)) return undefined;
  const isTitle = part.length > 1 && /^\W*\p{Lu}/u.test(first.text) && isMarked(words, end - 1);
  if (isTitle && first.folded !== 'i' && !(isOwnWord(first) && isOwnWord(last))) return search.exactly;
  if (/^\d/.test(first.folded) || !isOwnWord(first) || !isOwnWord(last)) return undefined;
  const isUsual = part.every(
    ({ folded }, at) => search.usage(folded) >= (part.length > 1 ? usual : frequent) && !isMarked(words, start + at),
  );
  if (isUsual) return part.length > 1 ? search.exactly : undefined;
  if (part.slice(0, -1).some(({ text }) => /[,;?)]$/.test(text) && !/^al\./.test(text)))
    return isTitle ? search.exactly : undefined;
  const isPhrase =
    part.length <= maxPhraseWords && part.every((word) => isOwnWord(word) || /^(?:of|in|s|\w+ing)$/.test(word.folded));
  return isPhrase ? search.nearly : search.exactly;
}

async function nameIn(words: readonly Word[], start: number, end: number, search: Search): Promise<Found | undefined> {
  const lookup = lookupFor(words, start, end, search);
  if (lookup === undefined) return undefined;
  const typed = nameOf(words.slice(start, end))
    .replace(/\bet al\.?,? /, '')
    .replace(/^(\S+) \((\d{4})\)$/, '$1 $2');
  const isWord = end - start === 1 && !isMarked(words, start);
  const isCalledPaper = paperWord.test(words[end]?.folded ?? '');
  const variants = nameVariants(typed).slice(0, 2);
  for (const { text } of variants) {
    // A common word is no surname, and no typing error for a name.
    const all = (await lookup(text)).filter(
      ({ subject, isExact, isFromWords }) => subject.kind !== 'author' && (!isWord || isExact || isFromWords),
    );
    const papers = all.filter(({ subject }) => subject.kind === 'paper');
    const [best] = all;
    const mayBePaper = isCalledPaper || (end - start === 1 && !isWord && best?.isExact !== true);
    const isLast = best !== undefined || text === variants.at(-1)!.text;
    const paper =
      mayBePaper && isLast && papers.length === 0 && lookup === search.nearly
        ? await paperWith(text, isCalledPaper, search)
        : undefined;
    if (paper !== undefined) return paper;
    if (best === undefined) continue;
    // Who writes capitals would give one to a paper's name: "faster" is not FASTER.
    const isOtherWord = best.subject.kind !== 'topic' && start > 0 && words.some((word) => /^\p{Lu}/u.test(word.text));
    const certainty = isWord
      ? !isOtherWord && best.isExact && best.weight >= 2.5 && search.usage(words[start]!.folded) < usual
        ? 2
        : 1
      : best.isExact
        ? 3
        : 2;
    const isPaper = isCalledPaper && papers.length > 0;
    return {
      name: isPaper ? `${text} (paper)` : text,
      meanings: isPaper ? papers : all,
      certainty,
      isList: best.isList === true,
    };
  }
  return undefined;
}

/** "The edge bundling paper" is the best one with these words in its title, and "D3" the one whose title starts so. */
async function paperWith(text: string, isCalledPaper: boolean, search: Search): Promise<Found | undefined> {
  const wanted = searchWords(text);
  const match = (await search.nearby(text)).find(({ text: title }) => {
    const words = searchWords(title);
    return isCalledPaper
      ? wanted.every((word) => words.some((each) => each.startsWith(word.slice(0, 5))))
      : words[0] === wanted.join(' ') && /\d|.{3}/.test(text);
  });
  return match && { name: match.text, meanings: await search.nearly(match.text), certainty: 2, isList: false };
}
