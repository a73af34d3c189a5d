/** What became of the PDFs that a run tried to fetch, or the offer to fetch them. */
import { shorten } from '../../graph/index.ts';
import type { IngestReport } from '../../ingest/index.ts';

export function describePdfs({ fetchedPdfs, pdfsOffered }: IngestReport): string[] {
  if (pdfsOffered !== undefined) {
    return [`Papers without references whose PDF is linked: ${pdfsOffered}. To read them, ingest again with --pdfs.`];
  }
  if (fetchedPdfs === undefined) return [];
  const { read, failed } = fetchedPdfs;
  if (read + failed.length === 0) return ['No PDF is left to fetch.'];
  return [
    `PDFs read: ${read} of ${read + failed.length}.`,
    ...failed.map(({ title, why }) => `  ${shorten(title, 60)}: ${why}`),
  ];
}
