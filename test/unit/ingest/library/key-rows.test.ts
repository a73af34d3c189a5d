import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { exportPapers } from '../../../../graph/export/export-papers.ts';
import { openStoreFile } from '../../../../graph/sqlite/open-file.ts';
import { backUpLibrary, restoreLibrary } from '../../../../ingest/library/backup/backup.ts';
import { keyImported } from '../../../../ingest/library/identity/carry-keys.ts';
import { openLibrary } from '../../../../ingest/library/open-library.ts';
import { libraryPart } from '../../../../ingest/library/schema.ts';
import { record, reference } from '../../../support/evidence.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryFolder, temporaryLibrary } from '../../../support/temporary-store.ts';

const write = (library, change) =>
  library.evidence.write({ records: [], references: [], decided: { same: [], different: [] }, ...change });
const papersOf = (library) => library.papers.described([...library.papers.allIds()]).papers;
const keyOf = (library, name) =>
  library.papers.described(library.papers.ofRecords([`test:${name}`]).map(({ id }) => id)).papers[0]?.citationKey;

const subjects = [
  'currents off Greenland',
  'learning for wave heights',
  'wells in dry valleys',
  'roots of old oaks',
  'sleep among seals',
];
const deep = (at, more = {}, name = String(at)) =>
  record(name, { title: `Deep ${subjects[at]}`, authors: ['A. Chen'], year: 2019, ...more });

it('keeps each key through ingests, better records, merges, own keys, selections, backup and restore', async () => {
  const paper = fc.nat(subjects.length - 1);
  const step = fc.tuple(fc.constantFrom('add', 'add', 'better', 'merge', 'own', 'restore'), paper, paper);
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 6, maxLength: 14 }), async (steps) => {
      let library = await temporaryLibrary();
      const decided = { same: [], different: [] };
      // The model: every key ever seen, oldest first, with the paper that got it; and which papers are one work.
      const given = [];
      let works = subjects.map((_, at) => at);
      const expected = (at) => {
        const keys = given.filter((one) => works[one.at] === works[at]);
        return (keys.find(({ isOwn }) => isOwn) ?? keys[0])?.key;
      };
      for (const [kind, at, other] of steps) {
        if (expected(at) === undefined) {
          write(library, { records: [deep(at)], decided });
          expect(given.map(({ key }) => key)).not.toContain(keyOf(library, at));
          given.push({ at, key: keyOf(library, at) });
        } else if (kind === 'better') {
          const more = { year: 2018, authors: ['Ann Chen-Li'], identifiers: { doi: `10.4321/${at}` } };
          decided.same.push([`test:${at}`, `test:-${at}`]);
          write(library, { records: [deep(at, more, `-${at}`)], decided });
        } else if (kind === 'own') {
          write(library, { records: [deep(at, { citationKey: `Mine${at}` })], decided });
          given.push({ at, key: `Mine${at}`, isOwn: true });
        } else if (kind === 'merge' && expected(other) !== undefined) {
          decided.same.push([`test:${at}`, `test:${other}`]);
          write(library, { decided, decidedIds: decided.same.at(-1) });
          works = works.map((work) => (work === works[other] ? works[at] : work));
        } else if (kind === 'restore') {
          const backup = join(await temporaryFolder(), 'backup.db');
          await backUpLibrary(library.location, backup);
          library = await temporaryLibrary();
          await restoreLibrary(library.location, backup, new Date(0));
        }
        expect(subjects.map((_, each) => keyOf(library, each))).toEqual(subjects.map((_, each) => expected(each)));
        const papers = papersOf(library);
        expect(new Set(papers.map(({ citationKey }) => citationKey)).size).toBe(papers.length);
        const selected = papers.slice(other % papers.length);
        const exported = JSON.parse(exportPapers(selected, 'csl-json'));
        expect(exported.map(({ id }) => id)).toEqual(selected.map(({ citationKey }) => citationKey));
      }
    }),
    { seed: 29, numRuns: 25 },
  );
});

it('gives both papers their keys back when a merge is undone', async () => {
  const library = await temporaryLibrary();
  write(library, { records: [deep(0)] });
  write(library, { records: [deep(1, { identifiers: { doi: '10.4321/1' } })] });
  const pair = ['test:0', 'test:1'];
  write(library, { decided: { same: [pair], different: [] }, decidedIds: pair });
  expect(keyOf(library, 1)).toBe('chen2019deep');
  write(library, { decidedIds: pair });
  expect([keyOf(library, 0), keyOf(library, 1)]).toEqual(['chen2019deep', 'chen2019deepa']);
});

it('reserves the key of a removed paper until it comes back', async () => {
  const library = await temporaryLibrary();
  write(library, { records: [deep(0)] });
  write(library, { removed: ['test:0'], records: [deep(1)] });
  write(library, { records: [deep(0, { identifiers: { doi: '10.4321/0' } })] });
  expect([keyOf(library, 0), keyOf(library, 1)]).toEqual(['chen2019deep', 'chen2019deepa']);
});

it('keeps the key of an entry whose year is corrected', async () => {
  const library = await temporaryLibrary();
  write(library, { records: [deep(0)] });
  write(library, { removed: ['test:0'], records: [deep(0, { year: 2020 }, 'corrected')] });
  expect(keyOf(library, 'corrected')).toBe('chen2019deep');
});

it('keeps the key when a reference or a name is read better', async () => {
  const library = await temporaryLibrary();
  const read = (title, name) => ({
    records: [deep(0, { authors: [name] }, name)],
    references: [reference('x', 1, { raw: 'printed', title })],
  });
  write(library, read('AND LYNCH', 'Chen Ailing'));
  write(library, { ...read('Distributed algorithms', 'Ailing Chen'), removed: ['test:Chen Ailing'] });
  expect(
    papersOf(library)
      .map(({ citationKey }) => citationKey)
      .sort(),
  ).toEqual(['ailing2019deep', 'anonndlynch']);
});

it('follows a renamed own key, and keeps it when the bibliography no longer has one', async () => {
  const library = await temporaryLibrary();
  for (const more of [{}, { citationKey: 'first' }, { citationKey: 'second' }, {}])
    write(library, { records: [deep(0, more)] });
  expect(keyOf(library, 0)).toBe('second');
});

it('lets an own key displace a made key, but not the own key of another paper', async () => {
  const library = await temporaryLibrary();
  write(library, { records: [deep(0)] });
  for (const at of [1, 2]) write(library, { records: [deep(at, { citationKey: 'Chen2019Deep' })] });
  expect([0, 1, 2].map((at) => keyOf(library, at))).toEqual(['chen2019deepa', 'Chen2019Deep', 'chen2019deepb']);
});

it('assigns no key to a bare DOI before its record arrives', async () => {
  const library = await temporaryLibrary();
  const identifiers = { doi: '10.4321/0' };
  write(library, { references: [reference('list', 1, { raw: '10.4321/0', identifiers })] });
  expect(exportPapers(papersOf(library), 'bibtex')).toContain('{doi:10.4321/0,');
  write(library, { records: [deep(0, { identifiers })] });
  expect(keyOf(library, 0)).toBe('chen2019deep');
});

it('keeps the key of an imported paper when a record of it comes and goes', async () => {
  const library = await temporaryLibrary();
  const paper = storedPaper('openalex:W1', { title: 'Currents', year: 2018, authors: [{ name: 'A. Chen' }] });
  library.imports.write(paper.id, 'graph', paper);
  keyImported(library.keys, [paper]);
  write(library, { records: [deep(0, { identifiers: { doi: '10.4321/0', openalex: 'W1' } })] });
  expect(keyOf(library, 0)).toBe('chen2018currents');
  write(library, { removed: ['test:0'] });
  expect(papersOf(library)).toMatchObject([{ id: paper.id, citationKey: 'chen2018currents' }]);
});

it('stores the keys that the release printed when it opens a library without keys', async () => {
  const path = join(await temporaryFolder(), 'stemma.db');
  const released = openStoreFile(path, {
    create: true,
    part: { ...libraryPart, steps: libraryPart.steps.slice(0, 2) },
  });
  released.exec("INSERT INTO library_state VALUES (1, 'id', 7, 7); INSERT INTO line_papers VALUES ('5', 'list', 0)");
  const names = ['Berg A.B.', '王小明', 'A. Chen', 'B. Chen', 'A. Lind', 'B. Lind'];
  for (const [at, name] of names.entries()) {
    const paper = storedPaper(String(at), { title: 'Tides', year: 2019, authors: [{ name }] });
    released.run('INSERT INTO works VALUES (NULL, ?, 0, ?)', [paper.id, JSON.stringify(paper)]);
  }
  released.close();
  const library = openLibrary({ path });
  onTestFinished(() => library.close());
  expect(papersOf(library).map(({ citationKey }) => citationKey)).toEqual(
    'ab2019tides anon2019tides chen2019tidesa chen2019tidesb lind2019tidesa lind2019tides'.split(' '),
  );
  expect(library.notes.since(7).papers).toHaveLength(6);
});
