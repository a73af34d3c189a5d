/** Web of Science's cited references, which have no title: "Ahuja G, 2000, ADMIN SCI QUART, V45, P425, DOI 10.2307/2667105". */
import { type Identifiers, parseIdentifier } from '../../../graph/model/identifiers.ts';
import { type CslName, toAuthor } from '../../../graph/names/name-parts.ts';
import { readPerson, withoutCapitals } from '../entry/people.ts';
import type { CitedReference } from '../entry/read-item.ts';

export function isWosReference(text: string): boolean {
  return /^(?:[^,]{1,80}, )?\d{4}, |^[^a-z(]+$|^[^,(]+, [A-Z][A-Z\d -]+(?:,|\.?$)/.test(text);
}

export function readWosReference(raw: string): CitedReference {
  const [described = '', ...dois] = raw.split(/(?:^|, )DOI /);
  const parts = described.split(/, ?/);
  const yearAt = parts.slice(0, 3).findIndex((part) => /^\d{4}$/.test(part));
  const author = readAuthor(parts.slice(0, yearAt < 0 ? Number(parts.length > 1) : yearAt).join(', '));
  const [source, ...numbers] = parts.slice(yearAt < 0 ? Number(parts.length > 1) : yearAt + 1);
  const find = (pattern: RegExp) => numbers.map((part) => pattern.exec(part)?.[1]).find(Boolean);
  const volume = find(/^V([A-Z]?-?\d\S*|[IVXLC]+)$/);
  const pages = find(/^(?:[Pp]|ARTN |UNSP )([A-Za-z]{0,4}\d\S*)$/);
  return {
    raw,
    title: null,
    authors: author === null ? [] : [toAuthor(author)],
    year: yearAt < 0 ? null : Number(parts[yearAt]),
    venue: source || null,
    identifiers: identifierIn(dois.join(' ') || (/arxiv:\S+\d/i.exec(raw)?.[0] ?? '')),
    print: { ...(volume && { volume }), ...(pages && { pages }) },
  };
}

/** The first DOI or arXiv id of a text. */
export function identifierIn(text: string): Identifiers {
  const [, scheme, value] = /^(doi|arxiv):(.+)$/.exec(text && (parseIdentifier(text) ?? '')) ?? [];
  return scheme === undefined ? {} : { [scheme]: value };
}

/** The surname comes first, also before a full given name: "Sable Charles E". */
function readAuthor(written: string): CslName | null {
  const person = readPerson(written);
  if (person?.family === undefined || written.includes(',')) return person;
  const [, family, given] =
    /^((?:(?:[Vv][ao]n|[Dd][aeiu][nrl]?|[Ll][ae]|[Dd]os|El|\p{Ll}+) )*\S+) (\p{Lu}\p{Ll}.*)$/u.exec(written) ?? [];
  const isParticle = /(?:^| )(?:v[ao]n|d[aeiu][nrl]?|l[ae]|dos|el|te[nr])$/i.test(family ?? '');
  return given === undefined || isParticle ? person : { family: withoutCapitals(family!), given };
}
