/** The rules behind the panels: what is said, in which order, and which key leads where. */
import { describe, expect, it } from 'vitest';
import { identifierLinks, webAddress } from '../../../../graph/model/paper-links.ts';
import type { Paper } from '../../../../web/api/client.ts';
import { entryReason, sectionsOf } from '../../../../web/panels/lists/entry-words.ts';
import { answerSize, provisional } from '../../../../web/panels/papers/answer-words.ts';
import { filtered, ordered } from '../../../../web/panels/papers/list-order.ts';
import type { Answer, AnswerPaper } from '../../../../web/state/answer.ts';
import {
  authorsLine,
  factsLine,
  namedTitle,
  readingAddresses,
  referencesKnown,
  saidBy,
} from '../../../../web/state/paper-words.ts';
import { whyListed, whyShown } from '../../../../web/state/why-shown.ts';

function paper(id: string, fields: Partial<Paper> = {}): Paper {
  return {
    id,
    title: `Title of ${id}`,
    year: 2000,
    authors: [],
    venue: null,
    type: 'article-journal',
    identifiers: {},
    status: 'full',
    referencesStatus: 'known',
    counts: { references: 0, citations: 0 },
    ...fields,
  };
}

function item(id: string, parent: string | null, fields: Partial<AnswerPaper> = {}): AnswerPaper {
  const side = parent === null && id === 'root' ? 'root' : 'newer';
  return { why: null, depth: 1, hidden: 0, side, parent, paper: paper(id), ...fields };
}

function answer(papers: readonly AnswerPaper[], fields: Partial<Answer> = {}): Answer {
  const completeness = { papersWithReferences: papers.length, papers: papers.length };
  const rest = { key: '', citations: [], highlighted: null, truncated: null, more: null, scope: null };
  return { kind: 'stemma', papers, completeness, ...rest, ...fields };
}

const ids = (papers: readonly AnswerPaper[]) => papers.map((each) => each.paper.id);

describe('the facts of a paper in one line', () => {
  it('begin with its retraction', () => {
    const facts = { authors: [{ name: 'Leslie Lamport' }], venue: 'TOCS', year: 1998 };
    expect(factsLine(facts)).toBe('Leslie Lamport · TOCS · 1998');
    expect(factsLine({ ...facts, retracted: true })).toBe('Retracted · Leslie Lamport · TOCS · 1998');
  });
});

describe('the list beside a family tree', () => {
  const years = { early: 1990, late: 2010, undated: null };
  const papers = Object.entries(years).map(([id, year], citations) =>
    item(id, 'root', { paper: paper(id, { year, counts: { references: 0, citations } }) }),
  );

  it('begins with the most cited, the oldest or the newest papers, and ends with those without a year', () => {
    expect(ids(ordered(papers, 'most cited first'))).toEqual(['undated', 'late', 'early']);
    expect(ids(ordered(papers, 'oldest first'))).toEqual(['early', 'late', 'undated']);
    expect(ids(ordered(papers, 'newest first'))).toEqual(['late', 'early', 'undated']);
  });
});

describe('the filter of a wide list', () => {
  const rows = [
    paper('jinek', { title: 'A Dual-RNA–Guided Endonuclease', year: 2012, authors: [{ name: 'Martin Jínek' }] }),
    paper('cong', { year: 2013, venue: 'Science' }),
    paper('undated', { year: null, title: '基因编辑' }),
  ].map((each) => ({ paper: each }));

  it.each([
    [{}, 'jinek cong undated'],
    [{ words: 'JINEK rna-guided' }, 'jinek'],
    [{ words: 'jínek science' }, ''],
    [{ words: 'scien 2013' }, 'cong'],
    [{ words: '编辑' }, 'undated'],
    [{ from: 2013 }, 'cong'],
    [{ to: 2012 }, 'jinek'],
    [{ without: new Set(['cong']) }, 'jinek undated'],
  ])('keeps with %o: %s', (filter, kept) => {
    const left = filtered(rows, { words: '', from: null, to: null, without: null, ...filter });
    expect(left.map(({ paper: { id } }) => id).join(' ')).toBe(kept);
  });
});

describe('words about a paper', () => {
  it('name two authors and count the rest', () => {
    const authors = ['A', 'B', 'C', 'D'].map((name) => ({ name }));
    expect(authorsLine(authors)).toBe('A, B and 2 others');
    expect(authorsLine(authors.slice(0, 3))).toBe('A, B, C');
    expect(authorsLine([])).toBe('');
  });

  it('do not say a short name twice', () => {
    const title = "Spanner: Google's Globally-Distributed Database";
    expect(namedTitle({ id: 'x', shortName: 'Spanner', title })).toEqual({ name: 'Spanner', rest: title.slice(7) });
    expect(namedTitle({ id: 'x', shortName: 'Paxos', title: 'Paxoses' })).toEqual({ name: 'Paxos', rest: ' Paxoses' });
    expect(namedTitle({ id: 'x', title: '' })).toEqual({ name: null, rest: 'x' });
  });

  it('link identifiers to their homes and let nothing out of the address', () => {
    expect(identifierLinks({ doi: '10.1/a<b>"c' })[0]?.href).toBe('https://doi.org/10.1/a%3Cb%3E%22c');
    expect(identifierLinks({ arxiv: '1706.03762' })[0]?.href).toBe('https://arxiv.org/abs/1706.03762');
  });

  it('never link what is no web address', () => {
    for (const url of ['javascript:alert(1)', 'data:text/html,x', '//example.org', 'http://', '', null]) {
      expect(webAddress(url)).toBeNull();
    }
    expect(webAddress('https://example.org/a')).toBe('https://example.org/a');
  });

  it('tell known references from claimed and from unknown ones', () => {
    const said = (references: number, reported: number | null, status: Paper['referencesStatus'] = 'known') =>
      referencesKnown({
        counts: { references, citations: 0 },
        referencesStatus: status,
        reportedReferenceCount: reported,
      });
    expect(said(18, 24)).toBe('18 of 24 references known');
    expect(said(24, 24)).toBe('24 references known');
    expect(said(1, null)).toBe('1 reference known');
    expect(said(9, null, 'partial')).toBe('9 references known, and there may be more');
    expect(said(0, null, 'unknown')).toBe('Its reference list is not known');
    expect(said(0, null, 'none-reported')).toContain('no proof');
  });

  it('name every source of a citation', () => {
    expect(saidBy(['bundled'])).toBe('bundled says so');
    expect(saidBy(['a', 'b', 'c'])).toBe('a, b and c say so');
  });
});

describe('words about an answer', () => {
  it('say how much was cut, without counting roots', () => {
    const papers = [item('root', null), item('a', 'root')];
    expect(answerSize(answer(papers))).toBe('1 paper');
    expect(answerSize(answer(papers, { truncated: { shown: 1, total: 1200, rule: '' } }))).toBe('1 of 1,200 papers');
  });

  it('call an answer provisional when most reference lists are missing', () => {
    const known = (papersWithReferences: number) =>
      provisional(answer([], { completeness: { papersWithReferences, papers: 10 } }));
    expect(known(10)).toBeNull();
    expect(known(6)).toBe('The reference lists of 6 of 10 papers are known.');
    expect(known(4)).toMatch(/^Provisional: only/);
  });

  it('say what the newer paper does with the older one, whichever of them is shown under the other', () => {
    const why = 'extends it: with logs';
    const named = (id: string) => ({ paper: paper(id, { shortName: id }) });
    const papers = [
      item('root', null, named('root')),
      item('new', 'root', { why, ...named('new') }),
      item('old', 'root', { why, side: 'older', ...named('old') }),
      item('near', 'root', { why: '3 references are shared', ...named('near') }),
    ];
    expect(papers.map((each) => whyShown(answer(papers), each))).toEqual([
      null,
      'new extends root: with logs',
      'root extends old: with logs',
      'near and root: 3 references are shared',
    ]);
    expect(papers.map((each) => whyListed(answer(papers), each))).toEqual([
      null,
      'extends root: with logs',
      'root extends it: with logs',
      'cites root',
    ]);
    const deeper = item('deeper', 'near', { why: 'the titles are alike' });
    expect(whyListed(answer([...papers, deeper]), deeper)).toBe('shown under near: the titles are alike');
  });

  it('name each address of the text once, and none that an identifier leads to or that is no web address', () => {
    const read = ['https://example.org/a.pdf', 'https://doi.org/10.1/A', 'javascript:alert(1)'];
    const details = { read, url: 'https://example.org/a.pdf', identifiers: { doi: '10.1/a' } };
    expect(readingAddresses(details)).toEqual(['https://example.org/a.pdf']);
  });
});

describe('words about a line of a list', () => {
  const evidence = { rule: 'nothing-similar', query: '', candidates: [] };
  it('give the reason that decided', () => {
    const line = { kind: 'paper', kindReason: '', evidence, decidedBy: 'rule', status: 'unresolved' } as const;
    expect(entryReason(line)).toBe('no similar title was found');
    expect(entryReason({ ...line, decidedBy: 'person' })).toBe('decided by you');
    const video = { ...line, status: 'not-a-paper', kind: 'video', kindReason: 'host youtube.com' } as const;
    expect(entryReason(video)).toBe('reason: host youtube.com');
  });

  it('drop no line, and keep the order of the text', () => {
    const entry = (order: number, section: string[], status: 'matched' | 'unresolved') => ({
      ...{ key: `e${order}`, line: order, order, section, text: '', prose: null, kind: 'paper' as const },
      ...{ kindReason: '', status, decidedBy: 'rule' as const, confidence: null, links: [], evidence },
    });
    const items = [entry(1, ['A'], 'matched'), entry(2, ['A', 'B'], 'unresolved'), entry(3, ['A'], 'unresolved')];
    expect(sectionsOf({ items }, null).map(({ name, entries }) => [name, entries.length])).toEqual([
      ['A', 2],
      ['A / B', 1],
    ]);
    expect(sectionsOf({ items }, 'unresolved').flatMap(({ entries }) => entries.map(({ key }) => key))).toEqual([
      'e2',
      'e3',
    ]);
  });
});
