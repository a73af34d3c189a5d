/** Worker threads that read PDFs. A file that hangs or crashes its thread costs that thread, and no other file. */
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { PdfOutcome } from '../../read/pdf/pdf-paper.ts';

export interface WorkerOptions {
  /** For one file. */
  readonly deadlineMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** How many files callers should read at once. Each thread takes about 120 MB. */
export const pdfConcurrency = Math.min(availableParallelism(), 3);

const defaultDeadlineMs = 60_000;
/** A thread whose WebAssembly memory has grown past this is replaced. */
const maxKeptBytes = 96 * 2 ** 20;
const resourceLimits = { maxOldGenerationSizeMb: 512 };

export class PdfWorkers {
  readonly #idle: Worker[] = [];
  readonly #options: WorkerOptions;

  constructor(options: WorkerOptions) {
    this.#options = options;
  }

  async read(bytes: Uint8Array): Promise<PdfOutcome> {
    const { deadlineMs = defaultDeadlineMs, signal } = this.#options;
    const worker = this.#idle.pop() ?? startWorker();
    const deadline = AbortSignal.timeout(deadlineMs);
    try {
      worker.ref();
      worker.postMessage(bytes);
      const [{ outcome, memoryBytes }] = await once(worker, 'message', {
        signal: signal === undefined ? deadline : AbortSignal.any([deadline, signal]),
      });
      worker.unref();
      if (memoryBytes > maxKeptBytes) await worker.terminate();
      else this.#idle.push(worker);
      return outcome;
    } catch {
      await worker.terminate();
      signal?.throwIfAborted();
      return { fault: deadline.aborted ? 'deadline' : 'crashed' };
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map((worker) => worker.terminate()));
  }
}

/** `imports` in package.json names the bundled file, so that it is found from the sources too. */
function startWorker(): Worker {
  return new Worker(createRequire(import.meta.url).resolve('#pdf-worker'), { execArgv: [], resourceLimits });
}
