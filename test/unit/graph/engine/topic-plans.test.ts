/** Plans of topics on titles alone: which papers a name gathers, and in which order they are taught. */
import { afterAll, describe, expect, it } from 'vitest';
import { answerInWords } from '../../../../cli/text/answer-text.ts';
import { planMarkdown } from '../../../../graph/export/plan-markdown.ts';
import { ask, openEngine } from '../../../../graph/index.ts';
import { namesTool } from '../../../../graph/lineage/facts/tool-words.ts';
import { acronymsIn } from '../../../../graph/model/acronyms.ts';
import { storedPaper, storeWith } from './small-graph.ts';

const paper = (id, year, title, cites = []) => ({ id: `x:${id}`, year, title, cites });
const many = (count, name, title, cites) =>
  Array.from({ length: count }, (_, at) => paper(`${name}${at}`, 2005 + (at % 9), `${title} ${name}${at}`, cites(at)));

const papers = [
  paper('early', 1950, 'Pale leaves in wet summers'),
  paper('cause', 1970, 'A fungus that attacks pears'),
  paper('cure', 1980, 'Copper against fungi'),
  paper('scale', 1985, 'Development of the Leaf Damage Scale'),
  paper('later', 1995, 'Resistant rootstocks'),
  paper('review', 2000, 'Pear leaf blight (PLB): a review'),
  paper('narrow', 2014, 'Pear leaf blight in Dutch nurseries: a review', ['cause', 'cure', 'later', 'early']),
  paper('recent', 2024, 'Pear leaf blight: an update', ['cause', 'cure']),
  paper('applied', 2025, 'Counting wasps in orchards with pear leaf blight', ['cause', 'cure', 'later']),
  ...many(8, 'long', 'Pear leaf blight at', (at) => ['cause', 'scale', ...(at < 4 ? ['early', 'later'] : [])]),
  ...many(8, 'short', 'PLB at', (at) => ['cure', 'scale', ...(at < 3 ? ['review'] : [])]),
  paper('drones', 1990, 'Flying robots'),
  paper('sensor', 1991, 'Cheap sensors'),
  ...many(7, 'own', 'Aerial crop spraying of', () => ['drones']),
  ...many(2, 'near', 'Aerial spraying of', () => ['drones']),
  ...many(5, 'far', 'Crop spraying by', () => ['sensor']),
  ...many(30, 'photo', 'Aerial photographs of', () => ['sensor']),
  ...many(30, 'map', 'A map of', () => ['sensor']),
  paper('pressure', 2010, 'Mean air pressure (MAP) in greenhouses'),
  paper('frost', 2011, 'Frost cracks in plums', ['sensor']),
  paper('frost2', 2012, 'Frost cracks in cherries', ['frost']),
  paper('frost3', 2013, 'Frost cracks in limes', ['frost']),
];
const citations = papers.flatMap(({ id, cites }) =>
  cites.map((each) => ({ citing: id, cited: `x:${each}`, sources: ['test'] })),
);
const stored = papers.map(({ cites, ...fields }) => storedPaper(fields));
const engine = openEngine({ store: await storeWith({ papers: stored, citations }, { atEnd: afterAll }) });

const subject = async (name) => (await engine.subjects(name))[0];
const planOf = async (name) => engine.plan({ of: await subject(name) });
const stagesOf = async (name) =>
  (await planOf(name)).stages.map(({ title, papers }) => [title, ...papers.map(({ paper }) => paper.id.slice(2))]);

describe("a topic's plan", () => {
  it('has an overview of the whole topic, the most cited works, the rest by time, and a recent paper on the topic itself', async () => {
    const [overview, cited, earlier, later, recent] = await stagesOf('pear leaf blight');
    expect([overview, cited, earlier, later.slice(0, 2), recent]).toEqual([
      ['An overview to begin with', 'review'],
      ['The most cited works', 'cause', 'cure'],
      ['Earlier work', 'early'],
      ['Further developments', 'later'],
      ['A recent paper', 'recent'],
    ]);
  });

  it('is the same for an acronym and its long form', async () => {
    expect(await stagesOf('PLB')).toEqual(await stagesOf('pear leaf blight'));
  });
});

describe('a topic', () => {
  it('does not take an ordinary word for an acronym that one paper defines', async () => {
    expect((await subject('map')).papers).toContain('x:map0');
    expect((await subject('mean air pressure (topic)')).papers).not.toContain('x:map0');
  });

  it('has papers with a part of each half of its name, and none with one half alone', async () => {
    const { papers } = await subject('aerial crop spraying');
    expect(papers).toContain('x:near0');
    expect(papers.filter((id) => /far|photo/.test(id))).toEqual([]);
  });

  it('says first that it is thin, and how to fetch it', async () => {
    const notice = 'Only 3 papers here are really about "frost cracks"';
    expect(await subject('frost cracks')).toMatchObject({ thin: true, onTopic: 3 });
    expect(await subject('PLB')).not.toHaveProperty('thin');
    const [first] = answerInWords(await ask(engine, 'study plan for frost cracks', { thisYear: 2026 })).split('\n');
    expect(first).toMatch(new RegExp(`^${notice}.* stemma ingest "topic: frost cracks"$`));
    expect(planMarkdown(await planOf('frost cracks')).split('\n')[2]).toContain(notice);
  });
});

it.each([
  ['Risk of post-traumatic stress disorder (PTSD) in nurses', 'ptsd: post traumatic stress disorder'],
  ['We train convolutional neural networks (CNNs; Lee 2020).', 'cnn: convolutional neural networks'],
  ['SECR (spatially explicit capture-recapture) is used', 'secr: spatially explicit capture recapture'],
  ['A trial in Boston (USA)', ''],
  ['The WHO (Geneva office) says', ''],
])('finds in "%s" the acronym "%s"', (text, found) => {
  expect(
    acronymsIn(text)
      .map(({ short, long }) => `${short}: ${long}`)
      .join(),
  ).toBe(found);
});

it.each([
  ['Psychometric properties of the PTSD checklist (PCL)', true],
  ['Clinician-administered PTSD scale: A review', true],
  ['Federated Learning at Scale: System Design', false],
  ['Developing large-scale storage', false],
  ['Optimal inventory policies', false],
])('takes "%s" for a tool: %s', (title, isTool) => expect(namesTool(title)).toBe(isTool));

describe('works beside a topic', () => {
  const engineOn = async (all) => {
    const citations = all.flatMap(({ id, cites }) =>
      cites.map((each) => ({ citing: id, cited: `x:${each}`, sources: ['test'] })),
    );
    return openEngine({
      store: await storeWith({ papers: all.map(({ cites, ...fields }) => storedPaper(fields)), citations }),
    });
  };
  const planned = async (all, name) => {
    const own = await engineOn(all);
    const { stages } = await own.plan({ of: (await own.subjects(name))[0] });
    return stages.flatMap(({ title, papers }) => papers.map(({ paper }) => [paper.id.slice(2), title]));
  };
  const elsewhere = many(60, 'map', 'A map of', () => ['sensor']);

  it('give way to works with its name, unless many of its papers cite them, and are no overview', async () => {
    const named = Array.from({ length: 14 }, (_, at) => paper(`named${at}`, 1990, `Pear blight near town ${at}`));
    const cites = (at) => [
      ...(at < 9 ? ['book'] : []),
      ...(at < 3 ? ['chance'] : []),
      `named${at % 14}`,
      `named${(at + 1) % 14}`,
    ];
    const plan = await planned(
      [
        { ...paper('book', 1980, 'Fungi of the world'), type: 'book' },
        paper('chance', 1960, 'Rough sets'),
        paper('sensor', 1991, 'Cheap sensors'),
        ...named,
        ...many(21, 'own', 'Pear blight at', cites),
        ...elsewhere,
      ],
      'pear blight',
    );
    expect(plan).toContainEqual(['book', 'The most cited works']);
    expect(plan.map(([id]) => id)).not.toContain('chance');
  });

  it("are left out of the whole field's course if the world cites them far more, unless they continue the field", async () => {
    const cited = (id, worldwide, cites) => ({
      ...paper(id, cites ? 2004 : 1990, `On ${id}`, cites),
      reportedCitationCount: worldwide,
    });
    const classics = ['rust', 'scab', 'canker', 'mildew', 'rot'];
    const plan = await planned(
      [
        ...classics.map((id) => cited(id, 100)),
        cited('statistics', 50_000),
        cited('breakthrough', 50_000, classics),
        ...many(10, 'own', 'Pear blight at', () => [...classics, 'statistics', 'breakthrough']),
      ],
      'the whole field',
    );
    expect(plan.map(([id]) => id)).toEqual(expect.arrayContaining([...classics, 'breakthrough']));
    expect(plan.map(([id]) => id)).not.toContain('statistics');
  });
});
