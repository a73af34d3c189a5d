/**
 * Years that no version of a paper can have. A report comes before its conference and a journal's version years after, and
 * sources know the later ones better: an earlier year is wrong only when the line links to the very version that has another.
 */

import type { Finding } from '../../../graph/model/finding.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import { yearOfArxiv } from '../online/arxiv-year.ts';
import { type CheckedList, titleOf } from './checked-list.ts';
import { isYearSlip } from './title-slips.ts';

/** Share of the papers citing a work that print the year from which it counts as one of its years. */
const leastShare = 0.1;
const mostStrings = 300;
/** A year more or less is the difference between a conference and its proceedings. */
const leastApart = 2;
/** An earlier version is so many years older at most. */
const earlierVersion = 5;
/** Records and reference lists that speak of the paper. */
const leastWitnesses = 3;

export function wrongYear(list: CheckedList): Finding[] {
  return list.entries.flatMap((checked): Finding[] => {
    const { named, entry } = checked;
    const year = named?.mention.year ?? null;
    if (named === null || year === null || named.paper.type === 'book') return [];
    const witnesses = list.recordsOf(named.paper.id).length + list.stringsTo(named.paper.id, leastWitnesses).length;
    const linked = linkedYear(list, named.paper.id, named.mention);
    const years = [...yearsOf(list, named.paper.id, named.paper.identifiers.arxiv)].sort((a, b) => a - b);
    const [first] = years;
    if (first === undefined || years.some((one) => Math.abs(one - year) < leastApart)) return [];
    const mayBeEarlier = year < first && first - year <= earlierVersion;
    const right = linked ?? named.paper.year ?? first;
    const isDoubted = witnesses < leastWitnesses && !isYearSlip(year, right);
    if (linked === null && (mayBeEarlier || isDoubted)) return [];
    return [
      {
        kind: 'wrong-year',
        line: entry.line,
        subject: titleOf(checked),
        reason: `the line says ${year}; it is of ${years.join(' or ')}`,
        certainty: linked === null ? 'likely' : 'certain',
        proposal: `write ${right}`,
        edits: list.edit(checked, String(year), String(right)),
      },
    ];
  });
}

/** The year of the version to which the line itself links. */
function linkedYear(list: CheckedList, paper: string, { identifiers }: PaperMention): number | null {
  const isLinked = ({ doi, arxiv }: PaperMention['identifiers']) =>
    (doi !== undefined && doi === identifiers.doi) || (arxiv !== undefined && arxiv === identifiers.arxiv);
  return list.recordsOf(paper).find((record) => record.year !== null && isLinked(record.identifiers))?.year ?? null;
}

function yearsOf(list: CheckedList, paper: string, arxiv: string | undefined): Set<number> {
  const own = list.recordsOf(paper).flatMap(({ year, publishedOn }) => {
    return [year, publishedOn === null ? null : Number(publishedOn.slice(0, 4))];
  });
  const printed = list.stringsTo(paper, mostStrings).flatMap(({ year }) => year ?? []);
  const usual = printed.filter((year) => printed.filter((one) => one === year).length >= leastShare * printed.length);
  // One string alone may be a misprint.
  const known = [...own, yearOfArxiv(arxiv), ...(own.length > 0 || printed.length > 2 ? usual : [])];
  return new Set(known.filter((year) => year !== null));
}
