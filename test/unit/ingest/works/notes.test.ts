import { describe, expect, it } from 'vitest';
import type { SourceRecord } from '../../../../ingest/evidence.ts';
import { combineNotes, combinePrint } from '../../../../ingest/works/paper/notes.ts';
import { paperRecord } from '../../../support/store-fixtures.ts';

const record = (key: string, fields: Partial<SourceRecord>) => paperRecord(key, '', fields);

describe('notes of a work', () => {
  it('come from the first record that has each; a written sentence goes before an attributed one', () => {
    const s2 = record('s2:1', { notes: { adds: 'We show …', addsSource: 'Semantic Scholar', topics: ['Paxos'] } });
    const own = record('bundled:1', { notes: { adds: 'Consensus made easy to follow', level: 2 } });
    const expected = { adds: 'Consensus made easy to follow', level: 2, topics: ['Paxos'] };
    expect(combineNotes([s2, own])).toEqual({ notes: expected });
    expect(combineNotes([own, s2])).toEqual({ notes: expected });
    expect(combineNotes([s2])).toEqual({ notes: s2.notes });
    expect(combineNotes([record('a:1', {})])).toEqual({});
  });
});

describe('print details of a work', () => {
  it('are completed by records of the same DOI, never by another version', () => {
    const journal = record('crossref:1', { identifiers: { doi: '10.1/j' }, print: { volume: '16', pages: '133-169' } });
    const same = record('openalex:1', { identifiers: { doi: '10.1/j' }, print: { volume: '17', publisher: 'ACM' } });
    const report = record('dblp:1', { identifiers: { doi: '10.1/r' }, print: { issue: '49' } });
    expect(combinePrint([journal, report, same])).toEqual({
      print: { volume: '16', pages: '133-169', publisher: 'ACM' },
    });
    expect(combinePrint([])).toEqual({});
  });
});
