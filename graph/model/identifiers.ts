/**
 * Identifiers of works in one canonical form each, and the text they are written as. Pure and without dependencies, so
 * that the server, the readers and the page agree on what `https://doi.org/10.1145/X.` means.
 */

/** The schemes of the contract, in order of preference for a paper's id; the rest are aliases only. */
export const idSchemes = ['doi', 'arxiv', 'openalex', 's2', 'dblp'] as const;
export const aliasSchemes = ['acm', 'pmid', 'pmcid', 'corpusid', 'openreview', 'acl'] as const;

const allSchemes = [...idSchemes, ...aliasSchemes];

export type IdScheme = (typeof idSchemes)[number];
export type Scheme = IdScheme | (typeof aliasSchemes)[number];

/** At most one of each scheme, canonical and without the scheme's name. */
export type Identifiers = { readonly [scheme in Scheme]?: string };

/**
 * A DOI in lower case without resolver, `doi:` prefix, trailing punctuation or unmatched bracket; null when the text is
 * none. Registered prefixes only: ACM's `10.5555/…` and CiteSeerX's `10.1.1.…` look like DOIs and are not.
 */
export function parseDoi(text: string): string | null {
  const match = /10\.\d{4,9}(?:\.\d+)*\/[^\s"]+/i.exec(decodeOnce(text.trim()));
  if (match === null) return null;
  // A query or fragment is no part of it; the check character of an old serial number (`;2-#`) is.
  let doi = match[0].toLowerCase().replace(/(?<!;2-)[?#].*$/, '');
  for (let before = ''; before !== doi; ) {
    before = doi;
    doi = doi.replace(/[.,;:'"”’]+$/, '');
    if (doi.endsWith(')') && !balanced(doi, '(', ')')) doi = doi.slice(0, -1);
    if (doi.endsWith(']') && !balanced(doi, '[', ']')) doi = doi.slice(0, -1);
    if (doi.endsWith('>') && !balanced(doi, '<', '>')) doi = doi.slice(0, -1);
    if (doi.endsWith('}') && !balanced(doi, '{', '}')) doi = doi.slice(0, -1);
  }
  return doi.startsWith('10.5555/') || !/^10\.\d{4,9}(\.\d+)*\/.+/.test(doi) ? null : doi;
}

/** Returns what a parsed DOI identifies: `10.48550/arxiv.X` is the arXiv id X, any other is itself. */
export function identifiersOfDoi(doi: string | null | undefined): Identifiers {
  if (doi == null) return {};
  const arxiv = doi.startsWith('10.48550/arxiv.') ? parseArxivId(doi) : null;
  return arxiv === null ? { doi } : { arxiv };
}

/** ACM's `10.5555/…` numbers: identifiers of the ACM library, not registered DOIs; null when the text holds none. */
export function parseAcmNumber(text: string): string | null {
  const match = /\b10\.5555\/([\w.]+)/.exec(text);
  return match === null ? null : match[1]!.replace(/\.+$/, '');
}

/** `1706.03762` or `cs/0102001`: without version, archive in lower case; null when the text is none. */
export function parseArxivId(text: string): string | null {
  const bare = decodeOnce(text.trim()).replace(/^(?:https?:\/\/)?(?:[\w.-]+\/)?(?:abs|pdf|html|ps|format)\//i, '');
  const id = bare
    .replace(/^arxiv:\s*/i, '')
    .replace(/^10\.48550\/arxiv\./i, '')
    .replace(/\.pdf$/i, '');
  const modern = /^(\d{4}\.\d{4,5})(?:v\d+)?$/.exec(id);
  if (modern !== null && plausibleMonth(modern[1]!)) return modern[1]!;
  const old = /^([a-z-]+)(?:\.[a-z]{2})?\/(\d{7})(?:v\d+)?$/i.exec(id);
  return old === null || !plausibleMonth(old[2]!) ? null : `${old[1]!.toLowerCase()}/${old[2]}`;
}

function plausibleMonth(digits: string): boolean {
  const month = Number(digits.slice(2, 4));
  return month >= 1 && month <= 12;
}

const labelledNumbers = [
  ['pmid', /[[(]?\b(?:(?:PubMed )?PMID ?[:=#]?|PubMed ?ID ?:?|PubMed ?:) {0,3}([1-9]\d{0,8})\b[\])]?/gi],
  ['pmcid', /[[(]?\b(?:(?:PubMed Central )?PMCID ?:? {0,3}(?:PMC)?|PMC(?=\d{5}))([1-9]\d{0,8})\b[\])]?/gi],
  ['corpusid', /[[(]?\b(?:Corpus ?ID|S2CID) ?:? {0,3}([1-9]\d{0,9})\b[\])]?/gi],
] as const;

/** Finds identifiers that are a number behind a label: `PMID: 22745249`, `PMC6286148`, `S2CID 13756489`. */
export function findLabelledNumbers(text: string): Identifiers {
  const found: { [scheme in Scheme]?: string } = {};
  if (!/pm[ic]|pubmed|corpus|s2cid/i.test(text)) return found;
  for (const [scheme, pattern] of labelledNumbers) {
    const [first] = text.matchAll(pattern);
    if (first !== undefined) found[scheme] = `${scheme === 'pmcid' ? 'PMC' : ''}${first[1]}`;
  }
  return found;
}

/** Removes what `findLabelledNumbers` finds. */
export function withoutLabelledNumbers(text: string): string {
  return labelledNumbers.reduce((rest, [, pattern]) => rest.replace(pattern, ''), text);
}

/**
 * Like `parseIdentifier`, for text that must name a paper: a number alone is then a PMID, as PubMed exports them.
 * Numbers of up to four digits are left out, since they are more often years or pages.
 */
export function parsePaperIdentifier(text: string): string | null {
  return /^[1-9]\d{4,7}$/.test(text.trim()) ? toKey('pmid', text.trim()) : parseIdentifier(text);
}

/** `scheme:value`, the form in which ids stand in the graph, in URLs and in exports. */
export function toKey(scheme: Scheme, value: string): string {
  return `${scheme}:${value}`;
}

/** The part of a key before its first colon. */
export function schemeOf(key: string): string {
  return key.slice(0, key.indexOf(':'));
}

/** The identifier that a key of `parseIdentifier` stands for. A `title:` key stands for none. */
export function identifiersOfKey(key: string | null): Identifiers {
  return key === null || key.startsWith('title:') ? {} : { [schemeOf(key)]: key.slice(key.indexOf(':') + 1) };
}

/** All identifiers of a record as keys, preferred schemes first. */
export function identifierKeys(identifiers: Identifiers): string[] {
  const keys: string[] = [];
  for (const scheme of allSchemes) {
    const value = identifiers[scheme];
    if (value !== undefined) keys.push(toKey(scheme, value));
  }
  return keys;
}

/** The usual URLs of a paper's page, as people paste them into a question. */
const paperPages = [
  ['pmid', /^(?:pubmed\.ncbi\.nlm\.nih\.gov|ncbi\.nlm\.nih\.gov\/pubmed)\/(\d+)(?:[/?#.v]\S*)?$/],
  ['pmcid', /^(?:pmc\.ncbi\.nlm\.nih\.gov|ncbi\.nlm\.nih\.gov\/pmc)\/articles\/(PMC\d+)(?:[/?#.v]\S*)?$/],
  ['acl', /^aclanthology\.org\/([A-Z]\d\d-\d{4}|\d{4}\.[\w-]+\.\d+)(?:[/?#.v]\S*)?$/],
  ['corpusid', /^api\.semanticscholar\.org\/CorpusID:(\d+)$/i],
  ['openreview', /^openreview\.net\/(?:forum|pdf)\?id=([\w-]+)(?:[&#]\S*)?$/],
] as const;

/**
 * What someone typed for a paper, as the key under which the graph may know it: our own ids, `doi:`, `arXiv:`, resolver
 * links, bare DOIs and arXiv ids in any usual spelling. Returns null when the text is no identifier at all.
 */
export function parseIdentifier(text: string): string | null {
  const trimmed = text.trim();
  if (/^title:[0-9a-f]{16}$/i.test(trimmed)) return trimmed.toLowerCase();
  const [numbered] = identifierKeys(findLabelledNumbers(trimmed));
  if (numbered !== undefined && /^[\s.,;]*$/.test(withoutLabelledNumbers(trimmed))) return numbered;
  const [, name, value] = /^(openalex|s2|dblp|acm|openreview|acl):(?!\/\/)\s*(\S+)$/i.exec(trimmed) ?? [];
  if (value !== undefined) return canonical(name!.toLowerCase() as Scheme, value);
  for (const [scheme, page] of paperPages) {
    const id = page.exec(trimmed.replace(/^(?:https?:\/\/)?(?:www\.)?/, ''))?.[1];
    if (id !== undefined) return toKey(scheme, id);
  }
  const arxiv = parseArxivId(trimmed);
  if (arxiv !== null) return toKey('arxiv', arxiv);
  const doi = parseDoi(trimmed);
  if (doi !== null) return identifierKeys(identifiersOfDoi(doi))[0]!;
  const acm = parseAcmNumber(trimmed);
  if (acm !== null) return toKey('acm', acm);
  const openalex = /^(?:https?:\/\/(?:api\.)?openalex\.org\/(?:works\/)?)?(W\d+)$/i.exec(trimmed);
  if (openalex !== null) return toKey('openalex', openalex[1]!.toUpperCase());
  const s2 = /^(?:https?:\/\/(?:www\.)?semanticscholar\.org\/paper\/(?:[^/]+\/)?)([0-9a-f]{40})$/i.exec(trimmed);
  return s2 === null ? null : toKey('s2', s2[1]!.toLowerCase());
}

function canonical(scheme: Scheme, value: string): string {
  if (scheme === 'acl') return toKey(scheme, /^\d/.test(value) ? value.toLowerCase() : value.toUpperCase());
  if (scheme === 'openalex') return toKey(scheme, value.replace(/^.*\//, '').toUpperCase());
  if (scheme === 's2') return toKey(scheme, value.toLowerCase());
  return toKey(scheme, value);
}

function balanced(text: string, open: string, close: string): boolean {
  let depth = 0;
  for (const char of text) {
    if (char === open) depth++;
    else if (char === close) depth--;
  }
  return depth >= 0;
}

/** Percent-decodes once; text that is not validly encoded stays as it is. */
function decodeOnce(text: string): string {
  if (!text.includes('%')) return text;
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
