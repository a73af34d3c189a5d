/** The URLs at which a paper can be read or looked up. */
import type { Identifiers, Scheme } from './identifiers.ts';
import type { StoredPaper } from './paper.ts';

export interface OutsideLink {
  readonly label: string;
  readonly text: string;
  readonly href: string;
}

const resolvers: Readonly<Record<string, { readonly label: string; readonly address: string }>> = {
  doi: { label: 'DOI', address: 'https://doi.org/' },
  arxiv: { label: 'arXiv', address: 'https://arxiv.org/abs/' },
  openalex: { label: 'OpenAlex', address: 'https://openalex.org/' },
  s2: { label: 'Semantic Scholar', address: 'https://www.semanticscholar.org/paper/' },
  corpusid: { label: 'Semantic Scholar', address: 'https://api.semanticscholar.org/CorpusID:' },
  dblp: { label: 'DBLP', address: 'https://dblp.org/rec/' },
  acm: { label: 'ACM', address: 'https://dl.acm.org/citation.cfm?id=' },
  pmid: { label: 'PubMed', address: 'https://pubmed.ncbi.nlm.nih.gov/' },
  pmcid: { label: 'PubMed Central', address: 'https://www.ncbi.nlm.nih.gov/pmc/articles/' },
  openreview: { label: 'OpenReview', address: 'https://openreview.net/forum?id=' },
  acl: { label: 'ACL Anthology', address: 'https://aclanthology.org/' },
};

/** Returns a link for each identifier, the best first. Identifiers are percent-encoded, except their slashes. */
export function identifierLinks(identifiers: Identifiers): OutsideLink[] {
  return Object.entries(resolvers).flatMap(([scheme, resolver]) => {
    const value = identifiers[scheme as Scheme];
    if (value === undefined) return [];
    const path = encodeURIComponent(value).replaceAll('%2F', '/');
    return [{ label: resolver.label, text: value, href: resolver.address + path }];
  });
}

/** Returns the URL only if it is HTTP or HTTPS: lists and records can hold `javascript:` links. */
export function webAddress(url: string | null): string | null {
  return url !== null && /^https?:\/\//i.test(url) && URL.canParse(url) ? url : null;
}

/** A database's page of a record needs a subscription, and has no text. */
const databasePage = /^https?:\/\/[^/]*\b(?:scopus|webofscience|webofknowledge|isiknowledge)\.com\//i;

/** The best URL at which a paper can be read, or else is described; null if none is known. */
export function addressOf({ notes, url, identifiers }: StoredPaper): string | null {
  const own = webAddress(url);
  const given = notes?.read?.[0] ?? (databasePage.test(own ?? '') ? null : own);
  return given ?? identifierLinks(identifiers)[0]?.href ?? own;
}
