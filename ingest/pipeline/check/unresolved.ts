/**
 * Lines that name a paper or book which nobody could find, or for which there are several. Nothing is said where the list is
 * right and only sources know too little: a book in a shop, an article on the web, a title that is known as it is printed.
 */

import type { Finding } from '../../../graph/model/finding.ts';
import { fold } from '../../../graph/model/folding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { MatchCandidate } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import type { PartsMissing } from '../online/parts-missing.ts';
import type { CheckedEntry } from './checked-list.ts';

/** From here on a title is worth a look. */
const near = 0.85;

export function isOpen({ entry }: CheckedEntry): boolean {
  return entry.status === 'ambiguous' || entry.status === 'unresolved';
}

/** Those for which every source gave an answer: what is unknown offline may be known to all others. */
export function lookedUp(
  open: readonly CheckedEntry[],
  { missing, noNetwork, notAsked }: PartsMissing,
): CheckedEntry[] {
  if (noNetwork || notAsked > 0) return [];
  const unanswered = new Set(missing.flatMap(({ subjects }) => subjects));
  return open.filter(({ entry, item }) => {
    const asked = item.mentions.flatMap(({ title, identifiers }) => [title, ...identifierKeys(identifiers)]);
    return ![entry.evidence.query, ...asked].some((subject) => unanswered.has(subject));
  });
}

/** Sources seldom have theses, reports, software and web pages. */
const catalogued: ReadonlySet<string> = new Set(['article-journal', 'paper-conference', 'article', 'chapter', 'book']);

/** @param checked an entry for which every source answered, and none has a record */
export function unresolved(checked: CheckedEntry): Finding[] {
  const { line, text, links, evidence } = checked.entry;
  const [mention] = checked.item.mentions;
  const record = mention?.record;
  if (record ? !catalogued.has(record.type) : isFoundByLink(checked) || (isOpen(checked) && isPrintedRight(checked)))
    return [];
  const about = {
    kind: 'unresolved',
    line,
    subject: shorten(record?.title ?? text),
    certainty: 'open',
    edits: [],
  } as const;
  if (!isOpen(checked)) {
    const asked = [
      ...(mention?.title ? ['this title by these authors'] : []),
      ...identifierKeys(mention?.identifiers ?? {}),
    ];
    return [
      {
        ...about,
        reason: `not found: no source has ${asked.join(', or ')}`,
        proposal: 'compare it with the publication',
      },
    ];
  }
  if (/^https?:\S+$/.test(text))
    return [
      {
        ...about,
        reason: 'it has no title, and no source knows the address',
        proposal: 'write its title beside the link',
      },
    ];
  const proposal = `${links.length === 0 ? 'add its DOI or a link to it' : 'check the title'}, or settle it with \`stemma review\``;
  return [
    { ...about, reason: `not found: no source knows a paper of this title${nearest(evidence.candidates)}`, proposal },
  ];
}

/** Few sources know books, and none knows articles on the web. */
function isFoundByLink({ entry: { links, kind }, item }: CheckedEntry): boolean {
  if (links.length === 0 || kind === 'book') return links.length > 0;
  const isPaper = links.some(({ role }) => role === 'paper' || role === 'pdf');
  return !isPaper && item.mentions.every(({ authors, year }) => authors.length === 0 && year === null);
}

/** The line has the whole title of a known paper; that it may mean another is nobody's mistake. */
function isPrintedRight({ entry: { text, evidence } }: CheckedEntry): boolean {
  const words = ` ${fold(text)} `;
  return evidence.candidates.some(({ title }) => title.includes(' ') && words.includes(` ${fold(title)} `));
}

function nearest(candidates: readonly MatchCandidate[]): string {
  const titles = candidates.filter(({ score }) => score >= near).map(({ title }) => `"${shorten(title, 60)}"`);
  const different = [...new Set(titles)].slice(0, 2);
  return different.length === 0 ? '' : `; alike: ${different.join(', ')}`;
}
