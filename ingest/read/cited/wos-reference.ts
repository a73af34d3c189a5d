/** Web of Science's cited references, which have no title: "Ahuja G, 2000, ADMIN SCI QUART, V45, P425, DOI 10.2307/2667105". */
import { type Identifiers, parseIdentifier } from '../../../graph/model/identifiers.ts';
import { memoize } from '../../../graph/model/memoize.ts';
import { type CslName, toAuthor } from '../../../graph/model/name-parts.ts';
import type { Author } from '../../../graph/model/paper.ts';
import { readPerson, withoutCapitals } from '../entry/people.ts';
import type { CitedReference } from '../entry/read-item.ts';

/** "Ahuja, G., 2000, …" is Harvard style too: only the source in capitals, or the marked numbers, tell. */
const withComma = /^[^,]{1,60}, [^,]{1,30}, (?:Jr\.?, )?\d{4}, (?:[^a-z,]+(?:,|$)|.*, (?:V\w*\d|[Pp]\w*\d|DOI ))/;
/** "[王清杰 Wang Qingjie]", "[生物物理学报, Acta Biophysica Sinica]" */
const inBrackets = /\[([^[\]]*[^\P{L}\p{Script=Latin}][^[\]]*)\]/gu;
const numberPart =
  /^(?:V[A-Z]{0,4}-?\d\S*|V[IVXLC]+|(?:[Pp]|ARTN |UNSP )[A-Za-z]{0,4}\d\S*|[Pp][IVXLivxl]+|Patent No.*)$/;
const organization = / (?:bank|office|commission|fund|nations|union|service|survey|international|administration)\b/i;
const initials = /^(?:\p{Lu}\.?[ -]?){1,3}$/u;

export function isWosReference(text: string): boolean {
  // bibliometrix saves Scopus's references in capitals too.
  if (/(?:^| )\(\d{4}\)/.test(text) && !/^(?:[^,]{1,80}, ){0,2}\d{4}, /.test(text)) return false;
  return /^(?:[^,]{1,80}, )?\d{4}, |^[^a-z(]+$|^[^,(]+, [A-Z][A-Z\d -]+(?:,|\.?$)/.test(text) || withComma.test(text);
}

export function readWosReference(raw: string): CitedReference {
  const [described = '', ...dois] = (raw.includes('[') ? raw.replace(inBrackets, inOneScript) : raw).split(
    /(?:^|, )DOI /,
  );
  const parts = described.split(/, ?/);
  const yearAt = parts.slice(0, 4).findIndex((part) => /^\d{4}$/.test(part));
  const nameParts = yearAt >= 0 ? yearAt : parts.length > 2 && initials.test(parts[1]!) ? 2 : Number(parts.length > 1);
  const authors = authorsOf(parts.slice(0, nameParts).join(', '));
  const rest = parts.slice(yearAt < 0 ? nameParts : yearAt + 1);
  const numbers = rest.filter((part) => numberPart.test(part));
  const source = rest.slice(0, numbers.length === 0 ? undefined : rest.indexOf(numbers[0]!)).join(', ');
  // CiteSpace writes V0 and P0 where there is none.
  const find = (pattern: RegExp) => numbers.map((part) => pattern.exec(part)?.[1]).find((one) => one && one !== '0');
  const volume = find(/^V([A-Z]{0,4}-?\d\S*|[IVXLC]+)$/);
  const pages = find(/^(?:[Pp]|ARTN |UNSP )([A-Za-z]{0,4}\d\S*)$/);
  return {
    raw,
    title: null,
    authors,
    year: yearAt < 0 ? null : Number(parts[yearAt]),
    venue: source || null,
    identifiers: identifierIn(dois.join(' ') || (/arxiv:\S+\d/i.exec(raw)?.[0] ?? '')),
    print: volume && pages ? { volume, pages } : { ...(volume && { volume }), ...(pages && { pages }) },
  };
}

const authorsOf = memoize((written): readonly Author[] => {
  const author = readAuthor(written);
  return author === null ? [] : [toAuthor(author)];
});

/** Of a name in two scripts, the Latin one, which other references and records have too. */
function inOneScript(_: string, both: string): string {
  const latin = both.split(/[^\P{L}\p{Script=Latin}]+/u).map((part) => part.replace(/^[\s,.]+|[\s,]+$/g, ''));
  return latin.reduce((a, b) => (b.length > a.length ? b : a)) || both;
}

/** The first DOI or arXiv id of a text. */
export function identifierIn(text: string): Identifiers {
  const [, scheme, value] = /^(doi|arxiv):(.+)$/.exec(text && (parseIdentifier(text) ?? '')) ?? [];
  return scheme === undefined ? {} : { [scheme]: value };
}

/** The surname comes first, also before a full given name: "Sable Charles E". */
function readAuthor(written: string): CslName | null {
  if (organization.test(written)) return { literal: written.replace(/^\*/, '') };
  // Old references join the initials to a surname that is cut after 8 or 15 letters: "LINDQVIS.KA".
  const person = readPerson(written.replace(/^([A-Z' -]{4,15})\.(?=[A-Z]{1,3}$)/, '$1 '));
  if (person?.family === undefined || written.includes(',')) return person;
  const [, family, given] =
    /^((?:(?:[Vv][ao]n|[Dd][aeiu][nrl]?|[Ll][ae]|[Dd]os|El|\p{Ll}+) )*\S+) (\p{Lu}\p{Ll}.*)$/u.exec(written) ?? [];
  const isParticle = /(?:^| )(?:v[ao]n|d[aeiu][nrl]?|l[ae]|dos|el|te[nr])$/i.test(family ?? '');
  return given === undefined || isParticle ? person : { family: withoutCapitals(family!), given };
}
