/** What a release exported of the made-up files in `fixtures/releases/inputs/exports` still holds after the upgrade. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fixture, homeWith, releases } from './releases.ts';

const keysIn = (bibtex) => bibtex.match(/(?<=^@\w+\{)[^,]+/gm);
const announced = (doctor) =>
  Object.fromEntries([...doctor.matchAll(/(\w+) is now (\w+)/g)].map(([, from, to]) => [from, to]));

/** By release and key. `docs/upgrading.md` announces these under "Cited works". */
const changes = {
  // This release read the .bbl file as plain text.
  '557a6dd': { anon2019bibitem: { title: expect.stringContaining('{Aalto}, A., {Holm}, E.') } },
  '58e9e3c': {
    holm2019aalto: { title: undefined },
    marsh2014: { title: 'Survey Estuary Model' },
    nidal2014: { title: 'Wave Analysis: Methods and Applications' },
    plum1966: { title: 'The diagnosis of silt and mud' },
    sandvik2021: { title: 'Tide Signal Processi' },
    schnabel2010: { title: 'Coastal Geomorpholog' },
    yun2009: { title: 'Case Study Estuaries' },
    'title:22d69bad902d40f7': { title: undefined },
  },
  b35f3e6: { marsh2014: { DOI: '10.4321/secon.2014.695' }, nidal2014: { DOI: '10.4321/b17605' } },
};

describe.each(releases)('a home of release %s with database exports', (release) => {
  const { files, exported, bibtex } = fixture(release, 'exports');

  it('exports the same keys, DOIs and titles, but for those that were announced', async () => {
    const { stemma } = await homeWith(files);
    const replaced = announced((await stemma('doctor')).stdout);
    const now = new Map(
      JSON.parse((await stemma('export --all --format csl-json')).stdout).map((item) => [item.id, item]),
    );
    expect(
      exported
        .map(({ id }) => id)
        .filter((key) => !now.has(key))
        .sort(),
    ).toEqual(Object.keys(replaced));
    for (const { id, DOI, title } of exported) {
      const item = now.get(replaced[id] ?? id);
      expect({ id, DOI: item.DOI, title: item.title }).toEqual({ id, DOI, title, ...changes[release]?.[item.id] });
    }
  });

  it('writes an entry under each key that the release exported', async () => {
    const { stemma } = await homeWith(files);
    const { stdout } = await stemma('export --ids', ...keysIn(bibtex));
    expect(keysIn(stdout).sort()).toEqual(keysIn(bibtex).sort());
  });

  it('appends nothing to the file that the release wrote', async () => {
    const { home, stemma } = await homeWith(files);
    writeFileSync(join(home, 'refs.bib'), bibtex);
    await stemma('export --all --append refs.bib');
    expect(readFileSync(join(home, 'refs.bib'), 'utf8')).toBe(bibtex);
  });
});

describe('keys that an upgrade replaced', () => {
  const { files } = fixture('58e9e3c', 'exports');

  it('are counted by the first command, and named by doctor until --mend', async () => {
    const { stemma } = await homeWith(files);
    expect((await stemma('stats')).stderr).toContain('The upgrade replaced 2 citation keys');
    expect((await stemma('stats')).stderr).toBe('');
    const replaced = { sandvik2007: 'sandvik2021', yun1994: 'yun2009' };
    expect(announced((await stemma('doctor')).stdout)).toEqual(replaced);
    expect(announced((await stemma('doctor --mend')).stdout)).toEqual(replaced);
    expect((await stemma('doctor')).stdout).toBe('Nothing is wrong.\n');
  });

  it('are written once for Biber, as an entry or in ids', async () => {
    const { stemma } = await homeWith(files);
    const keys = async (asked) =>
      (await stemma(`export --format biblatex --ids ${asked}`)).stdout.match(/(?:@book|ids = )\{\w+/g);
    expect(await keys('yun1994')).toEqual(['@book{yun1994', 'ids = {yun2009']);
    expect(await keys('yun1994 yun2009')).toEqual(['@book{yun2009', '@book{yun1994']);
  });
});

it('appends a work whose key the file has for another source of that author and year', async () => {
  const { home, stemma } = await homeWith(fixture('58e9e3c', 'exports').files);
  writeFileSync(
    join(home, 'refs.bib'),
    '@misc{plum1966, author = {Plum, F.}, howpublished = {KELP FORESTS}, year = {1966}}\n',
  );
  expect((await stemma('export --ids plum1966 --append refs.bib')).stderr).toContain('the new entry is plum1966-2');
});
