/** The records against which entries are verified: those of sources, imports and the demo, never those of a user's list. */
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { isFromSource, type SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';

export type Witness = Omit<SourceRecord, 'provenance'>;

export function witnessesOf(library: Library, { id, identifiers }: StoredPaper): Witness[] {
  const imported = library.imports.described([...new Set([id, ...identifierKeys(identifiers)])]);
  return [
    ...library.papers.recordsOf(id).filter(isFromSource),
    ...[...imported].map(([key, paper]) => ({ ...paper, key })),
  ];
}
