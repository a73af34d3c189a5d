/** Organizations as authors: before a title, or at the end of a list of people. */
import { type NameList, readNames } from './names.ts';
import { isVenue, yearPattern } from './publication.ts';

export interface GroupAuthor {
  readonly authors: readonly string[];
  readonly year: number | null;
  /** Where the title begins. */
  readonly end: number;
}

const dated = new RegExp(
  `^([^.“"]{2,130}?)(?:\\.\\s+\\(?(${yearPattern})[a-z]?\\)?\\s*\\.|\\.?\\s+\\((${yearPattern})[a-z]?\\)[.:,]?|\\.?\\s+[[(]?n\\.\\s?d\\.[\\])]?\\s*\\.?)\\s+(?=\\S)`,
);
/** "IPCC, 2014: Title" */
const datedWithComma = new RegExp(`^([^.,“"]{2,130}), (${yearPattern})[a-z]?[:.] (?=\\S+ \\S)`);
const firstPart = /^((?:U\.\s?S\.\s)?[^.,:“"?!]{2,130}(?:,\s(?:Inc|Ltd|LLC))?)(?<!\bvs)([.,:])\s+(?=\p{Lu})/u;
const organizationWord =
  /\b(?:inc|ltd|llc|corp(?:oration)?|team|universit(?:y|ät|é)|institut[eo]?s?|consortium|association|committee|commission|council|organi[sz]ation|minist(?:ry|\p{L}{1,2}ri[ou]m?|ère)|bundes\p{L}+|agency|administration|bureau|collaborators|investigators|editors|task force|united nations|(?:department|office|cent(?:er|re)s?|society|college|academy) (?:of|for))\b|\b(?:foundation|project|blog|company|group|society|bank|labs|collaboration)(?: \(\w+\))?$/iu;
const notTitle = /^(?:In|Proc|Technical|Version|Available|[A-Z]\w+ \d{4})\b/;
/** "Journal, 3(1), 1-9": one name, then a volume. */
const journalAlone = /^[^.?!:]{2,80}?,?\s\d{1,4}\s?(?:\([\d–-]{1,5}\)|[,:]\s?\d)[^\p{L}]*$/u;

/** "Bank for International Settlements. 2005. Title.", "Apache. Apache Solr.", "World Health Organization, Title, 2019". */
export function groupBeforeTitle(text: string): GroupAuthor | null {
  const [all, name, year, bracketed] = dated.exec(text) ?? [];
  if (all !== undefined && (bracketed === undefined || isProperName(name!))) {
    // Without authors, APA style puts the title before the year.
    if (journalAlone.test(text.slice(all.length))) return null;
    const isVenueNext = all.includes(`${name} (`) && !isOrganization(name!) && /^\S+ [^(]/.test(name!);
    const isSystem = /\),\s+$/.test(all) && !isOrganization(name!) && !/^[\p{Lu}/]+(?: \(|$)/u.test(name!);
    if (!isVenueNext && !isSystem)
      return { authors: [name!], year: Number(year ?? bracketed) || null, end: all.length };
  }
  const [lead, group, since] = datedWithComma.exec(text) ?? [];
  if (lead !== undefined && (/^\p{Lu}+$/u.test(group!) || isOrganization(group!)))
    return { authors: [group!], year: Number(since), end: lead.length };
  const [part, first, mark] = firstPart.exec(text) ?? [];
  if (part === undefined) return null;
  const rest = text.slice(part.length);
  const isAcronym = mark === ',' && /^[A-Z]{3,8}$/.test(first!) && /^(?!An? )\S+ [^,]+,/.test(rest);
  const isShort = isAcronym || (mark === '.' && first!.length <= 40 && first!.split(' ').length <= 2);
  if (!isShort && (!isOrganization(first!) || (isVenue(rest.split(/[.,]/, 1)[0]!) && !rest.includes('. '))))
    return null;
  return /^\p{Lu}[^.]*\p{L}{3}/u.test(rest) && !notTitle.test(rest)
    ? { authors: [first!], year: null, end: part.length }
    : null;
}

/** "Smith J, Li K; Dutch Pancreatic Cancer Group. Title": the list with the group, and with people who follow it. */
export function withGroup(text: string, people: NameList): NameList {
  const [all, name] =
    /^\s*[,;]\s*(?:(?:and|&|for|on behalf of)\s+)?(?:the\s+)?([^.,;:“"]{4,150}?)(?=[.:,]\s+[\p{Lu}(\d]|, et al|\s\(\d{4})/u.exec(
      text.slice(people.end),
    ) ?? [];
  if (all === undefined) return people;
  const end = people.end + all.length;
  const isGroup = isOrganization(name!) || (all.startsWith(';') && text[end] === '.' && organizationWord.test(name!));
  // Where commas separate title and journal too, the words may be the title.
  if (!isGroup || /^\p{Lu}\./u.test(text)) return people;
  const more = text[end] === ',' ? readNames(text, end + 2) : null;
  if (more !== null && more.evidence >= 2) return { ...more, names: [...people.names, name!, ...more.names] };
  const others = /^, et al\.?/.exec(text.slice(end))?.[0] ?? '';
  if (text[end] === ',' && others === '') return people;
  return {
    ...people,
    names: [...people.names, name!],
    end: end + others.length,
    hasMore: people.hasMore || others !== '',
  };
}

export function isOrganization(text: string): boolean {
  return (
    organizationWord.test(text) &&
    !/^(?:An?|On|Towards?)\s/.test(text) &&
    isProperName(text.replace(organizationWord, ''))
  );
}

/** Only short linking words begin with a small letter. */
function isProperName(text: string): boolean {
  return !/\s\p{Ll}{4}/u.test(text);
}
