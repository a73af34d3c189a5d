/** Downloads PDFs through the guarded fetcher, one at a time for each host. No cookies or credentials are sent. */
import { existsSync, statSync } from 'node:fs';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { isStemmaError, StemmaError } from '../../../graph/model/errors.ts';
import { isPdf, maxPdfBytes } from '../../read/pdf/pdf-paper.ts';
import { type Clock, systemClock } from '../../sources/http/clock.ts';
import { Lane } from '../../sources/http/lane.ts';
import { type FetchOptions, fetchList, RefusedFetch } from '../fetch/fetch-list.ts';

export interface DownloadOptions extends FetchOptions {
  readonly clock?: Clock;
}

/** arXiv asks for three seconds between requests; every host gets the same. */
const policy = { concurrency: 1, kinds: { request: { perSecond: 1 / 3 } } };
const maxFailuresInRow = 3;
/** A copy that was refused is not requested again for a month. */
const refusalMs = 30 * 24 * 3600 * 1000;
const limits = { accept: 'application/pdf', largest: maxPdfBytes, timeoutMs: 120_000 };

export class PdfDownloads {
  readonly #hosts = new Map<string, { readonly lane: Lane; failures: number; hasRefused?: boolean }>();
  readonly #options: DownloadOptions;

  constructor(options: DownloadOptions) {
    this.#options = options;
  }

  /**
   * Does nothing if an earlier run has saved the file.
   * @throws StemmaError what `fetchList` throws; `forbidden` when the host refuses; `bad-input` for what is not a PDF
   */
  async save(link: string, path: string): Promise<void> {
    if (existsSync(path)) return;
    const { clock = systemClock, plainHttp, signal } = this.#options;
    // Old lists link over http to hosts that have long offered https.
    const url = plainHttp === true ? link : link.replace(/^http:/i, 'https:');
    const refusal = `${path}.refused`;
    if ((statSync(refusal, { throwIfNoEntry: false })?.mtimeMs ?? 0) > Date.now() - refusalMs) {
      throw new StemmaError('forbidden', `${url} was refused before, and is not requested again for a month.`);
    }
    const name = new URL(url).host;
    const host = this.#hosts.get(name) ?? { lane: new Lane(policy, clock), failures: 0 };
    this.#hosts.set(name, host);
    const checkHost = () => {
      if (host.failures < maxFailuresInRow) return;
      throw new StemmaError(
        host.hasRefused === true ? 'forbidden' : 'source-unavailable',
        `${name} was not asked: it refused or failed ${maxFailuresInRow} times in a row.`,
      );
    };
    const download = async () => {
      checkHost();
      const { bytes } = await fetchList(url, { ...limits, ...this.#options }).catch(async (error: unknown) => {
        if (isStemmaError(error) && error.code === 'source-unavailable') host.failures++;
        host.hasRefused = error instanceof RefusedFetch;
        if (!(error instanceof RefusedFetch)) throw error;
        await writeWhole(refusal, `${url}\n`);
        throw new StemmaError('forbidden', `${error.message} It may need a browser or a login.`);
      });
      host.failures = 0;
      if (!isPdf(bytes)) throw new StemmaError('bad-input', `${url} is not a PDF. It may need a browser or a login.`);
      await writeWhole(path, bytes);
    };
    checkHost();
    await host.lane.depart('request', download, signal);
  }
}
