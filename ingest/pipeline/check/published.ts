/** Lines that name a paper as a preprint, though it has appeared since. */

import type { Finding } from '../../../graph/model/finding.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import { type CheckedList, titleOf } from './checked-list.ts';
import { preprintServer } from './field-agreement.ts';
import type { Witness } from './witnesses.ts';

const publishedTypes: ReadonlySet<string> = new Set(['article-journal', 'paper-conference', 'chapter', 'book']);

export function published(list: CheckedList): Finding[] {
  return list.entries.flatMap((checked): Finding[] => {
    const { named, entry } = checked;
    if (named === null) return [];
    const records = list.recordsOf(named.paper.id);
    const version = isNamedAsPreprint(named.mention, records) ? publishedVersion(records) : undefined;
    if (version === undefined || version.identifiers.doi === named.mention.identifiers.doi) return [];
    const { venue, year, identifiers } = version;
    const where = [venue, year !== null && venue?.includes(String(year)) !== true ? year : null]
      .filter((part) => part !== null)
      .join(' ');
    if (venue !== null && entry.text.toLowerCase().includes(venue.toLowerCase())) return [];
    const address = `https://doi.org/${identifiers.doi}`;
    return [
      {
        kind: 'published',
        line: entry.line,
        subject: titleOf(checked),
        reason: `the line names the preprint; it has appeared in ${where} (${version.source})`,
        certainty: 'certain',
        proposal: `name the published version: ${address}`,
        edits: list.editAfterTitle(checked, {
          markdown: `[${where.replace(/[[\]]/g, '')}](${encodeURI(address)})`,
          html: `<a href="${encodeURI(address)}">${where.replace(/[<>&]/g, '')}</a>`,
          text: `${where}, ${address}`,
        }),
      },
    ];
  });
}

function isNamedAsPreprint({ identifiers, venue }: PaperMention, records: readonly Witness[]): boolean {
  const isPrinted = venue !== null && !preprintServer.test(venue);
  if (isPrinted) return false;
  if (identifiers.doi === undefined) return identifiers.arxiv !== undefined;
  // Other sources file the published DOI on the record of a preprint.
  return records.some(({ key, type }) => key === `crossref:${identifiers.doi}` && type === 'article');
}

/** The first that has a DOI of its own and a place where it appeared. */
function publishedVersion(records: readonly Witness[]): Witness | undefined {
  return records
    .filter(({ type, venue, identifiers: { doi } }) => {
      const isPublished = publishedTypes.has(type) && venue !== null && !preprintServer.test(venue);
      return isPublished && doi !== undefined && !doi.startsWith('10.48550/');
    })
    .sort((a, b) => (a.year ?? 9999) - (b.year ?? 9999) || (a.key < b.key ? -1 : 1))[0];
}
