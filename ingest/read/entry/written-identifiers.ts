/** Finds every DOI, arXiv id and PMID in a text, so that none is lost: each ends on an entry or in a warning. */
import {
  type Identifiers,
  identifierKeys,
  identifiersOfKey,
  parseArxivId,
  parseIdentifier,
} from '../../../graph/model/identifiers.ts';
import { linkIdentifiers } from '../links/link-identifiers.ts';
import type { PaperMention, ReadItem } from './read-item.ts';

const invisible = /[\u00AD\u200B-\u200F\u202A-\u202E\u2060-\u2064\uFEFF\uFFFC]/g;
/** Up to white space, the next identifier, or a bracket that it did not open. */
const body = String.raw`(?:(?![,;](?:doi:|10\.\d{4}|https?:))[^\s"<>()[\]{}|\x60，。；）]|\([^\s()]{0,40}\)|<\d[^\s<>]{0,40}>){1,500}`;
const arxivId = String.raw`(?:\d{4}\.\d{4,5}|[a-z-]{2,12}(?:\.[a-z]{2})?/\d{7})(?:v\d+)?`;
const written = new RegExp(
  [
    String.raw`(?<url>(?:https?://|\barxiv\.org/)${body})`,
    String.raw`\b(?:doi\s?:?\s?|(?:dx\.)?doi\.org/)?(?<doi>10\.\d{4,9}/${body})`,
    String.raw`\b(?:arxiv(?: preprint| id)?\s?[:/]?\s?|abs/)(?<arxiv>${arxivId})`,
    String.raw`\b(?:pmids?|pubmed id)\s?:?\s?(?<pmids>\d{1,9}(?:[,;]\s?\d{5,9}\b)*)`,
    String.raw`\b(?:pmcid:\s?)?(?<pmcid>PMC\d{4,9})\b`,
    String.raw`(?<![\w./=$-])(?<number>(?:0[7-9]|1[0-4])\d\d\.\d{4}|(?:1[5-9]|[23]\d)\d\d\.\d{5})(?:v\d+)?(?!\w|\.\d)`,
  ].join('|'),
  'gi',
);

function withoutInvisible(text: string): string {
  return text.replace(invisible, '');
}

/** In the order of the text, those in URLs included. */
export function identifiersIn(text: string): Identifiers[] {
  const alone = text.length < 30 ? parseArxivId(text) : null;
  if (alone !== null) return [{ arxiv: alone }];
  return [...withoutInvisible(text).matchAll(written)].flatMap(({ groups }): Identifiers[] => {
    const { url, doi, arxiv, number, pmids, pmcid } = groups!;
    if (pmcid !== undefined) return [{ pmcid: pmcid.toUpperCase() }];
    if (pmids !== undefined) return pmids.split(/\D+/).map((pmid) => ({ pmid }));
    const found =
      url === undefined
        ? identifiersOfKey(parseIdentifier((doi ?? arxiv ?? number!).replace(/[*_]+$/, '')))
        : linkIdentifiers(url.replace(/^(?=arxiv)/i, 'https://').replace(/[.,;:'*_]+$/, '')).identifiers;
    return Object.keys(found).length === 0 ? [] : [found];
  });
}

/** The text without identifiers and URLs. */
export function withoutIdentifiers(text: string): string {
  return withoutInvisible(text)
    .replace(written, '')
    .replace(/\(\)|\[\]|<>/g, '');
}

/**
 * Adds the identifiers that no mention has yet, each as a paper without a title.
 * @param mayJoin whether they may describe the only paper instead, where it lacks their scheme
 */
export function withIdentifiers(
  mentions: readonly PaperMention[],
  found: readonly Identifiers[],
  mayJoin: boolean,
): PaperMention[] {
  const all = [...mentions];
  const known = new Set(all.flatMap(({ identifiers }) => identifierKeys(identifiers)));
  for (const identifiers of found) {
    const keys = identifierKeys(identifiers).filter(isGuarded);
    if (keys.every((key) => known.has(key))) continue;
    for (const key of keys) known.add(key);
    const only = mayJoin && mentions.length === 1 ? all[0] : undefined;
    if (only !== undefined && Object.keys(identifiers).every((scheme) => !(scheme in only.identifiers))) {
      all[0] = { ...only, identifiers: { ...only.identifiers, ...identifiers } };
    } else all.push({ title: '', authors: [], year: null, venue: null, links: [], identifiers });
  }
  return all;
}

function isGuarded(key: string): boolean {
  return /^(?:doi|arxiv|pmc?id):/.test(key);
}

/** Above this share of lost identifiers, the warning says that much of the file was not read. */
const muchLost = 0.2;

/** One warning that names, with its line, every identifier of the text that is on no entry; none when there is none. */
export function lostIdentifiers(text: string, items: readonly ReadItem[]): string[] {
  const kept = new Set(
    items.flatMap(({ mentions }) => mentions.flatMap(({ identifiers }) => identifierKeys(identifiers))),
  );
  const lines = new Map<string, number>();
  text.split('\n').forEach((line, at) => {
    const unescaped = line
      .replace(/\\(?=[_()])/g, '')
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll('&amp;', '&');
    for (const key of identifiersIn(unescaped).flatMap(identifierKeys))
      if (isGuarded(key) && !lines.has(key)) lines.set(key, at + 1);
  });
  const lost = [...lines].filter(([key]) => !kept.has(key)).map(([key, line]) => `${key} (line ${line})`);
  if (lost.length === 0) return [];
  const isMuch = lost.length > 2 && lost.length > lines.size * muchLost;
  const count = lost.length === 1 ? '1 identifier is' : `${lost.length} of ${lines.size} identifiers are`;
  return [`${isMuch ? 'Much of the file was not read. ' : ''}${count} on no entry: ${lost.join(', ')}.`];
}
