/** Links that are dead, lead elsewhere, or have moved for good. */

import type { Finding } from '../../../graph/model/finding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { linkIdentifiers } from '../../read/links/link-identifiers.ts';
import type { LinkAnswer } from './ask-links.ts';
import { type CheckedEntry, type CheckedList, titleOf } from './checked-list.ts';

/** Hosts that keep their addresses for good. */
const persistent = /(?:^|\.)(?:doi\.org|handle\.net|purl\.org|arxiv\.org)$/;

/** Addresses of the list's entries that need asking, each once: a DOI that led to a paper is no dead link. */
export function addressesOf({ entries }: CheckedList): string[] {
  const urls = entries.flatMap(({ entry, papers }) => {
    const web = entry.links.filter(({ url }) => /^https?:\/\//i.test(url) && URL.canParse(url));
    return web.filter(({ url }) => papers.length === 0 || !persistent.test(new URL(url).host)).map(({ url }) => url);
  });
  return [...new Set(urls)];
}

export function links(list: CheckedList, answers: ReadonlyMap<string, LinkAnswer>): Finding[] {
  const told = new Set<string>();
  return list.entries.flatMap((checked) =>
    checked.entry.links.flatMap(({ url }) => {
      const answer = answers.get(url);
      if (answer === undefined || told.has(url)) return [];
      told.add(url);
      return findingOf(list, checked, url, answer) ?? [];
    }),
  );
}

function findingOf(list: CheckedList, checked: CheckedEntry, url: string, answer: LinkAnswer): Finding | null {
  const link = `the link of "${titleOf(checked)}"`;
  const finding = { line: checked.entry.line, subject: url, certainty: 'certain' } as const;
  const dead = (reason: string): Finding => {
    const archived = `https://web.archive.org/web/${url}`;
    const edits = list.editAddress(url, archived);
    return { ...finding, kind: 'dead-link', reason, proposal: `perhaps ${archived} (not checked)`, edits };
  };
  if (answer.is === 'gone') return dead(`${link} is dead: ${answer.why}`);
  if (answer.is === 'unknown' || answer.to === null) return null;
  if (isFrontPage(answer.to) && !isFrontPage(url)) {
    return { ...dead(`${link} leads to the front page of ${new URL(answer.to).host}`), certainty: 'likely' };
  }
  if (!answer.forGood || isSamePlace(url, answer.to)) return null;
  const edits = list.editAddress(url, answer.to);
  return {
    ...finding,
    kind: 'moved-link',
    reason: `${link} has moved for good`,
    proposal: `write ${answer.to}`,
    edits,
  };
}

function isFrontPage(address: string): boolean {
  const { pathname, search } = new URL(address);
  return /^\/(?:index\.\w+|home\/?|[a-z]{2}(?:-[a-z]{2})?\/?)?$/i.test(pathname) && search === '';
}

/** The same page in another spelling, or two addresses of one paper. */
function isSamePlace(from: string, to: string): boolean {
  const plain = (address: string) => {
    const { host, pathname, search } = new URL(address);
    return `${host.replace(/^www\./, '')}${pathname.replace(/\/+$/, '')}${search}`.toLowerCase();
  };
  const keys = new Set(identifierKeys(linkIdentifiers(from).identifiers));
  const isPersistent = persistent.test(new URL(from).host);
  const isSamePaper = identifierKeys(linkIdentifiers(to).identifiers).some((key) => keys.has(key));
  return isPersistent || isSamePaper || plain(from) === plain(to);
}
