/** The story of a subject, and the sentences that open an answer. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { story as storySchema } from '../../../../graph/answers/story.ts';
import { ask, openEngine } from '../../../../graph/index.ts';
import { findDefinition } from '../../../../graph/model/definition.ts';
import { storedPaper, storeWith } from './small-graph.ts';

/** `cites` holds ids, or `[id, influence]`. */
async function engineOn(papers, concepts = []) {
  const citations = papers.flatMap(({ id, cites = [] }) =>
    cites.map((each) => [each].flat()).map(([cited, more]) => ({ citing: id, cited, sources: ['test'], ...more })),
  );
  const store = await storeWith({ papers: papers.map(({ cites, ...paper }) => storedPaper(paper)), citations });
  return openEngine({ store, concepts });
}

const asked = (engine, text) => ask(engine, text, { thisYear: 2026 });
const on = (id, takes) => [id, { how: 'builds-on', takes }];
const grafting = [
  { id: 'x:cleft', title: 'Cleft grafting', year: 1980 },
  { id: 'x:aside', title: 'Knives for grafting', year: 1985, cites: [['x:cleft', { how: 'background' }]] },
  {
    id: 'x:whip',
    title: 'Whip grafting',
    year: 1990,
    cites: [on('x:cleft', 'its cut'), ['x:aside', { how: 'background' }]],
  },
  { id: 'x:bud', title: 'Bud grafting', year: 2000, cites: [on('x:whip', 'its binding')] },
].map((paper) => ({ ...paper, notes: { topics: ['grafting'] } }));

describe('a story', () => {
  it("of a topic is not one group's citations of itself", async () => {
    const paper = (id, year, name, cites) => ({
      id: `x:${id}`,
      title: `Pear blight ${id}`,
      year,
      authors: [{ name }],
      cites,
    });
    const own = Array.from({ length: 12 }, (_, at) =>
      paper(`own${at}`, 1990 + at, 'Ada Berg', at > 0 ? [`x:own${at - 1}`] : []),
    );
    const others = Array.from({ length: 8 }, (_, at) =>
      paper(`other${at}`, 2003 + at, `Bo Lind${'abcdefgh'[at]}`, ['x:own0']),
    );
    const cited = [...own, ...own, ...others].map(({ id }) => id);
    const citers = cited.map((id, at) => ({
      id: `x:citer${at}`,
      title: `Pear blight in orchard ${at}`,
      year: 2020,
      cites: [id],
    }));
    const { answer } = await asked(await engineOn([...own, ...others, ...citers]), 'How did pear blight develop?');
    const ids = answer.papers.map(({ id }) => id);
    expect(ids[0]).toBe('x:own0');
    expect(ids.filter((id) => id.startsWith('x:own')).length).toBeLessThanOrEqual(6);
  });

  it('follows descent, not the longest chain, and gives each step its reason', async () => {
    const { said, answer } = await asked(await engineOn(grafting), 'How did grafting develop?');
    expect(said).toBe('How did grafting develop?');
    expect(answer.main).toEqual(['x:cleft', 'x:whip', 'x:bud']);
    expect(answer.steps.slice(0, 2).map(({ takes }) => takes)).toEqual(['its cut', 'its binding']);
    expect(answer.papers.map(({ year }) => year)).toEqual([1980, 1985, 1990, 2000]);
  });

  it('keeps to the years that are asked for', async () => {
    const { said, answer } = await asked(await engineOn(grafting), 'how has grafting evolved from 1985 to 1995');
    expect(said).toBe('How did grafting develop from 1985 to 1995?');
    expect(answer.papers.map(({ year }) => year)).toEqual([1985, 1990]);
  });

  it('is the key works in order of time where no citation joins them', async () => {
    const engine = await engineOn(grafting.map((paper) => ({ ...paper, cites: [] })));
    const { papers, ...story } = (await asked(engine, 'the story of grafting')).answer;
    expect(story).toMatchObject({ main: [], steps: [], among: 4 });
    expect(papers.map(({ year }) => year)).toEqual(grafting.map(({ year }) => year).sort());
  });

  it('is a forest of real citations within its limit, with the main path as a chain', async () => {
    const references = fc.array(fc.uniqueArray(fc.nat(24), { maxLength: 5 }), { minLength: 2, maxLength: 25 });
    await fc.assert(
      fc.asyncProperty(references, fc.integer({ min: 2, max: 14 }), async (rows, limit) => {
        const papers = rows.map((cited, at) => ({
          id: `x:${at}`,
          year: 1990 + at,
          cites: cited.filter((older) => older < at).map((older) => `x:${older}`),
        }));
        const engine = await engineOn(papers);
        const story = storySchema.parse(
          await engine.story({ of: (await engine.subjects('the whole field'))[0], limit }),
        );
        expect(story.papers.length).toBeLessThanOrEqual(limit);
        expect(story.papers.length).toBeGreaterThanOrEqual((2 / 3) * Math.min(limit, story.among));
        expect(story.steps.length).toBeLessThan(story.papers.length);
        for (const { citing, cited } of story.steps)
          expect(papers.find(({ id }) => id === citing).cites).toContain(cited);
        const chain = story.main.slice(1).map((citing, at) => ({ citing, cited: story.main[at] }));
        expect(story.steps.slice(0, chain.length)).toMatchObject(chain);
      }),
      { numRuns: 20 },
    );
  });
});

describe('the opening of an answer', () => {
  const concepts = [
    {
      name: 'grafting',
      aliases: [],
      says: 'Joining two plants.',
      papers: ['Cleft grafting'],
      differences: { budding: 'One takes a twig.' },
    },
    { name: 'budding', aliases: ['bud union'], says: 'Grafting one bud.', papers: ['Bud grafting', 'Whip grafting'] },
    { name: 'pruning', aliases: [], says: 'Cutting a search tree.', papers: ['Alpha-beta search'] },
  ];

  it('says what a concept is, and its plan has the papers of the concept', async () => {
    const { answer } = await asked(await engineOn(grafting, concepts), 'study plan for bud union');
    expect(answer.opening).toMatchObject([
      { text: 'Grafting one bud.', source: 'model', papers: [{ id: 'x:bud' }, { id: 'x:whip' }] },
    ]);
    expect(answer.stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id))).toEqual(['x:whip', 'x:bud']);
  });

  it('states the difference of two concepts first, in either order', async () => {
    const { answer } = await asked(await engineOn(grafting, concepts), 'compare budding and grafting');
    expect(answer.opening.map(({ text }) => text)).toEqual([
      'One takes a twig.',
      'Grafting one bud.',
      'Joining two plants.',
    ]);
  });

  it("quotes an abstract where the graph lacks the concept's papers", async () => {
    const sentence = 'Pruning is the removal of branches to shape a tree.';
    const papers = [
      { id: 'x:a', abstract: 'We studied pruning in forty orchards over ten years.', notes: { topics: ['pruning'] } },
      { id: 'x:b', abstract: `${sentence} We review its methods in all orchards.`, notes: { topics: ['pruning'] } },
    ];
    const { answer } = await asked(await engineOn(papers, concepts), 'what is pruning');
    expect(answer.opening).toMatchObject([{ text: sentence, source: 'abstract', papers: [{ id: 'x:b' }] }]);
  });

  it('is absent where nothing defines the topic', async () => {
    expect((await asked(await engineOn(grafting), 'what is grafting')).answer).not.toHaveProperty('opening');
  });
});

it.each([
  [
    'Zinc finger nuclease',
    'Zinc-finger nucleases (ZFNs) are targetable reagents that cleave DNA at chosen sites.',
    true,
  ],
  [
    'CRISPR',
    'Clustered regularly interspaced short palindromic repeats (CRISPR) are a feature of most bacteria.',
    true,
  ],
  ['treemaps', 'We present the treemap, a space-filling picture of a hierarchy.', true],
  ['PTSD', 'Treatment of PTSD is a challenge for many clinics in the country.', false],
  ['PTSD', 'PTSD is a major burden on public health in many countries.', false],
  ['gout', 'Gout is a disease of the joints caused by crystals of uric acid.', true],
  ['gout', 'Gout is a significant health concern requiring early and accurate diagnosis.', false],
  ['gout', 'Gout is one of the most common consequences of a rich diet.', false],
  ['gout', 'Gout is a complex and painful disease, which costs billions each year.', false],
  ['gout', 'Nurses filled in a short form, called the gout mobility score.', false],
  ['AHP', 'AHP is a widely used method for making decisions, but it has not been studied here.', false],
  ['PTSD', 'PTSD was measured with a checklist at three points in time.', false],
  ['C++ (language', 'Nothing here speaks of that term, whatever its brackets.', false],
])('%s is defined by "%s": %s', (term, sentence, isDefined) => {
  expect(findDefinition(sentence, term)?.sentence).toBe(isDefined ? sentence : undefined);
});

it('gives a main path between papers that no chain joins a count that JSON can hold', async () => {
  const engine = await engineOn([{ id: 'x:one' }, { id: 'x:other' }]);
  expect((await engine.mainPath({ between: ['x:one', 'x:other'] })).collection).toEqual({
    papers: 0,
    citations: 0,
    log10Paths: 0,
  });
});

it('quotes a citing sentence of a PDF where no abstract defines the topic', async () => {
  const quote = { text: 'Layering is a way to root a branch while it is on its plant [3].', source: 'pdf', page: 2 };
  const notes = { topics: ['layering'] };
  const engine = await engineOn([
    { id: 'x:old', year: 1990, notes },
    { id: 'x:new', notes, cites: [['x:old', { quote }]] },
  ]);
  const { answer } = await asked(engine, 'what is layering');
  expect(answer.opening).toMatchObject([{ text: quote.text, source: 'pdf', papers: [{ id: 'x:new' }] }]);
});
