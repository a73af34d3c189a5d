/** Joins what a run found with what earlier runs stored. Runs inside the transaction that writes the result. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { Evidence, SourceRecord, SourceReference } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { OnlineFindings } from './find-online.ts';
import { referenceTo } from './follow-references.ts';

const referencesAtOnce = 5_000;

/** The evidence to write, with the citations between new and stored papers in both directions. */
export function joinStored(library: Library, online: OnlineFindings): Evidence {
  const stored = library.evidence.records(online.edge.map(({ key }) => key));
  const records = [...online.edge.map((record) => keepFuller(record, stored.get(record.key))), ...online.records];
  const found = new Map(records.map((record) => [record.key, record]));
  const linked: SourceReference[] = library.pending
    .take([...found.keys()])
    .map(([cited, citing, position]) => referenceTo(found.get(cited)!, citing, position));
  for (const part of chunks(online.pending ?? [], referencesAtOnce)) {
    const known = library.evidence.records(part.map(([cited]) => cited));
    const recordOf = (key: string) => found.get(key) ?? known.get(key);
    for (const [cited, citing, position] of part) {
      const record = recordOf(cited);
      if (record !== undefined) linked.push(referenceTo(record, citing, position));
    }
    library.pending.add(part.filter(([cited]) => recordOf(cited) === undefined));
  }
  return { records, references: [...linked, ...online.references] };
}

/** A record from the edge of a run does not replace one that says more; it only brings a newer citation count. */
function keepFuller(edge: SourceRecord, stored: SourceRecord | undefined): SourceRecord {
  if (stored === undefined || (stored.referencesStatus !== 'known' && edge.referencesStatus !== 'unknown')) return edge;
  const { reportedCitationCount } = edge;
  return reportedCitationCount === undefined ? stored : { ...stored, reportedCitationCount };
}
