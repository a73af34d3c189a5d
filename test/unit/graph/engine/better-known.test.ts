/** A name means the much-cited work, also where only a stray reference to it has the title or the year. */
import { afterAll, expect, it } from 'vitest';
import { labelOf, openEngine } from '../../../../graph/index.ts';
import { readableTitle } from '../../../../graph/model/paper-label.ts';
import { storedPaper, storeWith } from './small-graph.ts';

const work = (id, author, year, title, more) => ({
  id: `x:${id}`,
  authors: [{ name: author }],
  year,
  title,
  status: 'stub',
  ...more,
});
const [untitled, book] = [{ titleStatus: 'missing' }, { type: 'book' }];
const works = [
  work('net', 'O. Ronne', 2015, 'Ronne 2015, Lect Notes 9351', untitled),
  work('stray', 'O. Ronne', 2015, 'Y-Net: Networks for Cell Segmentation', book),
  work('other', 'O. Ronne', 2015, 'Brewing beer at home', book),
  work('bare', 'O. Ronne', 2015, 'Ronne 2015', untitled),
  work('bare2', 'P. Ronne', 2015, 'Ronne 2015', untitled),
  work('record', 'Q. Ronne', 2015, 'A small study of very large kidney stones', { status: 'full' }),
  work('logic', 'M. Olsen', 1971, 'The Logic of Groups', book),
  work('later', 'M. Olsen', 1982, 'The Rise of Nations', book),
  work('note', 'M. Olsen', 1965, 'Olsen 1965, Mimeo', untitled),
  work('gan', 'K. Gan', 2019, 'Wrist fractures in children and adults', { status: 'full' }),
];
const citers = Array.from({ length: 20 }, (_, at) =>
  work(`c${at}`, `A. Writer${at}`, 2020, `Cell segmentation with a GAN at site${at}`, { status: 'full' }),
);
const citations = citers.flatMap(({ id }, at) =>
  ['net', 'logic', 'later', ...(at === 0 ? ['stray', 'other', 'note'] : [])].map((cited) => ({
    citing: id,
    cited: `x:${cited}`,
    sources: ['test'],
  })),
);
const printedYears = { 'x:logic': [1965, 1965, 1971, 1971], 'x:later': [1965, 1982, 1982, 1982] };
const versionEvidence = (ids) =>
  new Map(ids.map((id) => [id, { references: (printedYears[id] ?? []).map((year) => ({ year })) }]));
const store = await storeWith(
  { papers: [...works, ...citers].map((each) => storedPaper(each)), citations },
  { atEnd: afterAll },
);
const engine = openEngine({ store, library: { versionEvidence } });
const meant = async (name) =>
  (await engine.subjects(name)).map(({ kind, papers }) => (kind === 'paper' ? papers[0].slice(2) : kind));

it.each([
  ['Y-Net: Networks for Cell Segmentation', ['net', 'stray']],
  ['Brewing beer at home', ['other']],
  ['Ronne 2015', ['net', 'record']],
  ['Olsen 1965', ['logic', 'note']],
  ['GAN', ['topic', 'author']],
])('"%s" means %j', async (name, papers) => expect(await meant(name)).toEqual(papers));

it('gives every work a name and a label that are no id and lead back to it', async () => {
  for (const { id } of works) {
    const [{ text }] = await engine.subjects(id);
    const [root] = (await engine.lineage({ ids: [id], direction: 'descendants' })).roots;
    expect(text).not.toBe(id);
    expect((await meant(text))[0], text).toBe(id.slice(2));
    // The edition of a book takes this label.
    if (id !== 'x:note') expect((await meant(labelOf(root)))[0], labelOf(root)).toBe(id.slice(2));
  }
});

it.each([
  ['Geodesic $$\\lambda $$-Convexity', 'Geodesic λ-Convexity'],
  ['Interior $W^{2,1+\\varepsilon}$ estimates in $\\mathbb R^n$', 'Interior W^(2,1+ε) estimates in Rⁿ'],
  ['MODEL SELECTION MULT, p[60, 70]', 'MODEL SELECTION MULT'],
  ['A Wavelet Tour, VThird', 'A Wavelet Tour'],
  ['Sex, Violence and $5 or $10', 'Sex, Violence and $5 or $10'],
])('shows the title %s as %s', (title, shown) => expect(readableTitle({ title, status: 'stub' })).toBe(shown));
