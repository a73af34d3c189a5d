/** Reads the PDFs that come with lists: the files of a folder or an upload, and the attachments of a bibliography. */
import { join } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { OnIngestEvent } from '../../progress.ts';
import { shortened } from '../../read/entry/bibliographic-item.ts';
import { pdfLine } from '../../read/pdf/pdf-list.ts';
import { pdfFaults } from '../../read/pdf/pdf-paper.ts';
import { type ListText, readGivenLists } from '../list-input.ts';
import { pdfKeyPrefix } from './pdf-evidence.ts';
import type { PdfFile, ReadPdf } from './pdf-files.ts';
import { isTransient, PdfReader, type PdfReading, type ReaderOptions, readerVersion, sha256Of } from './pdf-reader.ts';
import { hasTitle, identifiedAs, printedTitles, titleKey } from './same-paper.ts';

export interface ListPdfOptions extends ReaderOptions {
  readonly onEvent?: OnIngestEvent | undefined;
}

interface Sorted {
  readonly read: ReadPdf[];
  readonly warnings: string[];
}

/** Texts that change when a list's PDFs have to be read again. */
export function pdfStamps({ files = [] }: ListText): string[] {
  return files.map((file) => `${readerVersion} ${file.name} ${'bytes' in file ? sha256Of(file.bytes) : file.stamp}`);
}

/**
 * The list with its `files` read. Each file that is left out gets a warning with the cause.
 * @throws StemmaError `bad-input` when the list consists of PDFs and none can be read
 */
export async function withPdfsRead(list: ListText, options: ListPdfOptions = {}): Promise<ListText> {
  const { files = [] } = list;
  if (files.length === 0 || list.pdfs !== undefined) return list;
  const readings = await readAll(files, options);
  const readable = await sortReadings(list, readings, options.home);
  const { read, warnings } = list.format === 'pdfs' ? withOwnDois(readable) : attachedToEntries(list, readable);
  for (const { name, paper } of read)
    if (paper.references.length === 0) warnings.push(`${name}: no reference list was found.`);
  const toRetry = readings.filter((reading) => 'fault' in reading && isTransient(reading.fault)).length;
  const unread = files.flatMap((file, at) => {
    const reading = readings[at]!;
    const isAway = 'fault' in reading && (reading.fault === 'unreadable' || isTransient(reading.fault));
    return isAway && 'path' in file ? file.path : [];
  });
  const pdfs = { read, warnings, toRetry, unread };
  if (list.format !== 'pdfs') return { ...list, pdfs };
  if (read.length === 0) throw new StemmaError('bad-input', shortened(warnings).join('\n'));
  const sectionOf = (name: string) => (list.adds === true ? [] : name.split('/').slice(0, -1));
  return {
    ...list,
    pdfs,
    text: read.map(({ paper, key, name }) => `${pdfLine(paper, key, sectionOf(name))}\n`).join(''),
  };
}

/** The request with the PDFs of all its lists read. */
export async function withAllPdfsRead<Request extends { readonly lists: readonly ListText[]; readonly home?: string }>(
  request: Request,
  options: ListPdfOptions,
): Promise<Request> {
  const lists: ListText[] = [];
  for (const list of request.lists) lists.push(await withPdfsRead(list, { ...options, home: request.home }));
  return { ...request, lists };
}

async function readAll(files: readonly PdfFile[], options: ListPdfOptions): Promise<PdfReading[]> {
  const reader = new PdfReader(options);
  let done = 0;
  const report = () => options.onEvent?.({ type: 'stage', stage: 'pdfs', done: done++, total: files.length });
  report();
  return Promise.all(files.map((file) => reader.read(file).finally(report))).finally(() => reader.close());
}

/** Separates papers from faults and copies. Files that were sent are kept in the home, so that quotations can open them. */
async function sortReadings(
  list: ListText,
  readings: readonly PdfReading[],
  home: string | undefined,
): Promise<Sorted> {
  const warnings: string[] = [];
  const distinct = new Map<string, ReadPdf>();
  const absent: string[] = [];
  for (const [at, reading] of readings.entries()) {
    const given = list.files![at]!;
    const { name } = given;
    if ('fault' in reading) {
      if (reading.fault === 'unreadable' && list.format !== 'pdfs') absent.push(name);
      else warnings.push(`${name} ${pdfFaults[reading.fault]}`);
      continue;
    }
    const { paper, sha256 } = reading;
    // Annotations and download stamps change the bytes of a copy.
    const content = sha256Of(
      JSON.stringify([paper.title, paper.authors, paper.pages, paper.references.map(({ raw }) => raw)]),
    );
    if (distinct.has(content)) {
      warnings.push(`${name} is a duplicate of ${distinct.get(content)!.name}.`);
      continue;
    }
    const path = 'bytes' in given ? `pdfs/${sha256}.pdf` : given.path;
    if ('bytes' in given && home !== undefined) await writeWhole(join(home, path), given.bytes);
    const key = pdfKeyPrefix(list) + content.slice(0, 16);
    distinct.set(content, { key, name, paper, file: { path, sha256 } });
  }
  // An export from another machine names thousands.
  if (absent.length > 0)
    warnings.push(`Attached PDFs not found on this machine: ${absent.length}, such as ${absent[0]}.`);
  return { read: [...distinct.values()], warnings };
}

/** A DOI that papers of different titles print is that of their book or of a neighbour on the page. */
function withOwnDois({ read, warnings }: Sorted): Sorted {
  const own = read.map((pdf) => {
    const { doi, ...identifiers } = pdf.paper.identifiers;
    const isShared =
      doi !== undefined && read.some(({ paper }) => paper.identifiers.doi === doi && !hasTitle(paper, pdf.paper.title));
    return isShared ? { ...pdf, paper: { ...pdf.paper, identifiers } } : pdf;
  });
  return { read: own, warnings };
}

/** An attachment counts for the entry whose title it prints. Supplements and notes print none. */
function attachedToEntries(list: ListText, { read, warnings }: Sorted): Sorted {
  if (read.length === 0) return { read, warnings };
  const entries = readGivenLists([list], []).given[0]!.items.flatMap(({ mentions }) => mentions);
  const byTitle = new Map(entries.map((entry) => [titleKey(entry.title), entry]));
  const attached = read.flatMap((pdf) => {
    const [equal] = printedTitles(pdf.paper).flatMap((title) => byTitle.get(titleKey(title)) ?? []);
    const entry = equal ?? entries.find(({ title }) => hasTitle(pdf.paper, title));
    if (entry !== undefined) return { ...pdf, paper: identifiedAs(pdf.paper, entry) };
    warnings.push(`${pdf.name} was left out: no entry has its title, "${pdf.paper.title}".`);
    return [];
  });
  return { read: attached, warnings };
}
