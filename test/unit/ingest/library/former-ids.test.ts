import { describe, expect, it } from 'vitest';
import { followLibrary } from '../../../../ingest/pipeline/follow-library.ts';
import { record, reference } from '../../../support/evidence.ts';
import { temporaryLibrary, temporaryStores } from '../../../support/temporary-store.ts';

const undecided = { same: [], different: [] };
const citing = record('citing', { title: 'A Survey of Coastal Snails', authors: ['Ann Smith'], year: 2010 });
const raw = 'B. Jones. Shell growth in cold water. In Proc. Molluscs, 1999.';
const misread = { raw, title: 'In Proc. Molluscs', year: 1999 };
const read = { raw, title: 'Shell growth in cold water', authors: ['B. Jones'], year: 1999 };
const other = { title: 'Foraging of limpets at night', authors: ['C. Park'], year: 1987 };

/** Replaces the reference list of the citing paper. @returns the ids of the cited works */
function cite(library, references, more = {}) {
  library.evidence.write({
    records: [citing],
    references: references.map((fields, at) => reference('citing', at + 1, fields)),
    whole: [citing.key],
    decided: undecided,
    ...more,
  });
  return references.map((_, at) => library.papers.citedAt(citing.key, at + 1));
}
const idOf = (library, id) => library.papers.find([id]).get(id)?.id;

describe('the id of a cited work', () => {
  it.each([
    ['is read better', misread, read],
    ['loses a page header', { ...misread, raw: `${raw} 214 Journal of Snails` }, read],
    ['is joined with its other half', { raw: raw.slice(0, 30), title: 'Shell growth in cold' }, read],
    ['has letters corrected', { raw: raw.replace('Shell', 'She11'), title: 'She11 grovth' }, read],
    [
      'has its DOI read whole',
      { raw: '10.1234/shell.99', identifiers: { doi: '10.1234/shell' } },
      { raw: '10.1234/shell.99', identifiers: { doi: '10.1234/shell.99' } },
    ],
  ])('stays an alias, and its key stays, when its reference %s', async (name, before, after) => {
    const stores = await temporaryStores();
    const { library, graph } = stores;
    const place = name.includes('corrected') ? (one) => [one, other] : (one) => [other, one];
    const former = cite(library, [before])[0];
    const key = library.keys.of([former]).get(former);
    await followLibrary(library, graph);
    const now = cite(library, place(after))[place(after).indexOf(after)];
    await followLibrary(library, graph);
    expect(now).not.toBe(former);
    expect((await graph.resolve([former])).get(former)).toBe(now);
    expect(library.keys.of([now]).get(now)).toBe(key);
  });

  it('follows the work through further readings and a better identifier', async () => {
    const library = await temporaryLibrary();
    const ids = [misread, { ...read, title: 'Shell growth' }, read].map((fields) => cite(library, [fields])[0]);
    const own = record('own', {
      title: read.title,
      authors: read.authors,
      year: 1999,
      identifiers: { doi: '10.1234/s' },
    });
    library.evidence.write({ records: [own], references: [], decided: undecided });
    expect(ids.map((id) => idOf(library, id))).toEqual(Array(3).fill('doi:10.1234/s'));
  });

  it.each([
    ['another reference takes its place', read, other],
    [
      'the next volume takes its place',
      { title: 'Handbook of snails and slugs, volume 1' },
      { title: 'Handbook of snails and slugs, volume 2' },
    ],
    [
      'a source gives its text another DOI',
      { raw, identifiers: { doi: '10.1234/a' } },
      { raw, identifiers: { doi: '10.1234/b' } },
    ],
  ])('leads nowhere when %s', async (_, before, after) => {
    const library = await temporaryLibrary();
    const [former] = cite(library, [before]);
    cite(library, [after]);
    expect(idOf(library, former)).toBeUndefined();
  });

  it('names its own work again when evidence gives it again', async () => {
    const { library, graph } = await temporaryStores();
    const [former] = cite(library, [misread]);
    cite(library, [read]);
    await followLibrary(library, graph);
    cite(library, [read, { ...misread, raw: 'In Proc. Molluscs, 1999' }]);
    await followLibrary(library, graph);
    expect([idOf(library, former), (await graph.resolve([former])).get(former)]).toEqual([former, former]);
  });

  it('still applies in a decision that two works are the same', async () => {
    const library = await temporaryLibrary();
    const pair = cite(library, [misread, other]);
    const decided = { same: [pair], different: [] };
    cite(library, [misread, other], { decided, decidedIds: pair });
    expect(new Set(cite(library, [read, other], { decided })).size).toBe(1);
    expect(new Set(cite(library, [read, other, other], { decided })).size).toBe(1);
    expect(new Set(cite(library, [read, other], { decidedIds: pair })).size).toBe(2);
  });

  it('stays an alias when the reference moves to another record', async () => {
    const library = await temporaryLibrary();
    const [former] = cite(library, [misread]);
    const records = [{ ...citing, key: 'test:renamed' }];
    const references = [reference('renamed', 1, read)];
    library.evidence.write({ records, references, removed: [citing.key], decided: undecided });
    expect(library.papers.find([former]).get(former).title).toBe(read.title);
  });
});
