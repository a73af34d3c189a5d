/** Links into the PDFs that were ingested, and the button that fetches a paper's PDF. */
import type { Citation } from '../../../graph/model/citation.ts';
import type { PaperDetails } from '../../api/client.ts';
import { besidePage, paperPath } from '../../api/request.ts';
import { jobOf } from '../../state/page-jobs.ts';
import { JobButton } from '../growing/job-button.tsx';

export type Quoted = Pick<Citation, 'citing' | 'cited' | 'quote'>;

const pdfPath = (id: string) => paperPath(id, '/pdf');

/** Undefined when no PDF of the paper was ingested. */
export function ownPdfUrl({ id, versions = [] }: PaperDetails): string | undefined {
  return versions.some(({ source }) => source === 'pdf') ? besidePage(pdfPath(id)) : undefined;
}

/** Opens the citing paper's PDF at the quoted sentence's page. */
export function QuoteLink({ citing, cited, quote, isTabStop = true }: Quoted & { readonly isTabStop?: boolean }) {
  if (quote?.source !== 'pdf' || quote.page === undefined) return null;
  const href = `${besidePage(pdfPath(citing))}?cited=${encodeURIComponent(cited)}#page=${quote.page}`;
  return (
    <a class="quote-link" href={href} title={quote.text} target="_blank" rel="noreferrer" tabIndex={isTabStop ? 0 : -1}>
      Open the PDF at page {quote.page}
    </a>
  );
}

interface PdfReport {
  readonly fetchedPdfs: { readonly failed: readonly { readonly why: string }[] };
}

export function ExtractFromPdf({ details }: { readonly details: PaperDetails }) {
  const { id, versions, url, read = [], identifiers, listedIn } = details;
  const request = { path: pdfPath(id) };
  const mayBeLinked = url !== null || read.length > 0 || identifiers.arxiv !== undefined || listedIn.length > 0;
  // A server without the library sends no versions, and cannot ingest.
  const isOffered = mayBeLinked && versions !== undefined && ownPdfUrl(details) === undefined;
  if (!isOffered && jobOf(request).job === null) return null;
  const result = ({ fetchedPdfs }: PdfReport) =>
    fetchedPdfs.failed[0]?.why ?? 'References and quotations were extracted.';
  return <JobButton label="Extract references from its PDF" request={request} isOffered={isOffered} result={result} />;
}
