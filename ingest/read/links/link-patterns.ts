/**
 * The table of link kinds that carry an identifier or a hint. Order matters: the first row that reads a link decides, so
 * that hosts with their own rules stand before the DOI found anywhere in an address.
 */
import {
  type Identifiers,
  identifiersOfDoi,
  parseAcmNumber,
  parseArxivId,
  parseDoi,
} from '../../../graph/model/identifiers.ts';
import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { LinkHints } from './link-hints.ts';
import { hostIs, type LinkUrl } from './link-url.ts';
import { eventHints } from './venue-hints.ts';

export interface Found {
  readonly identifiers?: Identifiers;
  readonly hints?: LinkHints;
}

const arxivHosts = [
  'arxiv.org',
  'xxx.lanl.gov',
  'alphaxiv.org',
  'arxiv-vanity.com',
  'ar5iv.org',
  'ar5iv.labs.arxiv.org',
  '128.84.21.199',
];

/** Each returns null for a link of another kind. */
export const linkPatterns: readonly ((url: LinkUrl) => Found | null)[] = [
  // The numbers in these hosts' URLs can look like DOIs, and are none.
  ({ host }) =>
    /^citeseer/.test(host) || hostIs(host, 'ieeexplore.ieee.org') || hostIs(host, 'sciencedirect.com') ? {} : null,
  ({ host, path }) => (arxivHosts.some((name) => hostIs(host, name)) ? readArxiv(path) : null),
  ({ host, path }) => (host === 'huggingface.co' ? readArxiv(path.replace('/papers/', '/abs/')) : null),
  ({ host, path }) =>
    hostIs(host, 'openalex.org') ? idOf('openalex', /\/(w\d+)$/i.exec(path)?.[1]?.toUpperCase()) : null,
  ({ host, query }) => (host === 'openreview.net' ? idOf('openreview', query.get('id')) : null),
  readAcmCitation,
  readUsenix,
  readBiorxiv,
  readSemanticScholar,
  readDblp,
  readAcl,
  readPubmed,
  readDoi,
  readPvldb,
  readNeurips,
  readPmlr,
  readCidr,
];

function readArxiv(path: string): Found | null {
  const id = parseArxivId(
    path
      .replace(/^\//, '')
      .replace(/\/+$/, '')
      .replace(/^(?:abs|pdf|html|ps|format|papers?|overview|ftp\/arxiv\/papers\/\d{4})\//, '')
      .replace(/^(\d{4}\.\d{4,5})\D.*$/s, '$1')
      .trim(),
  );
  return id === null ? null : { identifiers: { arxiv: id } };
}

/** `P.C` of the old ACM pages is usually the end of a DOI, but often of another work's: a candidate only. */
function readAcmCitation(url: LinkUrl): Found | null {
  if (!hostIs(url.host, 'acm.org') || !/(?:citation|ft_gateway|purchase)\.cfm$/i.test(url.path)) return null;
  const number = url.query.get('id') ?? url.query.get('doid') ?? '';
  return /^\d+\.\d+$/.test(number) ? { hints: { doiCandidate: `10.1145/${number}` } } : {};
}

/** The name of the event gives venue and year. */
function readUsenix(url: LinkUrl): Found | null {
  if (!hostIs(url.host, 'usenix.org')) return null;
  const parts = url.path.split('/').filter((part) => part !== '');
  const eventAt = parts.findIndex(
    (part, at) =>
      at > 0 && /^(?:conference|events?|publications|files)$/.test(parts[at - 1]!) && eventHints(part) !== null,
  );
  const file = parts.at(-1)?.replace(/\.(?:pdf|html?)$/i, '') ?? '';
  return { hints: eventHints(parts[eventAt] ?? file) ?? {} };
}

function readBiorxiv(url: LinkUrl): Found | null {
  if (!/^(?:bio|med)rxiv\.org$/.test(url.host)) return null;
  const doi = /10\.1101\/[\d.]+/.exec(url.path)?.[0].replace(/\.+$/, '');
  return doi === undefined ? {} : { identifiers: { doi } };
}

function readSemanticScholar(url: LinkUrl): Found | null {
  if (!hostIs(url.host, 'semanticscholar.org')) return null;
  // A copy's hash is that of the file, not the paper's id.
  if (url.host === 'pdfs.semanticscholar.org') return {};
  const corpus = /corpusid:(\d+)/i.exec(url.path)?.[1];
  if (corpus !== undefined) return { identifiers: { corpusid: corpus } };
  return idOf('s2', /(?:^|\/)([0-9a-f]{40})(?:$|\/)/i.exec(url.path)?.[1]?.toLowerCase());
}

function readDblp(url: LinkUrl): Found | null {
  if (!/^dblp(?:\.|$)/.test(url.host)) return null;
  const key = /\/rec\/(?:html\/|bibtex\/|bib\/|xml\/)?([\w-]+\/[\w-]+\/[\w./-]+?)(?:\.(?:html|xml|bib|rdf))?$/.exec(
    url.path,
  )?.[1];
  return idOf('dblp', key);
}

function readAcl(url: LinkUrl): Found | null {
  if (!hostIs(url.host, 'aclanthology.org') && !/(?:^|\.)aclweb\.org$/.test(url.host)) return null;
  const id = /([A-Z]\d{2}-\d{4}|\d{4}\.[a-z0-9_]+-[a-z0-9_]+\.\d+)(?:v\d+)?(?:\.pdf)?\/?$/.exec(url.path)?.[1];
  if (id === undefined) return {};
  return { identifiers: { acl: id }, hints: { doiCandidate: `10.18653/v1/${id.toLowerCase()}` } };
}

function readPubmed(url: LinkUrl): Found | null {
  const pmc = /\/(PMC\d+)/i.exec(url.path)?.[1];
  const isNcbi = hostIs(url.host, 'ncbi.nlm.nih.gov') || url.host === 'europepmc.org';
  if (!isNcbi) return null;
  if (pmc !== undefined) return { identifiers: { pmcid: pmc.toUpperCase() } };
  return idOf('pmid', /^\/(?:pubmed\/|abstract\/med\/|article\/med\/)?(\d+)\/?$/i.exec(url.path)?.[1]);
}

/** A DOI anywhere in the path or in a parameter; what publishers append to it is cut off. */
function readDoi(url: LinkUrl): Found | null {
  for (const text of [url.path, ...url.query.values()]) {
    const acm = parseAcmNumber(text);
    if (acm !== null) return { identifiers: { acm: acm.replace(/\.pdf$/i, '') } };
    const doi = parseDoi(text);
    if (doi !== null) return addressDoi(url, withoutPublisherTail(doi));
  }
  return null;
}

/** Publishers whose addresses go on behind the DOI with a number and the title: `…/doi/10.1162/neco.1997.9.8.1735/6109/Long-…`. */
const numberedPages =
  /(?:^|\.)(?:oup\.com|mit\.edu|asme\.org|silverchair\.com|jamanetwork\.com|geoscienceworld\.org|rupress\.org|ashpublications\.org|aip\.org|asha\.org)$/;
/** Words that say that an address holds a DOI. */
const doiPath =
  /\b(?:doi|article|articles|abs|abstract|content|chapter|book|stable|record|toc|paper|papers|pdf|getabs|science)\b/i;

/** On a site that is no publisher's, numbers in folders may look like a DOI: `/files/10.2010/report/final.pdf`. */
function addressDoi(url: LinkUrl, doi: string): Found {
  const at = url.path.indexOf('10.');
  const start = url.path.slice(0, Math.max(0, at));
  const cut = numberedPages.test(url.host) ? doi.replace(/\/\d{3,}(?:\/.*)?$/, '') : doi;
  const found = { identifiers: identifiersOfDoi(cut.replace(/\/suppl_file\/.*$/, '')) };
  const isCertain = at <= 1 || doiPath.test(start) || !/^10\.\d+\/[a-z]+(?:\/|$)/.test(doi);
  return isCertain ? found : { hints: { doiCandidate: cut } };
}

function withoutPublisherTail(doi: string): string {
  let cut = doi;
  for (let before = ''; before !== cut; ) {
    before = cut;
    cut = cut.replace(
      /(?:\/(?:full|fulltext|abstract|abs|pdf|epdf|pdfdirect|meta|html|epub|references|summary)|\.pdf|\.full|\.short|\.abstract|https?:.*|\.html|\/)$/,
      '',
    );
  }
  // A tail must not eat the suffix itself.
  return /^10\.[\d.]+\/.+/.test(cut) ? cut : doi;
}

/** PVLDB's volume 1 is of 2008. */
function readPvldb(url: LinkUrl): Found | null {
  if (!hostIs(url.host, 'vldb.org')) return null;
  const volume = /\/pvldb\/vol(?:ume)?(\d+)/i.exec(url.path)?.[1];
  const conference = /\/conf\/(\d{4})\//.exec(url.path)?.[1];
  const year = volume !== undefined ? 2007 + Number(volume) : conference !== undefined ? Number(conference) : null;
  return { hints: { venue: volume === undefined ? 'VLDB' : 'PVLDB', ...withoutEmpty({ year }) } };
}

function readNeurips(url: LinkUrl): Found | null {
  if (!/^(?:papers\.nips\.cc|proceedings\.neurips\.cc|papers\.neurips\.cc|books\.nips\.cc)$/.test(url.host))
    return null;
  const year = /\/paper(?:_files\/paper)?\/(\d{4})\//.exec(url.path)?.[1];
  return { hints: { venue: 'NeurIPS', ...(year && { year: Number(year) }) } };
}

/** Pages are named by first author and year: `carriere20a.html`. */
function readPmlr(url: LinkUrl): Found | null {
  if (url.host !== 'proceedings.mlr.press') return null;
  const year = /\/[a-z]+(\d{2})[a-z]?(?:\.html|\.pdf)?$/i.exec(url.path)?.[1];
  return { hints: { venue: 'PMLR', ...(year && { year: 2000 + Number(year) }) } };
}

function readCidr(url: LinkUrl): Found | null {
  const year = /\/cidr(\d{4})\//i.exec(url.path)?.[1];
  return hostIs(url.host, 'cidrdb.org') && year !== undefined ? { hints: { venue: 'CIDR', year: Number(year) } } : null;
}

function idOf(scheme: keyof Identifiers, value: string | undefined): Found {
  return value === undefined || value === '' ? {} : { identifiers: { [scheme]: value } };
}
