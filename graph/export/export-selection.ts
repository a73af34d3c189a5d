/** Exports what is asked for: papers by name, those of an answer or of a reading list, or all. */

import { idsIn } from '../answers/list.ts';
import {
  type Answered,
  answeredPapers,
  answerOf,
  askTyped,
  type Bibliography,
  bounds,
  type Engine,
  foundPapers,
  type ListAnswer,
  namedPaper,
  nextTurn,
  parseIdentifier,
  StemmaError,
  type StoredPaper,
  understandText,
} from '../index.ts';
import { plural } from '../model/phrasing.ts';
import { firstNames } from './bibtex-report.ts';
import { allEntries, entriesOf } from './entries.ts';
import { type ExportFormat, referenceFormats } from './export-formats.ts';
import { completedText, type Listed, listedEntries } from './export-list.ts';
import { exportPapers, graphFormats } from './export-papers.ts';

export type Selection = Chosen & {
  /** The id of a list whose papers are left out. */
  readonly notIn?: string | undefined;
};

type Chosen =
  /** Identifiers, present or former citation keys, short names or titles. */
  | { readonly papers: readonly string[] }
  /** A question in words. */
  | { readonly question: string; readonly thisYear: number }
  /** The id of a reading list. */
  | { readonly list: string }
  | { readonly all: true };

export interface SelectOptions {
  readonly signal?: AbortSignal | undefined;
  /** Is told what the export leaves out. */
  readonly warn?: ((message: string) => void) | undefined;
}

/**
 * @param warn is told what the export leaves out; BibTeX also says it in a comment at its end
 * @throws StemmaError `not-found`, `ambiguous`; `bad-input` for a question that is not understood
 */
export async function exportSelection(
  engine: Engine,
  selection: Selection,
  format: ExportFormat,
  signal?: AbortSignal,
  warn?: SelectOptions['warn'],
): Promise<string> {
  if (!referenceFormats.has(format)) {
    const isGraph = graphFormats.has(format);
    const { title, ids } = await selectedPapers(engine, selection, { signal, warn, isGraph });
    const papers = await engine.storedPapers(ids);
    const citations = isGraph ? await engine.store.citationsAmong(papers.map(({ id }) => id)) : [];
    return exportPapers(papers, format, { title, citations });
  }
  const warnings: string[] = [];
  const family = format === 'biblatex' ? 'bibtex' : format;
  const own = ownOf(engine, selection);
  if ('list' in selection && own?.format === family && selection.notIn === undefined)
    return completedText(engine, await engine.list(selection.list), own);
  const listed = await selectedEntries(engine, selection, { signal, warn: (message) => warnings.push(message) }, own);
  for (const message of warnings) warn?.(message);
  const collections = new Map(listed.map(({ paper, items }) => [paper.id, items.map(({ section }) => section)]));
  const text = exportPapers(
    listed.map(({ paper }) => paper),
    format,
    { collections },
  );
  return family === 'bibtex' ? text + warnings.map((message) => `\n% ${message}\n`).join('') : text;
}

/** The user's own bibliography, if that is what is selected. */
function ownOf(engine: Engine, selection: Selection): Bibliography | null {
  return 'list' in selection ? engine.bibliography(selection.list) : null;
}

/** The entries of a bibliography of these papers. */
export async function selectedEntries(
  engine: Engine,
  selection: Selection,
  options: SelectOptions,
  own = ownOf(engine, selection),
): Promise<Listed[]> {
  if ('list' in selection) {
    const list = await engine.list(selection.list);
    const listed = await listedEntries(engine, list, own);
    const exported = new Set(listed.flatMap(({ items }) => items));
    warnOfOpenLines(
      list.items.filter((item) => !exported.has(item)),
      options,
    );
    const isWanted = await outside(engine, selection);
    // An entry of the user's own file has an id of its own, so its lines say which papers it means.
    return listed.filter(({ paper, items }) => {
      const ids = idsIn({ items });
      return isWanted(paper.id) && (ids.length === 0 || ids.some(isWanted));
    });
  }
  const ids =
    'all' in selection && selection.notIn === undefined
      ? null
      : (await selectedPapers(engine, selection, { ...options, isGraph: false })).ids;
  const papers = await (ids === null ? allEntries(engine) : entriesOf(engine, ids, options.signal));
  const names = new Map('papers' in selection ? selection.papers.map((name) => [name.toLowerCase(), name]) : []);
  return papers.flatMap((paper) => underKeys(paper, names)).map((paper) => ({ paper, own: undefined, items: [] }));
}

/**
 * A paper that is asked for by a former key is written under that key, and once for each of its keys that is asked for.
 * @param names as they were given, by their lower case
 */
function underKeys(paper: StoredPaper, names: ReadonlyMap<string, string>): StoredPaper[] {
  const { id, citationKey = '', formerKeys = [] } = paper;
  const isAsked = (key: string) =>
    names.get(key.toLowerCase()) === key || (/\d/.test(key) && names.has(key.toLowerCase()));
  if (!formerKeys.some(isAsked)) return [paper];
  const keys = [citationKey, ...formerKeys];
  return keys.filter(isAsked).map((key, at) => ({
    ...paper,
    // An export has each id once.
    id: at === 0 ? id : `${id} ${key}`,
    citationKey: key,
    formerKeys: at === 0 ? keys.filter((other) => !isAsked(other)) : [],
  }));
}

function warnOfOpenLines(items: ListAnswer['items'], { warn }: SelectOptions): void {
  const open = items.filter(({ status }) => status === 'unresolved' || status === 'ambiguous').map(({ line }) => line);
  if (open.length > 0)
    warn?.(`Left out because no paper is matched: ${plural(open.length, 'line')} ${firstNames(open)} of the list.`);
}

/** Answers cut their lists for display. An export has all papers, unless the question says how many. */
async function wholeAnswer(
  engine: Engine,
  text: string,
  thisYear: number,
  limit: number,
  { signal, warn }: SelectOptions,
): Promise<Answered> {
  const understood = await understandText(engine, text, { thisYear, ...(signal === undefined ? {} : { signal }) });
  if (!('question' in understood)) return answerOf(understood);
  const { question, said } = understood;
  const isList = question.ask === 'descendants' || question.ask === 'ancestors' || question.ask === 'paper';
  if (!isList || question.limit !== undefined) return askTyped(engine, question, signal);
  const whole = await askTyped(engine, { ...question, limit }, signal);
  const cut = 'truncated' in whole.answer ? whole.answer.truncated : null;
  if (cut !== null)
    warn?.(`Only ${cut.shown} of ${cut.total} papers are exported. Ask for fewer years at a time to get the others.`);
  return { ...whole, said };
}

/**
 * The papers that are meant, and what they are together.
 * @param more.isGraph a graph shows the papers that were asked about too; a bibliography of what builds on Raft is without Raft
 */
export async function selectedPapers(engine: Engine, selection: Selection, options: PaperOptions): Promise<Papers> {
  const { title, ids } = await chosenPapers(engine, selection, options);
  if (selection.notIn === undefined) return { title, ids };
  // Papers may be given by aliases.
  const present = (await engine.storedPapers(ids)).map(({ id }) => id);
  return { title, ids: present.filter(await outside(engine, selection)) };
}

type PaperOptions = SelectOptions & { readonly isGraph: boolean; readonly limit?: number };
type Papers = { readonly title: string; readonly ids: readonly string[] };

async function outside(engine: Engine, { notIn }: Selection): Promise<(id: string) => boolean> {
  const ids = new Set(notIn === undefined ? [] : idsIn(await engine.list(notIn)));
  return (id) => !ids.has(id);
}

async function chosenPapers(
  engine: Engine,
  selection: Chosen,
  { signal, warn, isGraph, limit = bounds.limit }: PaperOptions,
): Promise<Papers> {
  if ('papers' in selection) return { title: 'Papers', ids: await idsOfNames(engine, selection.papers, signal) };
  if ('question' in selection) {
    const { question, thisYear } = selection;
    const answered = await wholeAnswer(engine, question, thisYear, limit, { signal, warn });
    return { title: answered.said, ids: isGraph ? answeredPapers(answered) : foundPapers(answered) };
  }
  if ('list' in selection) {
    const { title, items } = await engine.list(selection.list);
    warnOfOpenLines(items, { warn });
    return { title, ids: idsIn({ items }) };
  }
  const ids: string[] = [];
  for await (const batch of engine.store.allPapers()) ids.push(...batch.map(({ id }) => id));
  return { title: 'All papers', ids };
}

/** Each is looked for in the whole graph. */
const mostNames = 200;

/**
 * What is no id of this graph, no citation key and no identifier is looked up as a name.
 * @throws StemmaError `too-large` for more names than a person writes
 */
async function idsOfNames(
  engine: Engine,
  names: readonly string[],
  signal: AbortSignal | undefined,
): Promise<string[]> {
  const known = await engine.store.papers(names);
  const keyed = engine.keys?.papersWith(names.filter((name) => !known.has(name))) ?? new Map<string, string>();
  const isId = (name: string) => known.has(name) || keyed.has(name) || parseIdentifier(name) !== null;
  const ids = new Map(names.map((name) => [name, keyed.get(name) ?? name]));
  const called = [...ids.keys()].filter((name) => !isId(name));
  if (called.length > mostNames) {
    throw new StemmaError('too-large', `${called.length} papers are given by name; ${mostNames} may be.`, {
      hint: 'Use identifiers for the others.',
    });
  }
  for (const name of called) {
    await nextTurn(signal);
    ids.set(name, (await namedPaper(engine, name)).id);
  }
  return [...ids.values()];
}
