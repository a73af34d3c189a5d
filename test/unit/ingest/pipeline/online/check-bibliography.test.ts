import { applyPatch } from 'diff';
import { expect, it } from 'vitest';
import { patchOf } from '../../../../../ingest/pipeline/check/patch.ts';
import { mockHosts } from './mock-hosts.ts';

const titles = [
  'Salt Wedges in Tidal Rivers of the North',
  'Oyster Reefs as Living Breakwaters',
  'Counting Eels by Their Environmental Traces',
  'Sediment Budgets for Drowned Estuaries',
  'Marsh Retreat Under Rising Seas',
  'Crab Burrows Weaken Creek Banks',
  'Coastal Meadows Store Blue Carbon',
  'Storm Surges Reshape Barrier Islands',
];
const papers = titles.map((title, at) => ({
  ...{ title, authors: ['Anna Berg', 'Samir Noor'], year: 2011, doi: `10.4321/ml.${at}` },
  ...{ venue: 'Mud Letters', type: 'article-journal' },
}));

function entry(at, changed = {}) {
  const right = { title: titles[at], author: 'Berg, Anna and Noor, Samir', journal: 'Mud Letters', year: 2011 };
  const fields = Object.entries({ ...right, doi: `10.4321/ml.${at}`, ...changed }).filter(([, value]) => value);
  return `@article{k${at},\n${fields.map(([name, value]) => `  ${name} = {${value}},\n`).join('')}}\n`;
}

it('a bibliography is verified against the hosts, within their limits, and the patch makes it right', async () => {
  const hosts = await mockHosts(papers);
  const unknown = entry(8, { title: 'Zebra Crossings in Ancient Carthage', doi: null });
  const software = '@software{tool, title={Mudflat Toolbox}, author={Berg, Anna}, year=2020}\n';
  const text = [
    entry(0, { author: 'Berg, A. and others', journal: 'Mud Lett.', doi: null }),
    entry(1, { doi: '10.4321/ml.0' }),
    entry(2, { author: 'Berg, Anna and\n    Holm, Eva' }),
    entry(3, { journal: 'Journal of Glaciology' }),
    entry(4, { year: 2015 }),
    entry(5, { doi: '10.4321/nowhere' }),
    entry(6, { title: 'Coastal Meadows Release Blue Carbon' }),
    entry(7, { author: 'Smith, John and Doe, Jane', doi: null }),
    unknown,
    software,
  ].join('');
  const { findings, summary, log, stored, online } = await hosts.checkText('thesis.bib', text);
  expect(findings.map(({ kind, reason }) => [kind, reason.replace(/crossref|openalex|s2/, 'SOURCE')])).toEqual([
    ['other-paper', `doi:10.4321/ml.0 leads to "${titles[0]}" (SOURCE)`],
    ['wrong-authors', 'the entry says Eva Holm; SOURCE has Samir Noor'],
    ['wrong-venue', 'the entry says "Journal of Glaciology"; SOURCE has "Mud Letters"'],
    ['wrong-year', 'the entry says 2015; SOURCE has 2011'],
    ['wrong-identifier', 'the entry says doi:10.4321/nowhere; SOURCE has doi:10.4321/ml.5'],
    ['misspelt-title', `the entry says "Coastal Meadows Release Blue Carbon"; SOURCE has "${titles[6]}"`],
    ['wrong-authors', 'the entry says John Smith, Jane Doe; SOURCE has Anna Berg, Samir Noor'],
    ['unresolved', 'not found: no source has this title by these authors'],
  ]);
  expect(summary).toMatchObject({ confirmed: 1, differing: 7, notFound: 1 });
  expect([stored, online.missing, log.filter(({ status }) => status === 429)]).toEqual([
    { works: 0, lists: 0 },
    [],
    [],
  ]);
  expect(log.length).toBeLessThanOrEqual(40);

  const edits = findings.flatMap((finding) => finding.edits);
  const patched = applyPatch(text, patchOf(text, 'thesis.bib', edits));
  expect(patched).toContain([1, 2, 3, 4, 5, 6].map((at) => entry(at)).join(''));
  const again = await hosts.checkText('thesis.bib', patched);
  expect(again.summary).toMatchObject({ confirmed: 8, differing: 0, notFound: 1 });
});

it('resolve looks lines up as an ingest does: past a wrong DOI, and with one search for equal lines', async () => {
  const hosts = await mockHosts(papers);
  const wrong = `E. Holm and S. Noor. ${titles[1]}. Mud Letters, 2011. doi:10.4321/ml.0`;
  const { lines, log } = await hosts.resolve([wrong, ...Array(20).fill(titles[2])]);
  expect(lines.map(({ paper }) => paper?.id)).toEqual(['doi:10.4321/ml.1', ...Array(20).fill('doi:10.4321/ml.2')]);
  expect(log.length).toBeLessThan(15);
});
