/**
 * Lines that an ingest left open though a collection at hand knows the paper: they misspell its title, or give it another
 * year. Nothing is said of a line whose authors are other people's.
 */

import type { Finding } from '../../../graph/model/finding.ts';
import { fold } from '../../../graph/model/folding.ts';
import { surname } from '../../../graph/model/name-parts.ts';
import { describePaper } from '../../../graph/model/paper-label.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { PaperMention } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { sourceCandidates } from '../resolve/candidates.ts';
import { resolveMention } from '../resolve/resolve-mention.ts';
import type { CheckedEntry, CheckedList } from './checked-list.ts';
import { isYearSlip, titleSlips } from './title-slips.ts';

/** From here on a title by the same people may be the one that is meant. */
const leastAlike = 0.7;
const mostCompared = 3;

export interface NearMisses {
  readonly findings: readonly Finding[];
  /** What entries mean, as far as it is known. */
  readonly known: ReadonlyMap<CheckedEntry, SourceRecord>;
}

/** @param sources collections at hand */
export async function nearMisses(
  list: CheckedList,
  open: readonly CheckedEntry[],
  sources: readonly MetadataSource[],
): Promise<NearMisses> {
  const findings: Finding[] = [];
  const known = new Map<CheckedEntry, SourceRecord>();
  for (const checked of open) {
    const [mention, ...others] = checked.item.mentions;
    if (mention === undefined || mention.title === '' || others.length > 0) continue;
    const found = await nearest(checked, mention, sources);
    if (found === null) continue;
    known.set(checked, found.record);
    findings.push(
      ...(found.isSure ? differences(list, checked, mention, found.record) : [guess(checked, found.record)]),
    );
  }
  return { findings, known };
}

async function nearest(
  { entry }: CheckedEntry,
  mention: PaperMention,
  sources: readonly MetadataSource[],
): Promise<{ readonly record: SourceRecord; readonly isSure: boolean } | null> {
  for (const source of sources) {
    const { id, candidates } = await resolveMention(mention, entry.kind, sourceCandidates(source));
    const likely = candidates.toSorted((a, b) => b.score - a.score).slice(0, mostCompared);
    const alike = likely.filter(({ score }) => score >= leastAlike).map((candidate) => candidate.id);
    for (const key of id === null ? alike : [id]) {
      const record = await source.record(key);
      if (record === undefined) continue;
      const people = agreement(mention, record);
      if (people === 'others') continue;
      if (id !== null || titleSlips(mention.title, record.title) !== null) return { record, isSure: true };
      if (people === 'same') return { record, isSure: false };
    }
  }
  return null;
}

function agreement({ authors }: PaperMention, record: SourceRecord): 'same' | 'others' | 'unknown' {
  if (authors.length === 0 || record.authors.length === 0) return 'unknown';
  const own = new Set(record.authors.map(({ name }) => fold(surname(name))));
  const shared = authors.filter((name) => own.has(fold(surname(name)))).length;
  return shared >= authors.length / 2 ? 'same' : 'others';
}

function differences(
  list: CheckedList,
  checked: CheckedEntry,
  { title, year }: PaperMention,
  record: SourceRecord,
): Finding[] {
  const slips = titleSlips(title, record.title) ?? [];
  const about = { line: checked.entry.line, subject: shorten(record.title), certainty: 'likely' } as const;
  const misspelt: Finding = {
    ...about,
    kind: 'misspelt-title',
    reason: `the line says ${slips.map(({ word }) => `"${word}"`).join(' and ')}`,
    proposal: `write ${slips.map(({ right }) => `"${right}"`).join(' and ')}`,
    edits: slips.flatMap(({ word, right }) => list.edit(checked, word, right)),
  };
  const isWrong = year !== null && record.year !== null && record.type !== 'book' && isYearSlip(year, record.year);
  const misdated: Finding = {
    ...about,
    kind: 'wrong-year',
    reason: `the line says ${year}; it is of ${record.year}`,
    proposal: `write ${record.year}`,
    edits: list.edit(checked, String(year), String(record.year)),
  };
  return [...(slips.length > 0 ? [misspelt] : []), ...(isWrong ? [misdated] : [])];
}

function guess({ entry: { line, text } }: CheckedEntry, record: SourceRecord): Finding {
  return {
    kind: 'unresolved',
    line,
    subject: shorten(text),
    reason: `no paper of this title is known; the same authors wrote ${describePaper(record)}`,
    certainty: 'open',
    proposal: 'if that is meant, correct title and year; else add a DOI, or settle it with `stemma review`',
    edits: [],
  };
}
