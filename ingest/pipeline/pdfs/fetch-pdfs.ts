/** Gets and reads the PDFs of papers. A file counts only if it prints the paper's title. */
import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isStemmaError, StemmaError } from '../../../graph/model/errors.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { type Evidence, pdfSource } from '../../evidence.ts';
import { type OnIngestEvent, stageProgress } from '../../progress.ts';
import { pdfFaults } from '../../read/pdf/pdf-paper.ts';
import { type DownloadOptions, PdfDownloads } from './pdf-downloads.ts';
import { evidenceOfPdfs } from './pdf-evidence.ts';
import { localPdf, type ReadPdf } from './pdf-files.ts';
import { isTransient, PdfReader, sha256Of } from './pdf-reader.ts';
import { hasTitle, identifiedAs } from './same-paper.ts';
import { isWebUrl, type WantedPdf } from './wanted-pdfs.ts';

export interface PdfFetching extends DownloadOptions {
  /** Downloads are kept in its folder `pdfs`. */
  readonly home: string;
  /** Only local files and earlier downloads are read. */
  readonly offline?: boolean;
}

export interface FetchedPdfs {
  readonly read: number;
  readonly failed: readonly PdfFailure[];
}

interface PdfFailure {
  readonly title: string;
  readonly why: string;
  /** Another run may succeed. */
  readonly isTemporary: boolean;
}

interface Tools extends PdfFetching {
  readonly downloads: PdfDownloads;
  readonly reader: PdfReader;
}

const papersAtOnce = 6;

export async function fetchPdfs(
  wanted: readonly WantedPdf[],
  options: PdfFetching & { readonly onEvent?: OnIngestEvent },
): Promise<{ readonly evidence: Evidence; readonly fetchedPdfs: FetchedPdfs }> {
  const { default: Queue } = await import('p-queue');
  const tools = { ...options, downloads: new PdfDownloads(options), reader: new PdfReader(options) };
  const progress = stageProgress('fetch-pdfs', options.onEvent);
  let done = 0;
  const results = await new Queue({ concurrency: papersAtOnce })
    .addAll(wanted.map((paper) => () => firstFitting(paper, tools).finally(() => progress(++done, wanted.length))))
    .finally(() => tools.reader.close());
  const read = new Map(results.filter((result) => 'paper' in result).map((pdf) => [pdf.key, pdf]));
  const failed = results.filter((result) => 'why' in result);
  return { evidence: evidenceOfPdfs([...read.values()]), fetchedPdfs: { read: read.size, failed } };
}

async function firstFitting(wanted: WantedPdf, tools: Tools): Promise<ReadPdf | PdfFailure> {
  const errors: StemmaError[] = [];
  for (const place of wanted.places) {
    try {
      return await readAt(place, wanted, tools);
    } catch (error) {
      tools.signal?.throwIfAborted();
      if (!isStemmaError(error)) throw error;
      errors.push(error);
    }
  }
  return {
    title: wanted.title,
    why:
      errors.map(({ message }) => message).join(' ') || 'No list links a PDF, and no source names an open-access copy.',
    isTemporary: errors.some(({ code }) => code === 'source-unavailable'),
  };
}

async function readAt(place: string, wanted: WantedPdf, { home, offline, downloads, reader }: Tools): Promise<ReadPdf> {
  const isRemote = isWebUrl(place);
  const path = isRemote ? `pdfs/${sha256Of(place)}.pdf` : place;
  if (isRemote && offline !== true) await downloads.save(place, resolve(home, path));
  const file = await localPdf(resolve(home, path));
  if (isRemote && file.stamp === null)
    throw new StemmaError('source-unavailable', `${place} was not fetched: this run is offline.`);
  const reading = await reader.read(file);
  if ('fault' in reading) {
    const isCutOff = isRemote && reading.fault === 'truncated';
    if (isCutOff) await rm(file.path, { force: true });
    const code = isCutOff || isTransient(reading.fault) ? 'source-unavailable' : 'bad-input';
    throw new StemmaError(code, `${place} ${pdfFaults[reading.fault]}`);
  }
  const { paper, sha256 } = reading;
  if (!hasTitle(paper, wanted.title))
    throw new StemmaError('bad-input', `${place} has another title: "${shorten(paper.title)}".`);
  const key = `${pdfSource}:${sha256.slice(0, 16)}`;
  return {
    key,
    name: place,
    file: { path, sha256 },
    paper: identifiedAs(paper, wanted),
    ...(isRemote && { url: place }),
  };
}
