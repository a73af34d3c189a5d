/** Reads the titles and keywords from which groups of papers are named. */
import { type CitationGraph, citersOf, referencesOf } from '../../../lineage/arrays/citation-graph.ts';
import type { PaperText } from '../../../lineage/clusters/phrase-candidates.ts';
import type { PhraseFit } from '../../../lineage/clusters/phrase-fits.ts';
import { keywordsIn } from '../../../model/further-fields.ts';
import { groupBy } from '../../../model/group-by.ts';
import type { StoredPaper } from '../../../model/paper.ts';
import { capitalized } from '../../../model/phrasing.ts';
import { isOrdinaryWord, isTitleCase } from '../../../names/proper-names.ts';
import type { GraphStore } from '../../../store/graph-store.ts';

/** A group in which fewer than half of the papers have a title borrows those of this many papers that cite it. */
const borrowed = 20;
/** Of a much-cited work, only the first so many citing papers are looked at. */
const maxCiters = 500;

/** Works known only from references often have no title. The papers that cite them say what they are about. */
export async function groupTexts(
  store: GraphStore,
  graph: CitationGraph,
  group: readonly number[],
): Promise<PaperText[]> {
  const read = async (papers: readonly number[]): Promise<PaperText[]> => {
    const stored = await store.papers(papers.map((paper) => graph.ids.at(paper)));
    return [...stored.values()].filter(hasTitle).map(toText);
  };
  const own = await read(group);
  return 2 * own.length > group.length ? own : [...own, ...(await read(typicalCiters(graph, group)))];
}

/** Returns the papers whose references lie most in this group. */
function typicalCiters(graph: CitationGraph, group: readonly number[]): number[] {
  const citers = groupBy(
    group.flatMap((paper) => [...citersOf(graph, paper).subarray(0, maxCiters)]),
    (citing) => citing,
  );
  return [...citers]
    .map(([citing, { length }]) => ({ citing, score: length / Math.sqrt(referencesOf(graph, citing).length) }))
    .sort((a, b) => b.score - a.score || a.citing - b.citing)
    .slice(0, borrowed)
    .map(({ citing }) => citing);
}

/** Libraries of earlier releases do not mark a reference that stands in place of a title: it has a year or a journal in capitals. */
function hasTitle({ status, title, titleStatus }: StoredPaper): boolean {
  return titleStatus === undefined && (status === 'full' || !/\b(?:1[5-9]|20)\d\d\b|, \p{Lu}{2,}\b/u.test(title));
}

function toText({ title, abstract, print }: StoredPaper): PaperText {
  return { title, abstract, keywords: keywordsIn(print?.more?.keywords ?? '') };
}

/** Capitalizes the words of a phrase that are names: by how sentences of its texts write them, else by the dictionary. */
export function withProperNames({ spelling, texts: byGroup }: PhraseFit): string {
  const texts = [...byGroup.values()].flatMap((own) => [...own]);
  const prose = texts.map(({ title, abstract }) => `${isTitleCase(title) ? '' : title}. ${abstract ?? ''}`).join('. ');
  const count = (word: string): number => countMidSentence(prose, word);
  const named = spelling.replace(/(?<![\p{L}\p{N}])\p{Ll}{3,}(?![\p{L}\p{N}])/gu, (word) => {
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
