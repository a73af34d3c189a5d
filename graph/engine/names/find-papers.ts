/** Finds the paper that an id means: ids of this graph, aliases, DOIs and arXiv ids in any usual spelling. */
import { StemmaError } from '../../model/errors.ts';
import { searchWords } from '../../model/folding.ts';
import { parseIdentifier } from '../../model/identifiers.ts';
import { shorten } from '../../model/shorten.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { searchPapers } from './search.ts';

/** How many unknown ids an error names; it counts the others. */
const named = 5;
const suggested = 3;

/** The papers, in the order asked, each once. @throws StemmaError `not-found` naming the unknown ids */
export async function findPapers(store: GraphStore, asked: readonly string[]): Promise<CountedPaper[]> {
  const { papers, unknown } = await lookUp(store, asked);
  if (unknown.length > 0) throw await notFound(store, unknown);
  return papers;
}

/** Those of the papers that the graph has. */
export async function papersIfThere(store: GraphStore, asked: readonly string[]): Promise<CountedPaper[]> {
  return (await lookUp(store, asked)).papers;
}

async function lookUp(
  store: GraphStore,
  asked: readonly string[],
): Promise<{ papers: CountedPaper[]; unknown: string[] }> {
  const spellings = asked.map(spellingsOf);
  const known = await store.papers([...new Set(spellings.flat())]);
  const found = new Map<string, CountedPaper>();
  const unknown: string[] = [];
  for (const [at, keys] of spellings.entries()) {
    const paper = keys.map((key) => known.get(key)).find((candidate) => candidate !== undefined);
    if (paper === undefined) unknown.push(asked[at]!);
    else found.set(paper.id, paper);
  }
  return { papers: [...found.values()], unknown };
}

export async function findPaper(store: GraphStore, asked: string): Promise<CountedPaper> {
  const [paper] = await findPapers(store, [asked]);
  return paper!;
}

/** As typed, then as the identifier it spells: a former id may look like a misspelt DOI. */
function spellingsOf(asked: string): string[] {
  const text = asked.trim();
  const key = parseIdentifier(text);
  return key === null || key === text ? [text] : [text, key];
}

async function notFound(store: GraphStore, unknown: readonly string[]): Promise<StemmaError> {
  const shown = unknown.slice(0, named).map((id) => `"${shorten(id)}"`);
  const more = unknown.length > named ? ` and ${unknown.length - named} more` : '';
  const suggestion = await suggestionFor(store, unknown[0]!);
  const hint =
    suggestion ?? 'Use a DOI, an arXiv id or an id of this graph; search by title, author or name to find it.';
  return new StemmaError('not-found', `No paper in this graph has the id ${shown.join(', ')}${more}.`, { hint });
}

/** Suggests papers when a name was given instead of an id, the most common mistake. */
async function suggestionFor(store: GraphStore, asked: string): Promise<string | undefined> {
  if (parseIdentifier(asked) !== null || asked.length > 200) return undefined;
  const words = searchWords(asked);
  if (words.length === 0) return undefined;
  const papers = await searchPapers(store, asked, suggested);
  if (papers.length === 0) return undefined;
  return `Did you mean ${papers.map(({ id, title }) => `${id} (${shorten(title)})`).join(', or ')}?`;
}
