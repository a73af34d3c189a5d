/** Refuses an export whose format is not read. As plain text, each of its lines would become a paper. */
import { StemmaError } from '../../../graph/model/errors.ts';

const shortTag = /^(?:[A-Z][A-Z\d](?= +-|:|-? |\t)|%\S(?= )|\{[^{}]{1,40}\}(?=:))/;
/** "Publication year: 2019", or "AUTHOR NAMES" above its value. */
const longTag = /^(?:\p{L}[\p{L} /()_-]{1,35}(?=[:：])|[A-Z][A-Z /]{3,35}$)/u;
/** People label their own notes too ("Title:", "Authors:", "Why:"), but with fewer words than a database. */
const minLongTags = 8;

/** @throws StemmaError `not-supported` for XML, and for text with a tag on most lines */
export function refuseUnknownExport(head: string, name: string): void {
  const isXml =
    /^\s*(?:<\?xml\b|<!DOCTYPE |<[\w:.-]+\s[^>]*\bxmlns\b)/.test(head) ||
    (/\.(?:n?xml|jats|tei)$/i.test(name) && /^\s*</.test(head));
  if (!isXml && !isTagged(head)) return;
  throw new StemmaError(
    'not-supported',
    `${name} is ${isXml ? 'XML' : 'a tagged export'} in a format that Stemma does not read.`,
    {
      hint: 'Export the records as RIS, BibTeX, CSL-JSON or CSV instead. If each line is a paper, give --format text.',
    },
  );
}

function isTagged(head: string): boolean {
  const lines = head.split('\n').flatMap((line) => (/^ ?\S/.test(line) ? line.trim() : []));
  const short = lines.flatMap((line) => shortTag.exec(line) ?? []);
  // References can open with initials: "JF Muth. 1961. …"
  const hasFields = short.some((tag) => /^(?:T[I1]|%T|\{Title\})$/.test(tag));
  if (hasFields && new Set(short).size >= 3 && short.length >= lines.length / 2) return true;
  const long = lines.flatMap((line) => longTag.exec(line) ?? []);
  const repeated = long.filter((tag) => long.indexOf(tag) !== long.lastIndexOf(tag));
  return new Set(repeated).size >= minLongTags && repeated.length >= lines.length / 3;
}
