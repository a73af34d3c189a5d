/** A reading list as a person names it: found, read, and given an id that it keeps. */

import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { throwUnreadable } from '../../graph/files/unreadable.ts';
import { StemmaError } from '../../graph/model/errors.ts';
import { checkLength, checkListSize } from '../../graph/model/input-limits.ts';
import type { ReadingList } from '../../graph/model/reading-list.ts';
import { topicIn } from '../../graph/model/topic.ts';
import type { Evidence } from '../evidence.ts';
import { assignListIds } from '../library/lists/list-ids.ts';
import type { PostedList } from '../library/lists/posted-lists.ts';
import { postedAsFile } from '../library/upgrade/posted-files.ts';
import { decodeText } from '../read/entry/decode-text.ts';
import type { ReadListResult } from '../read/entry/read-item.ts';
import {
  binaryFormats,
  detectFormat,
  formatOfMediaType,
  type ListFormat,
  parseListFormat,
  storedFormat,
} from '../read/formats.ts';
import { linkRole } from '../read/links/link-role.ts';
import { isPdf } from '../read/pdf/pdf-paper.ts';
import { readListText } from '../read/read-list-text.ts';
import { type FetchOptions, fetchList } from './fetch/fetch-list.ts';
import type { PdfFile, ReadPdf } from './pdfs/pdf-files.ts';
import { attachedPdfs, folderPdfs, hasPdfEnding, localPdf } from './pdfs/pdf-files.ts';
import { type Topic, topicList } from './topic/topic-list.ts';

export interface ListText {
  /** Where it came from: an absolute path, an address, `-`, or a name of ours. */
  readonly origin: string;
  /** For messages and for a title when the text has none. */
  readonly name: string;
  readonly text: string;
  /** Where people find it; null unless given. */
  readonly url?: string;
  /** As the person or the server named it; told by content and origin when absent. */
  readonly format?: ListFormat;
  /** Of the bytes, when it was not UTF-8. */
  readonly encoding?: string;
  /** Its lines come to those that the store has of this list, instead of replacing them. */
  readonly adds?: boolean;
  /** The topic that it stands for. It has no text until that is fetched. */
  readonly topic?: Topic;
  /** The PDFs that it consists of, or that its entries have attached. A list of PDFs has no text until `withPdfsRead`. */
  readonly files?: readonly PdfFile[];
  /** What `withPdfsRead` made of `files`. */
  readonly pdfs?: {
    readonly read: readonly ReadPdf[];
    readonly warnings: readonly string[];
    /** Files that the next run tries again. */
    readonly toRetry: number;
    /** Paths of files and folders that could not be read this time. */
    readonly unread: readonly string[];
    /** What an earlier run read there. */
    readonly kept?: Evidence;
    /** The origin that the library has for this folder, if it was moved. */
    readonly movedFrom?: string;
  };
}

export interface ListOptions {
  /** What the list is known by in the store; the absolute path unless given. */
  readonly origin?: string | undefined;
  /** A word for its format, as `--format` takes it. */
  readonly format?: string | undefined;
}

export interface ReadList extends ReadListResult {
  readonly list: ReadingList;
}

/** A list of the library; with its text if lines are added to it. */
export type KnownList = Omit<ReadingList, 'text'> & { readonly text?: string };

/** What standard input is known by; each title that comes in by it is a list of its own. */
export const standardInput = '-';

/**
 * Reads a list's file. PDFs are only found here, not opened.
 * @throws StemmaError `not-found`, `bad-input` (a folder without PDFs, a binary file), `too-large`, `wrong-use` (an unknown format)
 */
export async function readListFile(path: string, options: ListOptions = {}): Promise<ListText> {
  if (path === '') {
    throw new StemmaError('wrong-use', 'The name of the list is empty.', {
      hint: 'Name its file, or - for standard input.',
    });
  }
  const info = await stat(path).catch((cause) => throwUnreadable(path, cause));
  if (info.isDirectory()) {
    const files = await folderPdfs(path);
    if (files.length > 0)
      return { origin: resolve(path), name: basename(resolve(path)), text: '', format: 'pdfs', files };
    throw new StemmaError(
      'bad-input',
      `${path} is a folder; expected a reading list in a file, or PDFs in the folder.`,
      {
        hint: `Name the file, for instance ${path.replace(/\/$/, '')}/README.md.`,
      },
    );
  }
  if (hasPdfEnding(path)) return pdfList([await localPdf(path, path)]);
  checkListSize(path, info.size);
  const bytes = await readFile(path).catch((cause: NodeJS.ErrnoException) => {
    throw new StemmaError('bad-input', `${path} cannot be read (${cause.code ?? cause.message}).`, { cause });
  });
  const content = await decoded(bytes, path, options.format);
  const files = await attachedPdfs(content.text, path);
  return {
    origin: options.origin ?? resolve(path),
    name: basename(path),
    ...(files.length > 0 && { files }),
    ...content,
  };
}

/** PDFs that are given one by one; a list that grows. */
export function pdfList(files: readonly PdfFile[]): ListText {
  return { origin: 'pdfs', name: 'My PDFs', text: '', format: 'pdfs', adds: true, files };
}

/** A list that comes as text, for instance from standard input. */
export async function textList(
  bytes: Uint8Array,
  origin: string,
  name: string,
  options: ListOptions = {},
): Promise<ListText> {
  return { origin, name, ...(await decoded(bytes, name, options.format)) };
}

/**
 * Fetches a list. Pages of repositories and files at GitHub and GitLab are read as the text that they show.
 * @throws StemmaError what `fetchList` says; `bad-input` for a binary file; `wrong-use` for an unknown format
 */
export async function fetchedList(address: string, options: ListOptions & FetchOptions = {}): Promise<ListText> {
  const { bytes, name, url, contentType, charset } = await fetchList(address, options);
  const content = await decoded(bytes, address, options.format, charset);
  if (content.format === 'pdfs') return pdfList([{ name, bytes }]);
  const format = content.format ?? formatOfMediaType(contentType) ?? detectFormat(content.text, url);
  return { origin: withoutFragment(address), name, url: withoutFragment(address), ...content, format };
}

/** The same page whatever place on it was linked to. */
function withoutFragment(address: string): string {
  const url = new URL(address);
  url.hash = '';
  return url.href.replace(/\/$/, '');
}

/** A list that was sent with a name, which is all that it is known by. An address stands for the paper that it leads to. */
export async function postedList({ name, text, bytes, url, format, adds, pdfs }: PostedList): Promise<ListText> {
  if (pdfs !== undefined) return pdfList(pdfs.map((pdf) => ({ ...pdf, bytes: Buffer.from(pdf.bytes, 'base64') })));
  if (format === 'pdfs' && bytes === undefined) throw new StemmaError('bad-input', `${name} is not a PDF.`);
  const topic = topicIn(text ?? '');
  if (topic !== null) return topicList(topic);
  return {
    origin: `posted:${name}`,
    name,
    // Lines that come to others are read alone, whatever the others are.
    ...(adds === true ? { adds, format: 'text' as const } : {}),
    ...(format === undefined ? {} : { format: parseListFormat(format) }),
    ...(bytes === undefined ? { text: text ?? url ?? '' } : await decoded(Buffer.from(bytes, 'base64'), name, format)),
  };
}

/** Whether an address leads to one paper, not to a list of them. */
export function isPaperAddress(url: string): boolean {
  const role = linkRole(url, '');
  return role === 'paper' || role === 'pdf';
}

/** Papers that are named by their identifiers alone; a list that grows. */
export function identifierList(keys: readonly string[]): ListText {
  return {
    origin: 'identifiers',
    name: 'Papers by identifier',
    text: `${keys.join('\n')}\n`,
    format: 'text',
    adds: true,
  };
}

/** The text of a file, wherever it came from: converted if it is in a binary format, else decoded. A PDF joins `pdfList`. */
async function decoded(
  content: Uint8Array,
  name: string,
  word: string | undefined,
  charset: string | null = null,
): Promise<Pick<ListText, 'text' | 'format' | 'encoding'>> {
  const format = word === undefined ? undefined : parseListFormat(word);
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  if (isPdf(bytes) || hasPdfEnding(name) || format === 'pdfs') return pdfList([{ name, bytes }]);
  const binary = binaryFormats.find(({ detect }) => detect(bytes));
  if (binary !== undefined) return { text: await binary.convert(bytes, name), format: binary.target };
  const { text, encoding } = decodeText(bytes, name, { charset });
  return {
    text,
    ...(format === undefined ? {} : { format }),
    ...(encoding.startsWith('utf-') ? {} : { encoding }),
  };
}

/** Lists as an ingest takes them, with ids that no two share. */
export interface ReadLists {
  readonly given: readonly ReadList[];
}

/**
 * Parses lists, and gives each the id of the list with the same origin, else a new one that no other list has.
 * @throws StemmaError `bad-input` for a list without entries; what the readers say
 */
export function readGivenLists(inputs: readonly ListText[], known: readonly KnownList[], home?: string): ReadLists {
  const read = inputs.map((input) => readGiven(input, known, home));
  const ids = assignListIds(
    known,
    read.map(({ list }) => list),
  );
  return {
    given: read.map((one) => ({ ...one, list: { ...one.list, id: ids.get(one.list.origin)! } })),
  };
}

function readGiven(input: ListText, known: readonly KnownList[], home: string | undefined): ReadList {
  const format = input.format ?? detectFormat(input.text, input.origin);
  const text = input.adds === true ? withFormerLines(input, known) : input.text;
  const result = input.adds === true ? readListText(text, { name: input.name, format }) : readOnce(input, format);
  if (result.items.length === 0) throw noEntries(input, result);
  const origin =
    input.origin === standardInput
      ? `${standardInput}:${result.title}`
      : (postedAsFile(input, known, home) ?? input.origin);
  const former = known.find((list) => list.origin === origin);
  const fingerprint = createHash('sha256').update(text).digest('hex');
  // What a release has stored stays readable.
  for (const { line, mentions } of former?.fingerprint === fingerprint ? [] : result.items)
    for (const { record } of mentions) checkLength('title', record?.title, `${input.name}, line ${line}`);
  const list: ReadingList = {
    id: former?.id ?? '',
    title: former?.titleGiven === true ? former.title : result.title,
    url: input.url ?? null,
    origin,
    text,
    fingerprint,
    format,
    ...(former?.titleGiven === true ? { titleGiven: true } : {}),
  };
  return { ...result, warnings: [...readingNotes(input), ...(input.pdfs?.warnings ?? []), ...result.warnings], list };
}

/** An ingest reads its lists before sources are asked, and again when nobody else can write: their entries are the same. */
const results = new WeakMap<ListText, ReadListResult>();

function readOnce(input: ListText, format: ListFormat): ReadListResult {
  const result = results.get(input) ?? readListText(input.text, { name: input.name, format });
  results.set(input, result);
  return result;
}

/** A list of the library, as it was read. */
export function readAgain(list: ReadingList): ReadList {
  return { ...readListText(list.text, { name: list.title, format: storedFormat(list) }), list };
}

/** Sorted, so that it does not show in which order they came. */
function withFormerLines({ text, origin }: ListText, known: readonly KnownList[]): string {
  const former = known.find((list) => list.origin === origin)?.text ?? '';
  const lines = `${former}\n${text}`.split('\n').filter((line) => line.trim() !== '');
  return `${[...new Set(lines)].sort().join('\n')}\n`;
}

function noEntries({ name }: ListText, { warnings }: ReadListResult): StemmaError {
  // Warnings begin with the name, or with what is said here already.
  const [why] = warnings.map((text) => text.replace(/^No entries: /, '').replace(`${name}: `, ''));
  return new StemmaError('bad-input', `${name} has no entries: ${why ?? 'no list items were found in it.'}`, {
    hint: 'A reading list has one entry a bullet, record or line; name the format with --format if it was not recognized.',
  });
}

/** What the person should know about how the text was taken. */
function readingNotes({ name, encoding }: ListText): string[] {
  return encoding === undefined ? [] : [`${name} is not UTF-8 and was read as ${encoding}; check its accents.`];
}
