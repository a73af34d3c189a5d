/** What a work's records say of where it was printed and of what helps a reader, as one. Pure. */
import type { PrintDetails, ReaderNotes } from '../../../graph/model/paper.ts';
import type { SourceRecord } from '../../evidence.ts';

/**
 * From the first record that has some, completed by others of the same DOI: another version was printed elsewhere. Tags and
 * notes count whichever version they were written for.
 */
export function combinePrint(records: readonly SourceRecord[]): { print?: PrintDetails } {
  const first = records.find(({ print }) => print !== undefined);
  if (first === undefined) return {};
  const alike = records.filter(({ identifiers }) => identifiers.doi === first.identifiers.doi);
  const more = firstOfEach(records.map(({ print }) => print?.more));
  const isAny = Object.keys(more).length > 0;
  return { print: { ...firstOfEach([first, ...alike].map(({ print }) => print)), ...(isAny ? { more } : {}) } };
}

/** Each field from the first record that has it. Notes from a bibliography file go before those of an API. */
export function combineNotes(records: readonly SourceRecord[]): { notes?: ReaderNotes } {
  const notes = records.flatMap((record) => record.notes ?? []);
  if (notes.length === 0) return {};
  const isWritten = ({ adds, addsSource }: ReaderNotes) =>
    adds !== undefined && (addsSource === undefined || addsSource === 'model');
  const ranked = [...notes.filter(isWritten), ...notes.filter((one) => !isWritten(one))];
  const { addsSource: _, ...combined } = firstOfEach(ranked);
  const addsSource = ranked.find(({ adds }) => adds !== undefined)?.addsSource;
  return { notes: { ...combined, ...(addsSource === undefined ? {} : { addsSource }) } };
}

function firstOfEach<T extends object>(parts: readonly (T | undefined)[]): T {
  return Object.assign({}, ...parts.toReversed()) as T;
}
