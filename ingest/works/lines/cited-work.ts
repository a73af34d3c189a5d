/**
 * Whether a printed citation means a known work, told from the work's side: however the citation is to be read, the work's
 * title, or its volume and page, stand in it. Rules beside those of `title-only.ts` and `untitled-citation.ts`:
 *
 *   s   the whole title stands in the citation; an author and the year agree
 *   s1  one side has a subtitle that the other lacks; nearly all authors and the year agree
 */
import type { PrintDetails } from '../../../graph/model/paper.ts';
import { normalizeTitle } from '../../titles.ts';
import { type Comparable, compareDescriptions, toComparable } from '../compare/compare.ts';
import { saysItIsAboutAnother } from '../compare/opposites.ts';
import { isRecurring } from '../compare/recurring-titles.ts';
import { differInSpelling } from '../compare/title-similarity.ts';
import { areSameVenue, toVenue } from '../compare/venues.ts';
import {
  findTitle,
  isNamed,
  isSurname,
  namesOthers,
  type PrintedCitation,
  type Stretch,
  toPrintedCitation,
} from './printed-citation.ts';
import type { TitleVerdict } from './title-only.ts';
import { matchUntitled, type UntitledMatch } from './untitled-citation.ts';

export type CitationRule = 's' | 's1' | UntitledMatch['rule'];

export interface CitationVerdict extends Omit<TitleVerdict, 'rule'> {
  readonly rule: CitationRule;
}

export interface CitedWork {
  readonly comparable: Comparable;
  readonly print?: PrintDetails | undefined;
}

/** The verdict when the citation may mean the work, else null. */
export function compareCitation(citation: PrintedCitation, work: CitedWork): CitationVerdict | null {
  const titled = compareTitled(citation, work.comparable);
  if (titled !== null) return titled;
  const untitled = matchUntitled(citation, work.comparable, work.print);
  return untitled === null ? null : { ...untitled, similarity: 1, rank: untitled.rule === 'p' ? 1 : 0.9 };
}

/** Whether the title stands in the citation only because that is about it: "Corrections to …", "Reply to …". */
export function isAboutTitle(citation: PrintedCitation, { compact, normalized }: Comparable): boolean {
  const stretch = findTitle(citation, compact);
  if (stretch === null || saysItIsAboutAnother(normalized)) return false;
  return commentsOn(citation.text, stretch);
}

/** Years between a conference paper, its report and its journal version. */
const longestVersionSpan = 12;

function compareTitled(citation: PrintedCitation, work: Comparable): CitationVerdict | null {
  const whole = work.normalized === '' ? null : findTitle(citation, work.compact);
  const main = whole === null && work.main !== work.normalized ? work.main : null;
  const stretch = main === null ? whole : findTitle(citation, main.replaceAll(' ', ''));
  if (stretch === null) return null;
  const edges = edgesOf(citation.text, stretch, work);
  if (edges === null) return null;
  const support = supportFor(citation, stretch, work);
  if (support === null) return null;
  const { share, yearGap } = support;
  const isPart = main !== null || edges === 'part';
  // Each side has a subtitle of its own.
  if (main !== null && edges === 'part') return null;
  const words = (main ?? work.normalized).split(' ').length;
  if (isPart && !(share >= 0.75 && yearGap !== null && yearGap <= (words >= 3 ? 1 : 0))) return null;
  // A short title needs the year too, or all authors where no year is printed.
  const isCertain = yearGap === null ? words === 2 && share === 1 && citation.years.length === 0 : yearGap <= 1;
  if (words < 3 && !isCertain) return null;
  if (isRecurring(work.normalized) && yearGap !== 0) return null;
  if (stretch.errors > 0 && !isMisprint(citation.text.slice(stretch.start, stretch.end), main, work)) return null;
  const similarity = 1 - stretch.errors / work.compact.length;
  const rank = similarity - (isPart ? 0.05 : 0) - 0.02 * Math.min(yearGap ?? 1, 5) + 0.08 * share + support.ofVenue;
  return { rule: isPart ? 's1' : 's', similarity, rank, isPart: false };
}

/** Other letters may be a misprint, or another number or word: "Part I" and "Part II". */
function isMisprint(printed: string, main: string | null, work: Comparable): boolean {
  const known = main === null ? work : toComparable({ title: main, authors: [], year: null });
  const found = toComparable({ title: printed, authors: [], year: null });
  return !compareDescriptions(found, known).isConflict && differInSpelling(found, known);
}

/** Whether the title ends where its words end: `part` when a subtitle or a name stands beside it; null when it goes on. */
function edgesOf(text: string, { start, end }: Stretch, work: Comparable): 'whole' | 'part' | null {
  const before = text.slice(0, start).replace(/[\s"“„«‘'`([]+$/u, '');
  const after = text.slice(end).replace(/^["”»’'`]+/u, '');
  const lastWord = /[\p{L}\p{M}'’-]+(?=[\s.,:;–—-]*$)/u.exec(before)?.[0] ?? '';
  const isBehindName =
    isInitial(lastWord) || isSurname(lastWord, work.authors.surnames) || /\d[a-z]?[\s).\]:,;]*$/.test(before);
  const isBegun = before === '' || isBehindName || /[.,;?!)\]]$/.test(before);
  if (!isBegun && !/[:–—-]$/.test(before)) return null;
  if (commentsOn(text, { start, end })) return null;
  if (/^\s*(?:[:–—]|-\s)/.test(after)) return isNameBehind(after, work) ? 'whole' : 'part';
  const isEnded = /^\s*(?:$|[.;?!()[\]“"”↩]|\d|,(?!\s*(?:and|or)\s)(?!\s*\p{Ll}{4}))/u.test(after);
  const isBeforeVenue =
    /^\s*(?:[Ii]n:|In\s|in\s+(?:the\s)?[Pp]roc|by\s+\p{Lu}|Proc|Tech|Ph\.?D|Journal|J\.|ACM|IEEE|arXiv)/u.test(after);
  if (!isEnded && !isBeforeVenue && !beginsWithVenue(after, work)) return null;
  return isBegun || isBehindName ? 'whole' : 'part';
}

/** Words right before or behind the title say that the citation comments on, answers or corrects it. */
function commentsOn(text: string, { start, end }: Pick<Stretch, 'start' | 'end'>): boolean {
  const before = /[^.,;?!"“”‘()]*$/u.exec(text.slice(0, start).replace(/[\s"“„«‘'`([]+$/u, ''))![0];
  const behind = /^["”»’'`]*\s*(?:[:–—([,]|-\s)([^.,;"”)\]]*)/u.exec(text.slice(end))?.[1] ?? '';
  return [before, behind].some((words) => saysItIsAboutAnother(normalizeTitle(words)));
}

/** "Distributed Algorithms - Nancy Lynch" */
function isNameBehind(after: string, { authors }: Comparable): boolean {
  return (after.match(/\p{L}+/gu) ?? []).slice(0, 3).some((word) => isSurname(word, authors.surnames));
}

function isInitial(word: string): boolean {
  return /^\p{Lu}{1,3}$/u.test(word) || /^(?:al|others|eds?|Jr|Sr|III?)$/.test(word);
}

function beginsWithVenue(text: string, { venue }: Comparable): boolean {
  const first = /^\s*(\p{L}+)/u.exec(text)?.[1]?.toLowerCase();
  return first !== undefined && venue !== null && (venue.words[0] === first || venue.acronyms.includes(first));
}

interface Support {
  /** Of the work's authors, those who are named. */
  readonly share: number;
  readonly yearGap: number | null;
  readonly ofVenue: number;
}

/** What else than the title speaks for the work; null when something speaks against it, or nothing for it. */
function supportFor(citation: PrintedCitation, { start, end }: Stretch, work: Comparable): Support | null {
  const { text } = citation;
  const { surnames } = work.authors;
  if (surnames.length === 0) return null;
  const rest = toPrintedCitation(`${text.slice(0, start)} | ${text.slice(end)}`);
  const named = surnames.filter((surname) => isNamed(rest, surname));
  const isTeam = named.includes(surnames[0]!) || named.length >= surnames.length / 2;
  if (named.length === 0 || (!isTeam && !namesOthers(citation))) return null;
  const gaps = rest.years.map((year) => Math.abs(year - (work.year ?? year)));
  const yearGap = work.year === null || rest.years.length === 0 ? null : Math.min(...gaps);
  if (yearGap !== null && yearGap > longestVersionSpan) return null;
  const venue = toVenue(
    text
      .slice(end)
      .replace(/^[^\p{L}]+(?:[Ii]n:?\s)?/u, '')
      .replace(/[,(]?\s*(?:vol|\d).*$/u, ''),
  );
  return {
    share: namesOthers(citation) ? 1 : named.length / surnames.length,
    yearGap,
    ofVenue: areSameVenue(venue, work.venue) ? 0.03 : 0,
  };
}
