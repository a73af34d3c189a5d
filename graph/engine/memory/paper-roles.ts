/** Tells from a paper's metadata what a reader would use it for. */
import { paperRoles } from '../../lineage/facts/paper-facts.ts';
import { isToolVenue, namesTool } from '../../lineage/facts/tool-words.ts';
import type { PaperType, StoredPaper } from '../../model/paper.ts';

const notRead: ReadonlySet<PaperType> = new Set(['webpage', 'software', 'dataset']);
const explaining = /\b(?:simple|revisited|tutorial|introduction|explained|primer)\b/i;
const surveying = /\b(?:survey|overview|SoK|state of the art|(?:a|systematic|literature) review|meta-analysis)\b/i;
/** In ecology and the social sciences, a survey collects data. */
const fieldSurvey = /(?<!^|\b(?:an?|literature|comprehensive|systematic|brief|art) )\bsurvey\b/i;
const reviewVenue = /\bsurveys\b|^(?:annu(?:al)?|nat(?:ure)?)\.? rev/i;
const reviewAbstract = /\b(?:we|I) (?:review|survey) |\bthis (?:review|(?:paper|article) (?:reviews|surveys))\b/i;
const softwareTeam = /\b(?:core|development) team\b/i;

/** Whether it has a record and is read as a paper. */
export function isRead({ status, type }: StoredPaper): boolean {
  return status === 'full' && !notRead.has(type);
}

export function explains({ title }: StoredPaper): boolean {
  return explaining.test(title);
}

export function isSurvey({ title, venue, abstract }: StoredPaper): boolean {
  if (surveying.test(title) && !fieldSurvey.test(title)) return true;
  return reviewVenue.test(venue ?? '') || reviewAbstract.test(abstract ?? '');
}

/** Returns a bit set of `paperRoles`. */
export function rolesOf(paper: StoredPaper): number {
  const { status, type, year, authors, title, venue } = paper;
  // Cited web pages and products lack a year or authors.
  const isCitedWork = status === 'stub' && !notRead.has(type) && year !== null && authors.length > 0;
  // The demo's notes say that a paper is there to be read.
  const isTool =
    paper.notes?.level === undefined &&
    (namesTool(title) || isToolVenue(venue ?? '') || softwareTeam.test(authors[0]?.name ?? ''));
  return (
    (isCitedWork ? paperRoles.citedWork : 0) | (type === 'book' ? paperRoles.book : 0) | (isTool ? paperRoles.tool : 0)
  );
}
