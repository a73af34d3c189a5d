/** Decides whether a PDF is the paper that an entry names. */
import { distance } from 'fastest-levenshtein';
import type { PdfPaper } from '../../read/pdf/pdf-paper.ts';
import { normalizeMainTitle, normalizeTitle } from '../../titles.ts';

export type Identity = Pick<PdfPaper, 'title' | 'authors' | 'year' | 'identifiers'>;

/** Letters that OCR or a list's author may have got wrong. */
const maxErrorShare = 0.08;
/** A shorter main title, such as the name of a system, can head several papers. */
const minMainTitleLetters = 20;

export function titleKey(title: string): string {
  return normalizeTitle(title).replaceAll(' ', '');
}

/** Whether the title, with or without its subtitle, is prominent on the first pages. */
export function hasTitle(paper: PdfPaper, title: string): boolean {
  const mainKey = (text: string) => normalizeMainTitle(text).replaceAll(' ', '');
  const [wanted, main] = [titleKey(title), mainKey(title)];
  const digits = (key: string) => key.replace(/\D/g, '');
  return printedTitles(paper).some((text) => {
    const printed = titleKey(text);
    if (digits(printed) === digits(wanted) && distance(printed, wanted) < maxErrorShare * wanted.length) return true;
    return main.length >= minMainTitleLetters && (printed === main || mainKey(text) === wanted);
  });
}

/** A subtitle in smaller type is a block of its own. */
export function printedTitles({ title, otherTitles }: PdfPaper): string[] {
  return [title, ...otherTitles, ...otherTitles.map((other) => `${title}: ${other}`)];
}

/** The paper under the name that an entry or a source gives it, so that both records merge into one work. */
export function identifiedAs(paper: PdfPaper, { title, authors, year, identifiers }: Identity): PdfPaper {
  return {
    ...paper,
    title,
    authors: authors.length > 0 ? authors : paper.authors,
    year: year ?? paper.year,
    identifiers: Object.keys(identifiers).length > 0 ? identifiers : paper.identifiers,
  };
}
