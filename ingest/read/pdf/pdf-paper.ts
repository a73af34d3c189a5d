/** What the reader takes from a PDF, and the reasons for which it refuses one. */
import type { Influence } from '../../../graph/model/citation.ts';
import type { Identifiers } from '../../../graph/model/identifiers.ts';

export interface PdfReference {
  readonly raw: string;
  readonly title: string | null;
  readonly authors: readonly string[];
  readonly year: number | null;
  readonly venue: string | null;
  readonly volume?: string;
  readonly pages?: string;
  readonly identifiers: Identifiers;
  /** The page on which the entry is printed, from 1. */
  readonly page: number;
  /** Absent when the paper's citation style was not recognized. */
  readonly influence?: Influence;
}

export interface PdfPaper {
  readonly title: string;
  /** Other prominent text of the first pages. A cover sheet or a banner can be set larger than the title. */
  readonly otherTitles: readonly string[];
  readonly authors: readonly string[];
  readonly year: number | null;
  readonly identifiers: Identifiers;
  readonly abstract: string | null;
  readonly isThesis: boolean;
  readonly pages: number;
  readonly words: number;
  readonly references: readonly PdfReference[];
}

export const maxPdfBytes = 100 * 2 ** 20;
export const maxPdfPages = 1000;

/** Each sentence follows the name of the file. */
export const pdfFaults = {
  empty: 'is empty.',
  html: 'is a web page, not a PDF. Download the paper again.',
  'not-pdf': 'is not a PDF.',
  truncated: 'is truncated. Download it again.',
  damaged: 'is damaged and cannot be opened.',
  password: 'needs a password. Save a copy without one.',
  scan: 'has no text, only images. Run OCR on it first, for example with ocrmypdf.',
  garbled: 'has fonts that do not map to letters. Run OCR on it first, for example with ocrmypdf --force-ocr.',
  slides: 'looks like slides, not a paper.',
  untitled: 'shows no title on its first pages.',
  'too-large': `is larger than ${maxPdfBytes / 2 ** 20} MB.`,
  'too-long': `has more than ${maxPdfPages} pages.`,
  unreadable: 'cannot be read. Check that it exists and that you may open it.',
  deadline: 'took too long to read. The next run tries again.',
  crashed: 'stopped the PDF reader. The next run tries again.',
} as const;

export type PdfFault = keyof typeof pdfFaults;

export type PdfOutcome = { readonly paper: PdfPaper } | { readonly fault: PdfFault };

/** Whether the bytes begin as a PDF does. Viewers accept up to a kilobyte of other data before the header. */
export function isPdf(bytes: Uint8Array): boolean {
  return /%PDF-\d\.\d\s*[\r\n%]/.test(String.fromCharCode(...bytes.subarray(0, 1024)));
}
