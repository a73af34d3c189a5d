/** Reads PDFs in worker threads and caches the results, so that a second run opens only new and changed files. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { maxPdfBytes, type PdfFault, type PdfPaper } from '../../read/pdf/pdf-paper.ts';
import type { LocalPdf, PdfFile } from './pdf-files.ts';
import { PdfWorkers, pdfConcurrency, type WorkerOptions } from './pdf-workers.ts';

export type PdfReading = { readonly paper: PdfPaper; readonly sha256: string } | { readonly fault: PdfFault };

export interface ReaderOptions extends WorkerOptions {
  /** Without it nothing is cached. */
  readonly home?: string | undefined;
}

/** Increase it when the reader or the citation grammar improves: cached results are then read again. */
export const readerVersion = 4;

/** Faults that say nothing about the file's content. */
export function isTransient(fault: PdfFault): boolean {
  return fault === 'deadline' || fault === 'crashed';
}

export function sha256Of(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

export class PdfReader {
  readonly #workers: PdfWorkers;
  readonly #options: ReaderOptions;
  readonly #queue = import('p-queue').then(({ default: Queue }) => new Queue({ concurrency: pdfConcurrency }));

  constructor(options: ReaderOptions) {
    this.#workers = new PdfWorkers(options);
    this.#options = options;
  }

  /** Call it for any number of files at once: only those being read are in memory. */
  async read(file: PdfFile): Promise<PdfReading> {
    return (await this.#queue).add(() => {
      this.#options.signal?.throwIfAborted();
      return 'bytes' in file ? this.#readBytes(file.bytes) : this.#readLocal(file);
    });
  }

  async close(): Promise<void> {
    await (await this.#queue).onIdle();
    await this.#workers.close();
  }

  async #readLocal({ path, size, stamp }: LocalPdf): Promise<PdfReading> {
    if (stamp === null) return { fault: 'unreadable' };
    if (size > maxPdfBytes) return { fault: 'too-large' };
    const { home } = this.#options;
    const cache = home === undefined ? null : join(home, 'cache', 'pdfs', `${sha256Of(path)}.json`);
    const cached =
      cache === null
        ? null
        : await readFile(cache, 'utf8')
            .then(JSON.parse)
            .catch(() => null);
    if (cached?.stamp === stamp && cached.readerVersion === readerVersion) return cached.reading;
    const bytes = await readFile(path).catch(() => null);
    if (bytes === null) return { fault: 'unreadable' };
    const reading = await this.#readBytes(bytes);
    if (cache !== null && !('fault' in reading && isTransient(reading.fault))) {
      await writeWhole(cache, JSON.stringify({ stamp, readerVersion, reading }), { flush: false });
    }
    return reading;
  }

  async #readBytes(bytes: Uint8Array): Promise<PdfReading> {
    const outcome = await this.#workers.read(bytes);
    return 'fault' in outcome ? outcome : { ...outcome, sha256: sha256Of(bytes) };
  }
}
