/** Reads the titles and keywords from which groups of papers are named. */
import { type CitationGraph, citersOf, referencesOf, timesCited } from '../../../lineage/arrays/citation-graph.ts';
import type { PaperText } from '../../../lineage/clusters/phrase-candidates.ts';
import { keywordsIn } from '../../../model/further-fields.ts';
import type { StoredPaper } from '../../../model/paper.ts';
import { isOrdinaryWord, isTitleCase } from '../../../names/proper-names.ts';
import type { GraphStore } from '../../../store/graph-store.ts';

export interface GroupText extends PaperText {
  readonly abstract: string | null;
}

/** A large group is named from an even sample of this size. */
const maxTexts = 250;
/** A group with fewer titles than this borrows those of some papers that cite it. */
const borrowing = { below: 6, citers: 20, share: 0.6 } as const;
/** Of a much-cited work, only the first so many citing papers are looked at. */
const maxCiters = 500;

export function evenSample(group: readonly number[]): number[] {
  const step = Math.ceil(group.length / maxTexts);
  return group.filter((_, at) => at % step === 0);
}

/** Works known only from references often have no title. The papers that cite them say what they are about. */
export async function groupTexts(
  store: GraphStore,
  graph: CitationGraph,
  groups: readonly (readonly number[])[],
): Promise<GroupText[][]> {
  const read = async (papers: readonly number[]): Promise<GroupText[]> => {
    const stored = await store.papers(papers.map((paper) => graph.ids.at(paper)));
    return [...stored.values()].filter(hasTitle).map(toText);
  };
  const texts: GroupText[][] = [];
  for (const group of groups) {
    const sample = evenSample(group);
    const own = await read(sample);
    const missing = sample.length - own.length;
    const borrows = own.length < borrowing.below || missing > own.length;
    const borrowed = borrows ? await read(typicalCiters(graph, sample, groups)) : [];
    const weight = Math.max(missing, borrowing.share * own.length) / borrowed.length;
    texts.push([...own, ...borrowed.map((text) => ({ ...text, weight }))]);
  }
  return texts;
}

/** Returns the papers whose references lie most in this group and least in the others. */
function typicalCiters(graph: CitationGraph, group: readonly number[], all: readonly (readonly number[])[]): number[] {
  const counts = new Map<number, number>();
  for (const paper of group) {
    // A work that everybody cites says less about those who do.
    const weight = 1 / Math.log2(4 + timesCited(graph, paper));
    for (const citing of citersOf(graph, paper).subarray(0, maxCiters)) {
      counts.set(citing, (counts.get(citing) ?? 0) + weight);
    }
  }
  const grouped = new Set(all.flat());
  return [...counts]
    .filter(([citing]) => !grouped.has(citing))
    .map(([citing, count]) => ({ citing, score: count / Math.sqrt(10 + referencesOf(graph, citing).length) }))
    .sort((a, b) => b.score - a.score || a.citing - b.citing)
    .slice(0, borrowing.citers)
    .map(({ citing }) => citing);
}

/** Libraries of earlier releases do not mark a reference that stands in place of a title: it has a year or a journal in capitals. */
function hasTitle({ status, title, titleStatus }: StoredPaper): boolean {
  return titleStatus === undefined && (status === 'full' || !/\b(?:1[5-9]|20)\d\d\b|, \p{Lu}{2,}\b/u.test(title));
}

function toText({ title, abstract, print }: StoredPaper): GroupText {
  return { title, abstract, keywords: keywordsIn(print?.more?.keywords ?? '') };
}

/** Capitalizes the words of a phrase that are names: by how sentences of the texts write them, else by the dictionary. */
export function withProperNames(phrase: string, texts: readonly GroupText[]): string {
  const prose = texts.map(({ title, abstract }) => `${isTitleCase(title) ? '' : title}. ${abstract ?? ''}`).join('. ');
  const count = (word: string): number => countMidSentence(prose, word);
  const capitalized = (word: string): string => word[0]!.toUpperCase() + word.slice(1);
  const named = phrase.replace(/(?<![\p{L}\p{N}])\p{Ll}{3,}(?![\p{L}\p{N}])/gu, (word) => {
    const [upper, lower] = [count(capitalized(word)), count(word)];
    const isName = isOrdinaryWord(word) ? upper > 1 + 4 * lower : upper >= lower;
    return isName ? capitalized(word) : word;
  });
  // The second of two names may be in the dictionary: "Ginzburg-Landau", but "Poisson-lognormal".
  return named.replace(/(?<=\p{Lu}\p{L}+-)\p{Ll}+(?!\p{L})/gu, (word) =>
    count(word) <= count(capitalized(word)) &&
    texts.some(({ title }) => title.includes(capitalized(word))) &&
    !/(?:ed|like|type)$/.test(word)
      ? capitalized(word)
      : word,
  );
}

/** How often the word stands in the text, other than at the beginning of a sentence. */
function countMidSentence(text: string, word: string): number {
  let count = 0;
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    const [before, after] = [text.slice(Math.max(0, at - 3), at), text.slice(at + word.length, at + word.length + 2)];
    if (/[\p{L},][ –‐-]$/u.test(before) && !/^\p{L}/u.test(after)) count++;
  }
  return count;
}
