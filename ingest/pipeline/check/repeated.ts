/** Papers that two lines name. A list that shows its papers twice on purpose, by subject and by year, is left alone; a bibliography has no such arrangement. */

import type { Finding } from '../../../graph/model/finding.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import { isDecorated, normalizeTitle } from '../../titles.ts';
import { type CheckedEntry, type CheckedList, titleOf } from './checked-list.ts';

/** So many papers before and behind a line show whether it stands in such a second arrangement. */
const neighbours = 3;

export function repeated(list: CheckedList): Finding[] {
  const naming = list.entries.filter(isNaming);
  const lines = groupBy(naming, ({ named }) => named!.paper.id);
  const isOneOfMany = (checked: CheckedEntry) => {
    const at = naming.indexOf(checked);
    const others = naming
      .slice(Math.max(0, at - neighbours), at + neighbours + 1)
      .filter(({ named }) => named!.paper.id !== checked.named!.paper.id);
    return others.filter(({ named }) => lines.get(named!.paper.id)!.length > 1).length > others.length / 2;
  };
  const ofOnePaper = [...lines.values()].flatMap(([first, ...others]) =>
    others
      .filter((other) => !areVersions(first!, other) && other.entry.parent !== first!.entry.key)
      .filter(
        (other) =>
          (sectionOf(first!) === sectionOf(other) && other.named!.mention.record !== undefined) ||
          (!isOneOfMany(first!) && !isOneOfMany(other)),
      )
      .map((other, at) => findingOf(list, others.slice(0, at).find((one) => isCopy(one, other)) ?? first!, other)),
  );
  return [...ofOnePaper, ...copies(list)];
}

/** Lines with several papers that stand there twice, word for word. */
function copies(list: CheckedList): Finding[] {
  const firsts = new Map<string, CheckedEntry>();
  return list.entries
    .filter(({ papers }) => papers.length > 1)
    .flatMap((checked) => {
      const first = firsts.get(checked.entry.text);
      if (first === undefined) firsts.set(checked.entry.text, checked);
      return first === undefined ? [] : [findingOf(list, first, checked)];
    });
}

/** A line that links to a project's website names the project, not its paper. */
function isNaming({ named, entry }: CheckedEntry): boolean {
  const [link] = entry.links;
  const isWebsite = link !== undefined && /^https?:\/\/[^/]+\/?$/.test(link.url);
  return named !== null && entry.status === 'matched' && !isWebsite;
}

function findingOf(list: CheckedList, first: CheckedEntry, other: CheckedEntry): Finding {
  const isSame = first.entry.text === other.entry.text;
  const isSameSection = sectionOf(first) === sectionOf(other);
  const [line, formerLine] = [other.entry.line, first.entry.line];
  const key = isSame ? undefined : sharedIdentifier(first.named!.mention, other.named!.mention);
  const excuse = isSameSection ? '' : ', unless both sections are to have it';
  const keep = `keep one of the lines ${formerLine} and ${line}${excuse}`;
  const isMixedUp = key !== undefined && !haveOneTitle(first, other);
  return {
    kind: 'repeated',
    line,
    subject: isMixedUp ? shorten(other.named!.mention.title) : titleOf(other),
    reason: isMixedUp
      ? `it has ${key}, as line ${formerLine} with another title has`
      : `line ${formerLine} names it already`,
    certainty: isSame || isMixedUp ? 'certain' : 'likely',
    proposal: isMixedUp ? `correct the one that is wrong, or ${keep}` : keep,
    edits: isCopy(first, other) ? list.removal(other) : [],
  };
}

function isCopy(first: CheckedEntry, other: CheckedEntry): boolean {
  return first.entry.text === other.entry.text && sectionOf(first) === sectionOf(other);
}

function sectionOf({ entry }: CheckedEntry): string {
  return entry.section.join('\n');
}

/** The conference's and the journal's version, or the short and the extended one, each listed for itself. */
function areVersions(first: CheckedEntry, other: CheckedEntry): boolean {
  const [a, b] = [first.named!.mention, other.named!.mention];
  const haveOwnDois = a.identifiers.doi !== undefined && b.identifiers.doi !== undefined;
  return (haveOwnDois && a.identifiers.doi !== b.identifiers.doi) || isDecorated(a.title) !== isDecorated(b.title);
}

function haveOneTitle({ named: a }: CheckedEntry, { named: b }: CheckedEntry): boolean {
  return normalizeTitle(a!.mention.title) === normalizeTitle(b!.mention.title);
}

function sharedIdentifier(a: PaperMention, b: PaperMention): string | undefined {
  const keys = identifierKeys(b.identifiers);
  return identifierKeys(a.identifiers).find((key) => keys.includes(key));
}
