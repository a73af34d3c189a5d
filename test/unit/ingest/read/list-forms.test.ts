import { describe, expect, it } from 'vitest';
import { readListText } from '../../../../ingest/read/read-list-text.ts';

type Expected = readonly [title: string, authors: readonly string[], year: number | null];

function papers(text: string, name = 'list.md'): Expected[] {
  return readListText(text, { name }).items.map(({ mentions: [mention] }) => [
    mention?.title ?? '(none)',
    mention?.authors ?? [],
    mention?.year ?? null,
  ]);
}

describe('a line of a reading list', () => {
  it.each<[form: string, line: string, ...Expected]>([
    [
      'with the author in italics',
      '[Cache Missing](https://x.org/a.pdf) - *Colin Percival* - How caches leak.',
      'Cache Missing',
      ['Colin Percival'],
      null,
    ],
    [
      'with author, journal and year behind a dash',
      '[Replacement Algorithms](https://x.org/b) – Laszlo Belady, IBM Systems Journal 1966',
      'Replacement Algorithms',
      ['Laszlo Belady'],
      1966,
    ],
    [
      'with a short year and labels',
      "**A Self-Tuning Replacement Cache** — Nimrod Megiddo & Dharmendra Modha (FAST '03) [[PDF](x.pdf)] [[Slides](s.pdf)]",
      'A Self-Tuning Replacement Cache',
      ['Nimrod Megiddo', 'Dharmendra Modha'],
      2003,
    ],
    [
      'with an emoji',
      '📄 Cache Admission Policies (2017) [[arXiv]](https://x.org/a)',
      'Cache Admission Policies',
      [],
      2017,
    ],
    [
      'with a journal in full before its labels',
      'Sharing memory robustly, in message-passing systems, Theoretical Computer Science 1995 [[acmdl](https://x.org/c),[pdf](https://x.org/c.pdf)]',
      'Sharing memory robustly, in message-passing systems',
      [],
      1995,
    ],
    [
      'with a journal that has commas in its name before its labels',
      'Learning to route, IEEE Transactions on Systems, Man, and Cybernetics 1999 [[acmdl](https://x.org/d)]',
      'Learning to route',
      [],
      1999,
    ],
    [
      'with a shortened journal before its labels',
      'Excitons in Narrow Wires, Appl. Phys. Lett. 2009 [[pdf](https://x.org/e.pdf)]',
      'Excitons in Narrow Wires',
      [],
      2009,
    ],
    [
      'in APA',
      'Belady, L. A. (1966). A study of replacement. *IBM Systems Journal*, 5(2), 78–101.',
      'A study of replacement',
      ['L. A. Belady'],
      1966,
    ],
    [
      'in German',
      'Müller, J. und Schmidt, K. (2004): Zur Theorie der Netze. In: Informatik-Spektrum 27(3), S. 213–220.',
      'Zur Theorie der Netze',
      ['J. Müller', 'K. Schmidt'],
      2004,
    ],
    [
      'in French',
      'Pierre Bourdieu, « Les trois états du capital », Actes de la recherche, vol. 30, 1979, p. 3-6.',
      'Les trois états du capital',
      ['Pierre Bourdieu'],
      1979,
    ],
    [
      'in Chinese',
      '张三, 李四. 基于图的检索方法研究[J]. 计算机学报, 2018, 41(3): 512-525.',
      '基于图的检索方法研究',
      ['张三', '李四'],
      2018,
    ],
    [
      'in Japanese',
      '山田太郎, 鈴木花子:「分散合意の研究」, 情報処理学会論文誌, Vol. 45, No. 3, pp. 12-20 (2004)',
      '分散合意の研究',
      ['山田太郎', '鈴木花子'],
      2004,
    ],
  ])('%s is read', (_, line, ...expected) => {
    expect(papers(`# Reading list\n\n- ${line}`)).toEqual([expected]);
  });

  it.each([
    ['10.1145/3149.214121', { doi: '10.1145/3149.214121' }],
    ['arXiv:1706.03762', { arxiv: '1706.03762' }],
    ['1706.03762', { arxiv: '1706.03762' }],
  ])('may be an identifier alone: %s', (line, identifiers) => {
    expect(readListText(`- ${line}\n`, { name: 'list.md' }).items[0]).toMatchObject({
      kind: 'paper',
      mentions: [{ identifiers }],
    });
  });
});

describe('plain titles', () => {
  const titles = [
    'Time, Clocks, and the Ordering of Events in a Distributed System',
    'MapReduce: Simplified data processing on large clusters',
    'The Part-Time Parliament',
    'Harvest, Yield, and Scalable Tolerant Systems',
    'Flexible Paxos: Quorum Intersection Revisited',
  ];
  const bullets = titles.map((title) => `* ${title}`).join('\n');

  it.each(['# My list', '# Reading list', '# L\n\n## Papers', '# L\n\n## Week 3', ''])(
    'are papers under "%s"',
    (heading) => {
      const { items } = readListText(`${heading}\n\n${bullets}`, { name: 'list.md', format: 'markdown' });
      expect(items.map(({ kind, mentions }) => [kind, mentions[0]?.title, mentions[0]?.authors])).toEqual(
        titles.map((title) => ['paper', title, []]),
      );
    },
  );

  it.each([
    'Paxos vs Raft: Have we reached consensus on distributed consensus?',
    'MegaPipe: a new programming interface for scalable network I/O',
    "Don't Settle for Eventual: Scalable Causal Consistency for Wide-Area Storage with COPS",
    'Vectorization vs. Compilation in Query Execution',
    'Everything you always wanted to know about synchronization but were afraid to ask',
    'in search of an understandable consensus algorithm',
    'Guardians and Actions: Linguistic Support for Robust Distributed Programs',
    'System R: Relational Approach to Database Management',
  ])('are papers whatever words they have: %s', (title) => {
    expect(papers(`# L\n\n## Papers\n\n- ${title}`)).toEqual([[title, [], null]]);
  });

  it.each([
    'Please send a pull request to add a paper',
    'You should read these in order',
    'Note: most of them are free',
    'This section lists what came after Paxos',
    'Leslie Lamport',
  ])('are no remarks under a heading of papers: %s', (remark) => {
    expect(papers(`# L\n\n## Papers\n\n- ${remark}`).map(([title]) => title)).toEqual(['(none)']);
  });

  it('are papers among other lines when they have the form of a title', () => {
    const lines = '- bring your laptop\n- Viewstamped Replication Revisited\n- Differs from Paxos\n';
    expect(papers(`# L\n\n## Week 3\n\n${lines}`).map(([title]) => title)).toEqual([
      '(none)',
      'Viewstamped Replication Revisited',
      '(none)',
    ]);
  });

  it('are none in notes, where most lines are sentences', () => {
    const notes = '- Clocks are not in sync\n- You need a leader\n- Different algorithms here\n- It does not matter\n';
    expect(papers(`# Notes\n\n${notes}`).map(([title]) => title)).toEqual(['(none)', '(none)', '(none)', '(none)']);
  });
});

it('labels are told by their place, whatever they say', () => {
  const lines = ['First Title Here, OSDI 2006', 'Second Title Here, SOSP 2007', 'Third Title Here, NSDI 2008'];
  const list = lines.map((line, at) => `- ${line} [[acmdl](https://x.org/${at}),[spiegel](https://y.org/${at})]`);
  expect(papers(list.join('\n'))).toEqual([
    ['First Title Here', [], 2006],
    ['Second Title Here', [], 2007],
    ['Third Title Here', [], 2008],
  ]);
});

it('rows of a table are entries when they name papers, whatever its header says', () => {
  const rows =
    '| [BERT](https://arxiv.org/abs/1810.04805) | Devlin et al. | 2018 |\n| Attention Is All You Need | Vaswani et al. | 2017 |';
  expect(papers(`| Title | Authors | Year |\n|---|---|---|\n${rows}`)).toEqual([
    ['BERT', ['Devlin'], 2018],
    ['Attention Is All You Need', ['Vaswani'], 2017],
  ]);
  expect(papers(`| System | Authors | Year |\n|---|---|---|\n${rows}`)).toHaveLength(2);
  expect(papers('| System | Language |\n|---|---|\n| [etcd](https://etcd.io) | Go |')).toEqual([]);
});

it('a citation without a title keeps authors, journal, volume and page', () => {
  const [mention] = readListText('Einstein, A.; Rosen, N. Phys. Rev. 1935, 48, 73–77.', { name: 'a.txt' }).items[0]!
    .mentions;
  expect(mention).toMatchObject({
    title: '',
    authors: ['A. Einstein', 'N. Rosen'],
    year: 1935,
    venue: 'Phys. Rev.',
    print: { volume: '48', pages: '73-77' },
  });
});
