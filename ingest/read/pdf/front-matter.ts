/** What the first page says besides the title: authors, abstract, identifiers and year. */
import { fold } from '../../../graph/model/folding.ts';
import { addCount } from '../../../graph/model/group-by.ts';
import { type Identifiers, parseArxivId, parseDoi } from '../../../graph/model/identifiers.ts';
import { monthStart } from '../../../graph/model/months.ts';
import { givenNames, titleWords } from '../citation/known-words.ts';
import { isSurname } from '../citation/name-forms.ts';
import type { LineJoiner } from './join-lines.ts';
import { isBelow, type Line, type Page, plain } from './lines.ts';

const abstractHeading =
  /^(?:a ?b ?s ?t ?r ?a ?c ?t|summary|zusammenfassung|résumé|resum(?:en|o)|аннотация)(?!\p{L})[\s.:—–-]*/iu;
const afterAbstract =
  /^(?:(?:1|I)\.?\s+\p{Lu}|(?:Introduction|INTRODUCTION)$|Key ?-?[Ww]ords|KEY ?WORDS|Index Terms|Categories and|CCS C|General Terms|ACM Reference|Permission to|©)/u;
const affiliation =
  /universi|institu|fakult|zentrum|verlag|professor|foundation|\b(?:depart|dept|laborator|labs?\b|school|college|cent(?:er|re)\b|hospital|faculty|research|corporation|inc\b|ltd|group|division|academy|report|papers?\b|member|fellow|street|avenue|received|sciences?\b)|@|\b(?:UC|MIT|USA|ETH|IBM)\b/i;
const nameWord = /^(?:(?:d['’])?\p{Lu}[\p{L}\p{M}'’.-]*|van|von|de[lnr]?|d[aiou]s?|l[ae]|ul|al|bin|te[nr])$/u;

/** The lines of the title page, without the end of another article above the title. */
export function ownLines({ lines, height }: Page, title: Line): readonly Line[] {
  const own = lines.filter(({ baseline }) => baseline < 0.07 * height || baseline > title.baseline - 6 * title.size);
  return lines.length - own.length > 15 ? own : lines;
}

/** The names below the title. Affiliations are told from names by their words and their font size. */
export function readAuthors(page: readonly Line[], title: Line): string[] {
  const below = page
    .filter(
      ({ baseline, turns, right }) => turns === title.turns && baseline > title.baseline && right > title.left - 150,
    )
    .sort((a, b) => Math.round((a.baseline - b.baseline) / 4) || a.left - b.left);
  const inverted = invertedNames(below[0]?.text ?? '');
  if (inverted.length > 0) return inverted;
  const byline: Line[] = [];
  for (const line of below.slice(0, 40)) {
    const [first] = byline;
    const isProse = (line.text.match(/ \p{Ll}{4,}/gu)?.length ?? 0) > 3 && !affiliation.test(line.text);
    if (abstractHeading.test(line.text) || (first !== undefined && isProse && line.size > 0.7 * first.size)) break;
    if (first !== undefined && Math.abs(line.maxSize - first.maxSize) > 0.04 * first.maxSize) continue;
    const names = namesIn(line.text);
    const isNext =
      first === undefined ||
      line.baseline - first.baseline < 2 ||
      line.text.includes('⟧') ||
      [first, line].every(({ text }) => !/\p{Ll}/u.test(text));
    // The byline has ended where affiliations begin with their marks.
    if (first !== undefined && /^⟦?\d/.test(line.text) && affiliation.test(line.text)) break;
    if (
      names.length > (isNext ? 0 : 2) ||
      names.some(hasGivenName) ||
      (names.length > 0 && /(?:,|and|&)$/.test(byline.at(-1)!.text))
    )
      byline.push(line);
  }
  // A name can be split over two lines.
  const text = byline.map(
    (line) => line.text + (/(?:[,⟧]|and) ?\p{Lu}\p{L}*\.?(?: \p{Lu}\.)*$/u.test(line.text) ? ' ' : ','),
  );
  return [...new Set(namesIn(text.join('')))];
}

/** "Berg, Anna; Holm, E.", as on the cover sheets of repositories. */
function invertedNames(text: string): string[] {
  const people = text.split('; ').map((person) => person.split(', '));
  const names = people.map(([family, given]) => `${given} ${family}`);
  const areNames = people.every((parts, at) => parts.length === 2 && isSurname(parts[0]!) && isName(names[at]!));
  return areNames && (names.length > 1 || hasGivenName(names[0]!)) ? names : [];
}

export function namesIn(text: string): string[] {
  return text
    .replace(/^by\s|\([^)]*\)|\b(?:MD|PhD|MSc|MPH|Dr|Prof)\b\.?/g, '')
    .split(/⟦[^⟧]*⟧|[,;\t·•|&*∗†‡§¶✉☯#¹²³⁴-⁹]|(?:^|\s)(?:and|AND|und|et|y|[–—])(?:\s|$)/)
    .map((part) => part.trim().replace(/(?<=\p{L})\d$/u, ''))
    .filter((part) => !affiliation.test(part))
    .flatMap(splitNames)
    .filter(isName)
    .map((name) =>
      /\p{Ll}{2}/u.test(name) ? name : name.replace(/(?<=\p{Lu})\p{Lu}+/gu, (rest) => rest.toLowerCase()),
    );
}

/** "Ada Byron Alan M. Turing": names that only spaces separate. */
function splitNames(text: string): string[] {
  const pairs = text.match(/\S+ (?:\p{Lu}\. )*\S+/gu) ?? [];
  return pairs.join(' ') === text && pairs.slice(1).some(hasGivenName) ? pairs : [text];
}

function isName(text: string): boolean {
  const words = text.split(' ');
  if (words.length < 2 || words.length > 5 || !words.every((word) => nameWord.test(word))) return false;
  return (
    /\p{L}{2}$/u.test(text) &&
    (hasGivenName(text) || !words.some((word) => word.length > 3 && titleWords.has(word.toLowerCase())))
  );
}

export function hasGivenName(name: string): boolean {
  return givenNames.has(fold(name).split(' ')[0]!) || /\b\p{Lu}\./u.test(name);
}

/** The text under the heading "Abstract", or else the first paragraph below the title if it is set unlike the body. */
export function readAbstract(lines: readonly Line[], title: Line, bodySize: number, joiner: LineJoiner): string | null {
  const headed = lines.findIndex(({ text }) => /^\p{Lu}|^a b/u.test(text) && abstractHeading.test(text));
  const isProse = ({ text, page, baseline }: Line) =>
    page === title.page && baseline > title.baseline && /^\p{Lu}/u.test(text) && text.split(/ \p{Ll}{3}/u).length > 6;
  const start = headed >= 0 ? headed : lines.findIndex(isProse);
  if (start < 0 || (headed < 0 && Math.abs(lines[start]!.size - bodySize) < 0.2)) return null;
  const own: Line[] = [];
  for (const line of lines.slice(start, start + 60)) {
    const last = own.at(-1);
    const text = last === undefined ? line.text.replace(abstractHeading, '') : line.text;
    const isApart = last !== undefined && (!isBelow(line, last) || line.baseline - last.baseline > 2.1 * last.size);
    if (afterAbstract.test(text) || (isApart && last.text.endsWith('.'))) break;
    if (text !== '') own.push({ ...line, text });
  }
  const text = plain(joiner.join(own.map((line) => line.text)));
  return text.length < 100 || text.length > 5000 || /^(?:Permission|Copyright|This is an open)/.test(text)
    ? null
    : text;
}

/**
 * The paper's own identifiers. A wrong DOI would merge two works, so of several on the page only one that is printed more
 * often than the others counts.
 */
export function readIdentifiers(lines: readonly Line[], joiner: LineJoiner): Identifiers {
  const isWrapped = (line: Line, next?: Line) => next !== undefined && isBelow(next, line) && /[./-]$/.test(line.text);
  const text = plain(
    lines
      .map((line, at) =>
        isWrapped(line, lines[at + 1]) ? joiner.before(line.text, lines[at + 1]!.text) : `${line.text} `,
      )
      .join(''),
  );
  const counts = new Map<string, number>();
  for (const [printed] of text.matchAll(/\b10\.\d{4,9}\/[^\s|]+/g)) {
    const doi = parseDoi(printed.replace(/\/-\/DC.*/, ''));
    // Placeholders of templates, and deposits of data.
    if (doi === null || /nnnn|xxxx|1122445|123_4|\/0+\.0+$|zenodo|dryad|figshare|osf\.io/.test(doi)) continue;
    addCount(counts, doi);
  }
  const [first, second] = [...counts].sort((a, b) => b[1] - a[1]);
  const stamp = /arXiv:(\S+v\d+) (?:\[\S+\] )?\d{1,2} \w{3} \d{4}/.exec(text);
  const arxiv = stamp === null ? null : parseArxivId(stamp[1]!);
  return {
    ...(first === undefined || first[1] === second?.[1] ? {} : { doi: first[0] }),
    ...(arxiv === null ? {} : { arxiv }),
  };
}

const year = '((?:19|20)\\d\\d)(?!\\d)';
const month = String.raw`\b${monthStart}[a-z]{0,6}\.?`;
/** The most reliable first. */
const yearStatements = [
  `\\bpublished\\b.{0,40}?${year}`,
  `(?:©|copyright|\\(c\\)).{0,30}?${year}`,
  `\\b(?:vol(?:ume)?|proceedings|conference|symposium)\\b.{0,90}?\\b${year}`,
  `\\b${year}(?:\\)|[;,]) ?\\d+[:(,–]`,
  `\\baccepted\\b.{0,25}?${year}`,
  `^.{0,50}${month}[\\s\\d,–-]{1,10}${year}.{0,50}$`,
].map((source) => new RegExp(source, 'i'));

/**
 * The year that the page prints; otherwise the year in which the file was made, if the references end then.
 * @param cited the years of the references
 */
export function readYear(
  lines: readonly Line[],
  { arxiv }: Identifiers,
  cited: readonly number[],
  created: number | null,
): number | null {
  const submitted = /(\d\d)\d\d/.exec(arxiv ?? '')?.[1];
  if (submitted !== undefined) return Number(submitted) + (Number(submitted) > 90 ? 1900 : 2000);
  const texts = lines
    .map(({ text }) => plain(text))
    .filter((text) => /\d{4}/.test(text) && !/download|accessed/i.test(text));
  const years = yearStatements.flatMap((statement) => texts.map((text) => Number(statement.exec(text)?.[1])));
  // The newest may be a misprint, and a paper can cite what appears a year later.
  const [newest = 0, second = 0] = cited.toSorted((a, b) => b - a);
  const isFresh = created !== null && created >= second && created <= newest + 1;
  return years.find((found) => found >= second - 1 && found < 2050) ?? (isFresh ? created : null);
}
