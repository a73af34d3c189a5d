/** Turns the inputs that a user names into the plan of an ingest, and runs it. */

import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { bundledBibliographies, bundledList } from '../data/index.ts';
import { fold, identifierKeys, StemmaError } from '../graph/index.ts';
import { parsePaperIdentifier } from '../graph/model/identifiers.ts';
import { checkListSize } from '../graph/model/input-limits.ts';
import { topicIn } from '../graph/model/topic.ts';
import {
  citedByManuscript,
  collectionInput,
  decisionsTexts,
  fetchedList,
  type IngestEvent,
  type IngestReport,
  type IngestRequest,
  type Input,
  identifierList,
  isPaperAddress,
  isZotero,
  type ListText,
  linkIdentifiers,
  type MetadataSource,
  openBibliography,
  openLocalFile,
  pdfStamps,
  postedList,
  readListFile,
  readPosted,
  runInputs,
  type Stores,
  textList,
  topicList,
  withPace,
  withRequests,
  zoteroList,
} from '../ingest/index.ts';
import type { Online } from './online.ts';
import { packageVersion } from './package-version.ts';
import { refuseListText } from './refuse-list-text.ts';
import type { TextInput } from './stemma.ts';

export interface IngestPlan {
  readonly inputs: readonly Input[];
  readonly request: () => Promise<IngestRequest>;
  /** What is left of a source's daily budget; null: it has none. */
  readonly budgetLeft?: (source: string) => number | null;
}

/** The bundled list, and the collection of classics whole; networked sources are asked when there are some. */
export async function bundledPlan(online: Online | null = null): Promise<IngestPlan> {
  const { path, name } = bundledList();
  const list = await readListFile(path, { origin: `bundled:${name}` });
  const bibliography = bundledBibliographies();
  return {
    ...budgetOf(online),
    inputs: [
      { name: list.origin, contents: [list.text, ...(online?.inputs ?? [])] },
      { name: collectionInput('bundled'), contents: [await fileHash(bibliography)] },
    ],
    request: async () => ({
      lists: [list],
      collections: [await openBibliography(bibliography, { name: 'bundled' })],
      ...askedOf(online),
      // The collection has its own citing papers.
      ...(online?.citations === 'auto' ? { citations: 0 } : {}),
    }),
  };
}

export interface ListsOptions {
  /** The format of all lists; by default each one's content and name tell it. */
  readonly format?: string | undefined;
  /** Further files to look lines up in. */
  readonly bibliographies?: readonly string[] | undefined;
  /** false: short names and known links do not count, titles alone decide. */
  readonly names?: boolean;
  /** false: the bundled bibliographies are not consulted. */
  readonly bundledLookup?: boolean | undefined;
  /** Also reads the PDFs of the listed papers; downloads are kept in `home`. */
  readonly pdfs?: { readonly home: string } | undefined;
  /** A single PDF stands for its references, not for the paper. */
  readonly asManuscript?: boolean;
  readonly online?: Online | null;
  /** Addresses inside this network, and unencrypted ones, are fetched too. */
  readonly allowPrivate?: boolean | undefined;
  /** The file of a list that was sent to the server. */
  readonly posted?: string | undefined;
}

/** Lists that a person names; their lines are looked up in the bundled bibliographies and in further files. */
export async function listsPlan(lists: readonly (string | TextInput)[], options: ListsOptions): Promise<IngestPlan> {
  const given = [
    ...(await readGivenLists(lists, options)),
    ...(options.posted === undefined ? [] : await readPostedLists(options.posted, options)),
  ];
  const files = [bundledBibliographies(), ...(options.bibliographies ?? [])]
    .map((path, at) => ({ path, name: sourceName(path, at) }))
    .slice(options.bundledLookup === false ? 1 : 0);
  const bibliographies = await Promise.all(files.map(({ path }) => fileHash(path)));
  const { online = null, names = true, posted } = options;
  const further = [...bibliographies, String(names), ...(online?.inputs ?? [])];
  return {
    ...budgetOf(online),
    inputs: await Promise.all(
      given.map(async (list) => ({
        name: list.origin,
        contents: [
          list.text,
          ...(await decisionsTexts(list.origin)),
          list.format ?? '',
          ...further,
          ...pdfStamps(list),
        ],
      })),
    ),
    request: async () => ({
      lists: given,
      fetchPdfs: options.pdfs && {
        home: options.pdfs.home,
        offline: online?.offline ?? true,
        ...fetchOptions(options.allowPrivate),
      },
      // A killed server leaves its jobs running, and the next one starts them again: only the first to end may write, or an
      // old edition would replace a newer one.
      ...(posted === undefined ? {} : { isWanted: () => existsSync(posted), isWatched: true }),
      collections: [],
      ...askedOf(online, await Promise.all(files.map(({ path, name }) => openLocalFile(path, { name, names })))),
    }),
  };
}

export function budgetOf(online: Online | null): Pick<IngestPlan, 'budgetLeft'> {
  if (online === null) return {};
  const { budgets, clock } = online.open;
  return { budgetLeft: (source) => budgets.remaining(source, clock.now()) };
}

/** Local sources first, then networked ones. */
function askedOf(online: Online | null, files: readonly MetadataSource[] = []) {
  if (online === null) return { sources: files };
  const { open, depth, citations, limits } = online;
  return { sources: [...files, ...open.sources], depth, citations, limits };
}

/** Sources carry the name of their file: it stands with every citation that they assert. */
export function sourceName(file: string, at: number): string {
  const name = fold(basename(file, extname(file))).replaceAll(' ', '-');
  return at === 0 ? 'bundled' : name === '' || name === 'bundled' ? `file-${at}` : name;
}

/** Each list once, however often it is named; papers named one by one are one list. */
async function readGivenLists(names: readonly (string | TextInput)[], options: ListsOptions): Promise<ListText[]> {
  const given = new Map<string, ListText>();
  const keys: string[] = [];
  for (const name of names) {
    if (typeof name !== 'string') {
      checkListSize(name.name, Buffer.byteLength(name.text));
      const list = await postedList(name);
      given.set(list.origin, list);
      continue;
    }
    refuseListText(name);
    const topic = existsSync(name) ? null : topicIn(name);
    const key = topic === null ? (namedIdentifier(name) ?? namedTitle(name)) : null;
    if (key !== null) keys.push(key);
    else {
      const named: ListText = topic === null ? await readGivenList(name, options) : topicList(topic);
      const list = options.asManuscript === true ? await citedByManuscript(named) : named;
      const earlier = list.adds === true ? given.get(list.origin)?.files : undefined;
      given.set(list.origin, earlier === undefined ? list : { ...list, files: earlier.concat(list.files ?? []) });
    }
  }
  return [...given.values(), ...(keys.length === 0 ? [] : [identifierList(keys)])];
}

const isAddress = (name: string) => /^https?:\/\//i.test(name);

/** A DOI, an arXiv id, an OpenAlex id, or the address of a paper's page: whatever names a paper and no list. */
function namedIdentifier(name: string): string | null {
  if (name === '-' || existsSync(name)) return null;
  if (!isAddress(name)) return parsePaperIdentifier(name);
  const [key] = identifierKeys(linkIdentifiers(name).identifiers);
  return key ?? null;
}

/** Three words or more that do not look like the path of a file; `title: …` marks any other title. */
function namedTitle(name: string): string | null {
  if (existsSync(name) || isZotero(name)) return null;
  const text = name.trim().replace(/\s+/g, ' ');
  const marked = /^title: ?(.+)/i.exec(text)?.[1];
  if (marked !== undefined) return marked;
  const isPath = /^(?:[.~/\\]|\w+:[/\\])|\.[a-z]\w{1,7}$|\/$/i.test(text) || existsSync(text.split(/[/\\]/)[0]!);
  return isPath || text.split(' ').length < 3 ? null : text;
}

async function readGivenList(name: string, { format, online, allowPrivate }: ListsOptions): Promise<ListText> {
  if (name === '-') return standardInputList(format);
  if (online && isZotero(name)) return zoteroList(name, online.zotero);
  if (isAddress(name)) {
    if (online?.offline === true) {
      throw new StemmaError('source-unavailable', `${name} was not fetched: this run is offline.`, {
        hint: 'Download the list and pass the file, or run without --offline and STEMMA_OFFLINE.',
      });
    }
    return fetchedList(name, { format, ...fetchOptions(allowPrivate) });
  }
  return readListFile(name, { format });
}

/** Tells the journal whether a bibliography has changed, without keeping its text in memory. */
async function fileHash(path: string): Promise<string> {
  const bytes = await readFile(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') throw new StemmaError('not-found', `There is no file ${path}.`, { cause });
    throw new StemmaError('bad-input', `${path} cannot be read (${cause.code ?? cause.message}).`, { cause });
  });
  return hash('sha256', bytes);
}

export function fetchOptions(allowPrivate = false) {
  return { userAgent: `Stemma/${packageVersion()}`, ...(allowPrivate && { permits: () => true, plainHttp: true }) };
}

/** What was sent to the server: a list as text or by its address, or several files. */
async function readPostedLists(path: string, options: ListsOptions): Promise<ListText[]> {
  const { files, ...posted } = await readPosted(path);
  if (files === undefined) {
    if (isZotero(posted.text ?? '')) return [await readGivenList(posted.text!, options)];
    const isList = posted.url !== undefined && !isPaperAddress(posted.url);
    return [await (isList ? readGivenList(posted.url!, options) : postedList(posted))];
  }
  const lists = await Promise.all(files.map((file) => postedList({ ...posted, ...file })));
  if (lists.some(({ format }) => format === 'pdfs') || new Set(files.map(({ name }) => name)).size < files.length)
    throw new StemmaError('bad-input', 'Files that are sent together need different names, and PDFs go in "pdfs".');
  return lists;
}

export async function standardInputList(format?: string): Promise<ListText> {
  return textList(await readStandardInput(), '-', 'standard input', { format });
}

async function readStandardInput(): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    size += chunk.length;
    checkListSize('Standard input', size);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

export interface PlanOptions {
  /** Also when the same inputs were ingested before. */
  readonly always: boolean;
  readonly home: string;
  readonly onEvent: (event: IngestEvent) => void;
  readonly signal: AbortSignal;
}

/** Adds the pace and the requests of each source to the events. */
export function withProgressOf(plan: IngestPlan, { sources }: IngestRequest, onEvent: PlanOptions['onEvent']) {
  return withPace(withRequests(onEvent, sources, Date.now, plan.budgetLeft), Date.now);
}

/** @returns null when everything was in already */
export function executePlan(stores: Stores, plan: IngestPlan, options: PlanOptions): Promise<IngestReport | null> {
  const { home, signal } = options;
  // The journal still has a list that was removed.
  const origins = stores.library.lists.heads().map(({ origin }) => origin);
  const always = options.always || plan.inputs.some(({ name }) => isZotero(name) && !origins.includes(name));
  let { onEvent } = options;
  const request = async () => {
    const asked = { ...(await plan.request()), home };
    onEvent = withProgressOf(plan, asked, options.onEvent);
    return asked;
  };
  return runInputs(stores, plan.inputs, request, {
    now: () => new Date(),
    always,
    onEvent: (event) => onEvent(event),
    signal,
  });
}
