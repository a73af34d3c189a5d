/**
 * Scopus's cited references. Commas separate all their parts, and there are two layouts:
 *
 *   until 2022   Adams, J.M., Cory, S., The title (2007) Oncogene, 26 (9), pp. 1324-1337. , DOI 10.…
 *   since then   Adams J.M., Cory S., The title, Oncogene, 26, 9, pp. 1324-1337, (2007)
 *
 * The newest exports also put semicolons between the authors, as between the references.
 */
import { isUnnamed, toAuthor } from '../../../graph/model/name-parts.ts';
import { isOrdinaryWord } from '../../../graph/names/proper-names.ts';
import { readPerson } from '../entry/people.ts';
import type { CitedReference } from '../entry/read-item.ts';
import { identifierIn } from './wos-reference.ts';

const surname = String.raw`(?:[\p{L}'’‐-]+ ){0,3}[\p{L}'’‐-]{2,}(?: Jr\.)?`;
const dotted = String.raw`(?:-?\p{Lu}\p{Ll}?\.[ -]?){1,5}`;
const leadingName = new RegExp(
  String.raw`^(${surname}(?:, ${dotted}|, \p{Lu}{1,4}\.?| ${dotted}| \p{Lu}(?:-?\p{Lu}){0,2}\.?)|[Ee]t al\.)(?:, (?:Jr\.?|III?))?(?:[,;] |$)`,
  'u',
);
/** Some exports name the first author alone, in full: "Aria, Massimo, The title, …". */
const namePart = String.raw`(?:\p{Ll}{1,3}['’ -]){0,2}\p{Lu}[\p{L}'’‐.-]*`;
const fullName = new RegExp(
  String.raw`^(${namePart}(?: ${namePart}){0,3}, (?!The )${namePart}(?: ${namePart}){0,4}(?: \p{Ll}{2,3})?)(?:, Jr\.?)?, (?![Pp][Pp]?\. \d|[\d-]+,|\(\d{4}\))`,
  'u',
);
const yearLast = /, \((\d{4})\)$/;
const yearInside = /^(.*?)\((\d{4})\)(?:,? (?!\(\d{4}\))(.*))?$/;
const pagesPart = /^(?:pp?|PP|P(?=\. \S*\d))\. (\S+?)\.?$/;
const numberPart = /^(?:[A-Z]{0,4}[ -]?\d[\w–/-]*(?: [A-Z]+\.?(?: \d+)?)?|[IVXL]+|(?:SUPPL|PART|SPEC)\b.*)$/;

interface Parts {
  readonly title: string | undefined;
  readonly venue: string | undefined;
  readonly year: string;
  readonly volume: string | undefined;
  readonly pages: string | undefined;
}

/** Joins again what a semicolon inside a reference has separated: its authors, or its title and its remarks. */
export function joinScopusPieces(pieces: readonly string[]): string[] {
  const references: string[] = [];
  const isYearLast =
    pieces.filter((piece) => yearLast.test(piece)).length > pieces.filter((piece) => /\(\d{4}\) /.test(piece)).length;
  let isOpen = false;
  let isAuthor = false;
  for (const piece of pieces) {
    const name = leadingName.exec(piece)?.[0];
    const hasYear = /\(\d{4}\)/.test(piece);
    const isRemark = !isYearLast && !hasYear && references.length > 0 && !piece.includes('://');
    const continues: boolean = isAuthor || (name === undefined && (isOpen || isRemark));
    references.push(continues ? `${references.pop()}; ${piece}` : piece);
    isAuthor = name === piece;
    isOpen = !hasYear && (name !== undefined || (isYearLast && fullName.test(piece)) || (continues && isOpen));
  }
  return references;
}

/** @returns null for a text in neither layout */
export function readScopusReference(raw: string): CitedReference | null {
  const names: string[] = [];
  let rest = raw;
  for (let name = leadingName.exec(rest); name !== null; name = leadingName.exec(rest)) {
    // "Structure of DNA, Nature, …" is a title: the last author always ends in a full stop.
    if (names.at(-1)?.endsWith('.') && !name[1]!.endsWith('.') && !leadingName.test(rest.slice(name[0].length))) break;
    names.push(name[1]!);
    rest = rest.slice(name[0].length);
  }
  const full = names.length === 0 && yearLast.test(raw) ? fullName.exec(raw) : null;
  if (full !== null) [names[0], rest] = [full[1]!, raw.slice(full[0].length)];
  const parts = yearLast.test(raw)
    ? newerParts(rest)
    : (olderParts(rest) ?? (names.length > 0 ? newerParts(`${rest}, ()`) : null));
  if (parts === null) return null;
  const { title, venue, year, volume, pages } = parts;
  // What stands alone is a book's title, or the journal of an article that is cited without title.
  const isBook = !title && (volume === undefined || (pages === undefined && (venue ?? '').split(' ').length > 6));
  const authors = names.flatMap((name) => readPerson(name) ?? []).map(toAuthor);
  return {
    raw,
    title: (isBook ? venue : title) || null,
    authors: names.some(isUnnamed) ? [...authors, { name: 'et al.' }] : authors,
    year: Number(year) || null,
    venue: (!isBook && venue) || null,
    identifiers: identifierIn(/\b10\.\d{4,9}\/\S+|arxiv:\s?\S+\d/i.exec(raw)?.[0] ?? ''),
    print: { ...(volume && { volume }), ...(pages && { pages }) },
  };
}

function olderParts(text: string): Parts | null {
  const [, title, year, tail = ''] = yearInside.exec(text) ?? [];
  if (year === undefined) return null;
  const [published = ''] = tail.split(/[.,] ,(?: |$)/);
  const venue = published.replace(/(?:^|, )(?:pp?\. |PP?\. |\(|[A-Z]{0,4}-?\d|https?:).*$/, (cut, at) =>
    at === 0 && /^[\dA-Z]/.test(cut) ? cut.split(', ')[0]! : '',
  );
  const numbers = published.slice(venue.length);
  const pages = /\bpp?\. ([\w-]+)/i.exec(numbers)?.[1];
  return { title: title!.trim(), venue, year, volume: /^, ([A-Z]{0,4}-?\d+)/.exec(numbers)?.[1], pages };
}

function newerParts(text: string): Parts {
  const parts = text.split(', ');
  const year = parts.pop()!.slice(1, -1);
  const pages = pagesPart.exec(parts.at(-1) ?? '')?.[1];
  if (pages !== undefined) parts.pop();
  let volume: string | undefined;
  while (parts.length > 1 && numberPart.test(parts.at(-1)!)) volume = parts.pop();
  const venue = parts.splice(venueStart(parts)).join(', ');
  return { title: parts.join(', '), venue, year, volume, pages };
}

const venueWord =
  /\b(?:journal|transactions|proceedings|conference|symposium|workshop|lecture notes|notices|bulletin)\b/i;
const isName = (part: string) => /^(?:\p{Lu}|\d|and )/u.test(part) && !/(?:^| )(?!with|from)\p{Ll}{4}/u.test(part);

/** A journal's name may have commas: "Agriculture, Ecosystems and Environment". A title may end in a place: "…, Brazil". */
function venueStart(parts: readonly string[]): number {
  const earliest = Math.max(1, parts.findLastIndex((part) => !isName(part)) + 1);
  const named = parts.findIndex((part, at) => at >= earliest && venueWord.test(part));
  if (named > 0) return named;
  let start = parts.length - 1;
  const endsRow = /^(?:\S+ ){0,2}(?:and|&) /i.test(parts[start] ?? '');
  while (endsRow && start > earliest && /^\S+$/.test(parts[start - 1]!) && isOrdinaryWord(parts[start - 1]!)) start--;
  return start;
}
