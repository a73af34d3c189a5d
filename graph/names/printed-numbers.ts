/** The one parser for volume, issue and pages, as they are printed behind the title of a reference. */
import { monthWord } from '../model/months.ts';

export interface PrintedNumbers {
  readonly volume?: string;
  readonly issue?: string;
  /** One page, or first and last with a hyphen between them. */
  readonly pages?: string;
}

interface Figure {
  readonly value: string;
  readonly start: number;
  readonly end: number;
  readonly isBracketed: boolean;
}

const year = String.raw`(?:1[6-9]\d\d|20[0-4]\d)`;
const days = String.raw`\d\d? ?[-–] ?\d\d?`;
/** A month with its days. */
export const printedDates = new RegExp(
  String.raw`\b(?:(?:${days}|(?<=[(.] ?)\d\d?) (?=${monthWord},? ${year}))?${monthWord}(?: ${days}\b| \d\d?\b)?`,
  'gi',
);
/** Where links, identifiers and remarks begin. */
export const printedRemark =
  /\b(?:https?\b|ftp:|www\.|doi\b|url\b|isbn|issn|also\b|reprinted|available\b|accessed|retrieved)|\[online/i;

const number = String.raw`(?:\d{1,3}:(?=\d{1,3} ?[-–] ?\d{1,3}:)|[A-Za-z]{1,2})?\d{1,8}[A-Za-z]?`;
const range = String.raw`${number}(?: ?[-–—−‐]{1,2} ?(?:\d{1,3}:(?=\d))?${number})?`;
const labels = {
  volume:
    /\b(?:vol(?:ume|\.)?|Bd\.|Band|Jg\.|Jahrgang|tome) ?((?:[A-Z]+-)?\d{1,4}[A-Z]?|[IVXLC]+)\b|\b(\d{1,3})\. ?J(?:ahr)?g\b/i,
  issue: /(?:\b(?:nos?|nr|number|issue|iss|Heft)\b\.?|\bH\.|\bn[°º]) ?(\d{1,4}(?:[-–/]\d{1,4})?)\b/i,
  pages: new RegExp(String.raw`\b(?:(?:[Pp]p?|[Pp]ages?|PP)\.? ?|S\. ?)(${range})(?!\w)`),
};
const figure = new RegExp(
  String.raw`(?<![\w'’‘/#-]|\d\.|['’‘] )(?:(?:[A-Z]{1,4}-|[IVXLC]{1,7}(?= ?\(\d{1,2}\)))?${range}(?:/\d{1,2})?|[IVXLC]{1,7}(?= ?\(\d{1,2}\)))(?![\w/]|-\p{L}|\.\d|\.? ?(?:Aufl|ed\b))`,
  'gu',
);
const years = new RegExp(String.raw`(?<![\w/.–-])${year}[a-c]?(?![\w/]| ?[-–] ?\d)`, 'g');
const otherNumbers =
  /\barxiv\W{0,3}[\w/-]*[\d. ]*\d\S*|\babs\/\S+|\b(?:chapters?|chap\.|ch\.|sections?|part) [\d.]+(?: and \d+)?/gi;
/** Takes the place of what was read already, and links the figures on its two sides. */
const taken = '\u0000';

export function readNumbers(printed: string): PrintedNumbers {
  // Text from PDFs has spaces inside brackets and before commas.
  const whole = printed
    .slice(0, 600)
    .split(printedRemark, 1)[0]!
    .replace(/(?<=\() | (?=[),])/g, '');
  let text = whole.replace(otherNumbers, '').replace(printedDates, '');
  const take = (label: RegExp) => {
    const found = label.exec(text);
    text = text.replace(label, taken);
    return found?.[1] ?? found?.[2];
  };
  const labelled = { pages: take(labels.pages), volume: take(labels.volume), issue: take(labels.issue) };
  text = withoutYear(text);
  const figures = placeIn(text);
  const isRange = ({ value, isBracketed }: Figure) => !isBracketed && /\d[A-Za-z]? ?[-–—−‐]/.test(value);
  const plain = figures.filter(({ isBracketed }) => !isBracketed);
  const last = plain.at(-1);
  // In ACM's "21, 7 (July 2019)" the second number is the issue; in "108, 1175 (1957)" it is the page.
  const isIssue = plain.length === 2 && new RegExp(String.raw`, ${last!.value} \(${monthWord}`).test(whole);
  const hasVolume = plain.length > 1 || labelled.volume !== undefined || labelled.issue !== undefined;
  const isAfterYear = last !== undefined && new RegExp(String.raw`\b${year}[,:] ${last.value}\W*$`).test(whole);
  const isBeforeIssue = labelled.issue !== undefined && plain.length === 1 && text.lastIndexOf(taken) > last!.start;
  const isLastPage =
    !isBeforeIssue && ((hasVolume && !isIssue) || isAfterYear || /^\d{4}|^[a-z]/.test(last?.value ?? ''));
  const page =
    labelled.pages === undefined ? (figures.findLast(isRange) ?? (isLastPage ? last : undefined)) : undefined;
  const before = figures.slice(0, page === undefined ? undefined : figures.indexOf(page));
  const volume = labelled.volume === undefined ? before.find((each) => !each.isBracketed && !isRange(each)) : undefined;
  const issue = volume === undefined ? labelled.volume && before[0] : before[before.indexOf(volume) + 1];
  const found = {
    volume: labelled.volume ?? volume?.value,
    issue: labelled.issue ?? (issue ? issue.value : undefined),
    pages: (labelled.pages ?? page?.value)?.replace(/ ?[-–—−‐]+ ?/, '-'),
  };
  return Object.fromEntries(Object.entries(found).filter(([, value]) => value !== undefined));
}

/** A number that looks like a year can be a page, so only one year goes: that in brackets, else the first or the last. */
function withoutYear(text: string): string {
  const all = [...text.matchAll(years)];
  const bracketed = all.findLast(({ 0: found, index }) => text[index + found.length] === ')');
  const opening = all.find(({ 0: found, index }) => /^ ?[,;] ?\d/.test(text.slice(index + found.length)));
  const chosen = (bracketed ?? opening ?? all.at(-1))?.[0];
  return text.replace(years, (found, at: number) =>
    found === chosen || !/\d\)?[,:] ?$/.test(text.slice(0, at)) ? ' ' : found,
  );
}

/** The figures that give the work's place: the longest row of them without words in between. */
function placeIn(text: string): Figure[] {
  const rows: Figure[][] = [];
  for (const { 0: value, index: start } of text.matchAll(figure)) {
    const end = start + value.length;
    // "SOSP 12 Workshop", "5 Avenue": a number before a word is part of a name.
    if (/^ \p{L}{2}/u.test(text.slice(end, end + 3)) && !/^ (?:Suppl|Pt|pp)/i.test(text.slice(end, end + 6))) continue;
    const isBracketed = /\([^()]{0,12}$/.test(text.slice(Math.max(0, start - 13), start));
    const previous = rows.at(-1)?.at(-1);
    const between = text.slice(previous?.end, start).replace(/\([^()]*\)|Suppl\w*|Pt|Art\w*/gi, '');
    if (previous === undefined || /\p{L}{2}/u.test(between)) rows.push([]);
    rows.at(-1)!.push({ value, start, end, isBracketed });
  }
  const weight = (row: readonly Figure[]) =>
    row.reduce((sum, { value, isBracketed }) => sum + (isBracketed ? 0.4 : /\d\W+\w/.test(value) ? 1.5 : 1), 0);
  return rows.reduce((best, row) => (weight(row) > weight(best) ? row : best), []);
}
