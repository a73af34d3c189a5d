/** A citation's text made ready for reading: words put together again, identifiers and addresses taken out. */

import {
  findLabelledNumbers,
  type Identifiers,
  identifiersOfDoi,
  parseArxivId,
  parseDoi,
  withoutLabelledNumbers,
} from '../../../graph/model/identifiers.ts';
import { withoutInvisible } from '../entry/invisible.ts';

export interface CleanText {
  readonly text: string;
  readonly identifiers: Identifiers;
  readonly urls: readonly string[];
}

/** Longer strings are no citations; what is beyond is not looked at. */
const longestCitation = 2000;
const address =
  /(?:\b(?:url|available (?:at|from)|see|at|from)\b[:\s]*)?<?\bhttps?:\s?\/\/[^\s<>"]+>?(?:\s[\w.-]*\/[^\s<>"]*|\s[\w-]+\.(?:html?|pdf|php)\b)?/gi;
const bareHost = /(?<=\S)\s\(?(?:[a-z0-9-]{2,30}\.){1,4}(?:com|org|net|edu|io|gov|dev|ch|de|uk)(?:\/\S*)?[).]*$/i;
const accessed = /[[(]?\b(?:accessed|retrieved|last (?:accessed|visited)|online;? accessed)\b[^.\])]*[\])]?/gi;
const linkLabel =
  /\s?\[(?:CrossRef|INSPIRE|PubMed|Google Scholar|Internet|Online|PMC free article|cited [^\]]{4,25})\]/gi;
const writtenDoi = /\b(?:doi\s*[:.]?\s*)?10\.\d{4,9}\/(?:\(sici\)[^\s"]+|[^\s"<>]+)/gi;
const writtenArxiv = /\b(?:arxiv\s*(?:preprint)?\s*:?\s*)?arxiv\s*:\s*([\w.-]+(?:\/\d{7})?)(?:\s*\[[\w.-]+\])?/gi;

/** Physicists print these without "arXiv:". */
const oldArxivId = /(?<=[ [])(?<!arXiv: ?)((?:[a-z]{2,5}-[a-z]{2,3}|physics|math|nlin|cs)\/\d{7})\b/gi;
/** Named beside its people: "ATLAS Collaboration, G. Aad et al.", "G. Aad et al. [ATLAS Collaboration]". */
const collaboration =
  /^(?:\S+ ){1,3}[Cc]ollaborations?, (?=\p{Lu}\.|\p{Lu}[\p{L}-]+, \p{Lu}\.)|(?<=et al\.?) [([][^()[\]]{0,60}Collaborations?[)\]]|(?<=et al\.?) \[[^[\]]{2,60}\](?=,)/u;

/** Whether the text is an arXiv number, a DOI or a PMID and nothing else. */
export function isIdentifier(text: string): boolean {
  if (text.length > longestCitation) return false;
  const rest = withoutLabelledNumbers(text)
    .replace(/\b(?:arxiv:\s*[\w./-]+|(?:doi:\s*)?10\.\d{4,9}\/\S+)/gi, '')
    .replace(/\bdoi\b/i, '');
  return rest.length < text.length && !/[\p{L}\p{N}]/u.test(rest);
}

export function cleanCitation(raw: string): CleanText {
  return withoutIdentifiers(tidy(raw));
}

/** Without its number in the list, with words that a line end has broken put together. */
function tidy(raw: string): string {
  const text = withWholeNames(
    raw
      .slice(0, longestCitation)
      .normalize('NFC')
      .replace(/‘‘|``|ª(?=\p{Lu})/gu, '“')
      .replace(/’’|''|(?<=\S)º/g, '”')
      .replace(/[\uFFFD\uFFFF]/g, '')
      .replace(/\s+/g, ' '),
  )
    .trim()
    .replace(
      /^(?:\[[^\]]{1,12}\]|\(\d{1,3}\)|\d{1,3}[.)]|[\w-]{1,4}\]|(?:19|20)\d\d\.|\[n\.\s?d\.\]\.?)\s+|^(?:\[\d{1,4}\]|\d{1,3}\.(?=\p{Lu}\p{Ll}|\p{Lo}))/u,
      '',
    )
    .replace(/(\p{Ll})[-\u00ad] (?!(?:and|or|to|und|oder)\b)(?=\p{Ll}{2})/gu, '$1');
  return withoutInvisible(text).replace(collaboration, '').replace(oldArxivId, 'arXiv:$1');
}

/** Small capitals come off a page in pieces: "A NDERSEN , D. G." and "M C S HERRY, F." are names, and so is "TANG , C.". */
function withWholeNames(text: string): string {
  return (
    text
      .replace(/(?<![\p{L}\p{N}'’.-])\p{Lu}(?: \p{Lu}+){1,3} ?,(?= \p{Lu}\.)/gu, (name) => name.replaceAll(' ', ''))
      .replace(/(\p{L}{2}) ,(?= \p{Lu}\.)/gu, '$1,')
      .replace(/(?<=\.\s?)(\p{Lu}) (?=\.[,\s])/gu, '$1')
      .replace(/\b(ET AL|et al) \./g, '$1.')
      .replace(/\band\. (?=\p{Lu}\.)/gu, 'and ')
      .replace(/^[\p{L}'’-]+, (?:\p{Lu}\. ?)*\p{Lu}\.(?=\p{Lu}\p{Ll})/u, '$& ')
      // An S and accents that the page reader did not know.
      .replace(/(?<=[\s,])\$\.(?= \p{Lu})/gu, 'S.')
      .replace(/(?<=\p{L})[˘¨´](?=\p{L})|(?<=\s)[˘¨´]\s/gu, '')
  );
}

function withoutIdentifiers(written: string): {
  readonly text: string;
  readonly identifiers: Identifiers;
  readonly urls: readonly string[];
} {
  const urls = [...written.matchAll(address)].map(([url]) =>
    url
      .replace(/^.*?(?=https?:)/i, '')
      .replace(/\s/g, '')
      .replace(/[>.,;)]+$/, ''),
  );
  const doi = [...written.matchAll(writtenDoi)].map(([found]) => parseDoi(found)).find((found) => found !== null);
  const arxivText = [...written.matchAll(writtenArxiv)].map(([, id]) => parseArxivId(id!.replace(/[.-]+$/, '')));
  const arxivLink = urls.filter((url) => /arxiv\.org/.test(url)).map((url) => parseArxivId(url));
  const arxiv = [...arxivText, ...arxivLink].find(Boolean);
  const text = withoutLabelledNumbers(
    written.replace(address, ' ').replace(accessed, ' ').replace(linkLabel, '').replace(writtenDoi, ' '),
  )
    .replace(/\s+/g, ' ')
    .replace(/(?:\s*[,;]?\s*\b(?:doi|url|https?)\b:?)+[\s.,]*$/i, '')
    .replace(bareHost, '')
    .trim();
  return {
    text,
    identifiers: { ...findLabelledNumbers(written), ...identifiersOfDoi(doi), ...(arxiv && { arxiv }) },
    urls,
  };
}
