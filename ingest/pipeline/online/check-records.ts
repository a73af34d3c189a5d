/**
 * Compares an aggregator's records with the registries of their identifiers. OpenAlex has other papers' titles on some famous
 * works, and files others under the DOI and date of a repost. Such a record keeps its id, because citations lead to it.
 */

import type { Scheme } from '../../../graph/model/identifiers.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { distinctWords } from '../../../graph/model/words.ts';
import { authorNames, recordKeys, type SourceRecord } from '../../evidence.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { compareAuthors, toSurnames } from '../../works/compare/surnames.ts';
import { yearOfArxiv } from './arxiv-year.ts';
import type { FoundWorks } from './found-works.ts';
import type { Stages } from './stages.ts';

interface Checking {
  readonly found: FoundWorks;
  readonly stages: Stages;
  readonly signal: AbortSignal | undefined;
}

/** Titles of one work share this much of the shorter one's words. */
const minSharedWords = 0.4;
/** Years after the arXiv version from which another preprint is a repost, and from which any record is. */
const repostAfter = { preprint: 2, any: 8 };

/** @param limit how many arXiv ids are looked up, those of the most cited records first */
export async function checkRecords(
  records: readonly SourceRecord[],
  sources: readonly MetadataSource[],
  checking: Checking,
  limit = 1000,
): Promise<void> {
  const { found } = checking;
  const open = [...new Set(records.map(({ key }) => found.records.get(key)!))]
    .filter((record) => record.overruled === undefined && found.sourceOf(record)?.capabilities.needsChecking === true)
    .sort((a, b) => (b.reportedCitationCount ?? 0) - (a.reportedCitationCount ?? 0) || (a.key < b.key ? -1 : 1));
  const ids = open.flatMap((record) => keyOf(record, 'arxiv') ?? []).slice(0, limit);
  const preprints = await registered('arxiv', ids, sources, checking);
  const preprintOf = (record: SourceRecord) => preprints.get(keyOf(record, 'arxiv') ?? '');
  const suspects = open.filter((record) => contradicts(record, preprintOf(record)));
  const dois = suspects.flatMap((record) => keyOf(record, 'doi') ?? []);
  const published = await registered('doi', dois, sources, checking);
  for (const record of open) {
    const doi = keyOf(record, 'doi') ?? '';
    const isRegistry = (other: SourceRecord) => found.sourceOf(other)?.capabilities.registers !== undefined;
    const right = corrected(record, preprintOf(record), published.get(doi) ?? found.withKey(doi).find(isRegistry));
    if (right !== record) found.correct(right);
  }
}

function keyOf(record: SourceRecord, scheme: Scheme): string | undefined {
  return recordKeys(record).find((key) => key.startsWith(`${scheme}:`));
}

/** The registries' records by key. They only serve the comparison, and are not stored. */
async function registered(
  scheme: Scheme,
  keys: readonly string[],
  sources: readonly MetadataSource[],
  { stages, signal }: Checking,
): Promise<Map<string, SourceRecord>> {
  const records = new Map<string, SourceRecord>();
  for (const source of sources.filter(({ capabilities }) => capabilities.registers?.includes(scheme))) {
    const open = keys.filter((key) => !records.has(key));
    if (open.length === 0) break;
    const planned = source.planner?.lookUp(open);
    const answers = await stages.measure('look-up', source, planned, () => source.lookUp(open, signal));
    for (const [key, [record]] of answers) records.set(key, record!);
  }
  return records;
}

function corrected(record: SourceRecord, preprint?: SourceRecord, published?: SourceRecord): SourceRecord {
  // A paper may get a new title when it is published.
  const isRetitled = preprint !== undefined && published !== undefined && haveSameAuthors(preprint, published);
  if (preprint !== undefined && contradicts(record, preprint) && !isRetitled) {
    return describedBy(withoutDoi(record), preprint);
  }
  const posted = yearOfArxiv(keyOf(record, 'arxiv')?.slice('arxiv:'.length));
  if (posted !== null && isRepost(record, posted, preprint)) {
    const { print: _, ...rest } = withoutDoi(record);
    const overruled = { by: preprint?.source ?? 'arxiv', title: record.title, year: record.year };
    return {
      ...rest,
      year: posted,
      publishedOn: preprint?.publishedOn ?? null,
      venue: null,
      type: 'article',
      overruled,
    };
  }
  return published !== undefined && contradicts(record, published) ? describedBy(record, published) : record;
}

function isRepost({ year, type, identifiers }: SourceRecord, posted: number, preprint?: SourceRecord): boolean {
  // The authors themselves named this DOI at arXiv.
  if (identifiers.doi !== undefined && identifiers.doi === preprint?.identifiers.doi) return false;
  return (year ?? 0) - posted >= (type === 'article' || type === 'document' ? repostAfter.preprint : repostAfter.any);
}

function withoutDoi({ identifiers: { doi: _, ...identifiers }, aliases, ...rest }: SourceRecord): SourceRecord {
  const kept = aliases?.filter((key) => !key.startsWith('doi:')) ?? [];
  return { ...rest, identifiers, ...(kept.length > 0 && { aliases: kept }) };
}

/** Keywords, pages, copies and a retraction belong to the wrong description, and go with it. */
function describedBy(record: SourceRecord, right: SourceRecord): SourceRecord {
  const { notes: _notes, print: _print, retracted: _retracted, copies: _copies, ...rest } = record;
  const { title, authors, year, publishedOn, venue, type, abstract, url } = right;
  const overruled = { by: right.source, title: record.title, year: record.year };
  return { ...rest, title, authors, year, publishedOn, venue, type, abstract, url, overruled };
}

function contradicts(record: SourceRecord, registry: SourceRecord | undefined): boolean {
  return registry !== undefined && sharedWords(record.title, registry.title) < minSharedWords;
}

/** The share of the shorter title's words that the other has too; 1 if one of them has none. */
function sharedWords(a: string, b: string): number {
  const [one, other] = [distinctWords(a), distinctWords(b)];
  const fewer = Math.min(one.length, other.length);
  return fewer === 0 ? 1 : one.filter((word) => other.includes(word)).length / fewer;
}

function haveSameAuthors(a: SourceRecord, b: SourceRecord): boolean {
  return compareAuthors(toSurnames(authorNames(a.authors)), toSurnames(authorNames(b.authors))).share >= 0.5;
}

/** A sentence on each record that was corrected. */
export function describeCorrections(records: readonly SourceRecord[]): string[] {
  const sentences = records.flatMap(({ source, title, year, overruled }) => {
    if (overruled === undefined) return [];
    const fault =
      overruled.title === title
        ? `dates it ${overruled.year}, as a repost, instead of ${year}`
        : `calls it "${shorten(overruled.title, 60)}"`;
    return `Corrected from ${overruled.by}: "${shorten(title, 60)}"; ${source} ${fault}.`;
  });
  return [...new Set(sentences)].sort();
}
