/** The list that a Zotero library gives, and what is sent back, against a mock of Zotero. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { readGivenLists } from '../../../../ingest/pipeline/list-input.ts';
import { planSending } from '../../../../ingest/pipeline/zotero/send-to-zotero.ts';
import { isZotero, zoteroList } from '../../../../ingest/pipeline/zotero/zotero-list.ts';
import { ZoteroApi } from '../../../../ingest/sources/zotero/zotero-api.ts';
import { startZotero } from '../../../standin/zotero.ts';
import { temporaryFolder } from '../../../support/temporary-store.ts';

const article = (title, more = {}) => ({
  itemType: 'journalArticle',
  title,
  date: '2001',
  creators: [{ lastName: 'Alfa', firstName: 'Ada' }],
  ...more,
});

async function running(options) {
  const mock = await startZotero(options);
  onTestFinished(mock.close);
  const zotero = { api: new ZoteroApi(mock.url), home: await temporaryFolder() };
  const read = async (name = 'zotero:') => {
    mock.log.length = 0;
    const [{ list, items }] = readGivenLists([await zoteroList(name, zotero)], []).given;
    const sent = mock.log.filter(({ target }) => target.includes('/items')).reduce((sum, one) => sum + one.items, 0);
    return {
      ...list,
      items,
      sent,
      titles: items.map(({ section, mentions }) => [...section, mentions[0].title].join(' > ')),
    };
  };
  return { mock, zotero, read };
}

describe('reading Zotero again', () => {
  it('takes only changed items, and notices what was deleted or restored', async () => {
    const { mock, read } = await running();
    const [one, two] = ['One', 'Two', 'Three'].map((title) => mock.own.save(article(title)));
    mock.own.save({ itemType: 'note', parentItem: one, note: 'Mine' });
    const { text } = await read();
    expect(await read()).toMatchObject({ text, sent: 0 });
    mock.own.save({ key: two, title: 'Second' });
    expect(await read()).toMatchObject({ titles: ['One', 'Second', 'Three'], sent: 1 });
    mock.own.items.delete(two);
    mock.own.save({ key: one, deleted: true });
    expect(await read()).toMatchObject({ titles: ['Three'], sent: 0 });
    mock.own.save({ key: one, deleted: false });
    expect((await read()).items).toMatchObject([{ prose: 'Mine' }, {}]);
  });

  it.each([
    ['before version 10, whose versions do not count edits', null, null],
    ['that is another installation', 'first', 'second'],
  ])('takes all items of a Zotero %s', async (_, serverId, later) => {
    const { mock, read } = await running({ serverId });
    const key = mock.own.save(article('One'));
    await read();
    mock.serverId = later;
    mock.own.items.get(key).title = 'Edited';
    expect((await read()).titles).toEqual(['Edited']);
  });
});

describe('the name of a Zotero list', () => {
  it('is no title, link or text of several lines', () => {
    const names = [
      'zotero:',
      'Zotero:Thesis\n',
      'Zotero: A tool for researchers',
      'zotero://select/library',
      'zotero:\nPaxos',
    ];
    expect(names.filter(isZotero)).toEqual(names.slice(0, 2));
  });

  it('finds a collection by name, path or key, and keeps its origin when it is renamed', async () => {
    const { mock, read } = await running();
    const [thesis, talks] = ['Ph.D', 'Talks'].map((name) => mock.own.collection(name));
    const [inner, twin] = [thesis, talks].map((parent) => mock.own.collection('I/O', parent));
    for (const [title, of] of [
      ['A', thesis],
      ['B', inner],
      ['C', twin],
    ])
      mock.own.save(article(title, { collections: [of] }));
    expect((await read()).titles).toEqual(['Ph.D > A', 'Ph.D > I/O > B', 'Talks > I/O > C']);
    expect(await read('zotero: ph.d')).toMatchObject({ origin: `zotero:${thesis}`, titles: ['A', 'I/O > B'] });
    expect((await read('zotero:Talks / I/O')).titles).toEqual(['C']);
    await expect(read('zotero:I/O')).rejects.toThrow('several collections');
    mock.own.save({ key: thesis, name: 'Book' }, mock.own.collections);
    expect(await read(`zotero:${thesis}`)).toMatchObject({ origin: `zotero:${thesis}`, title: 'Book' });
  });

  it('finds a group and its collections, whose items link into the group', async () => {
    const { mock, read } = await running();
    const lab = mock.group(77, 'Our Lab');
    const club = lab.collection('Journal club');
    const key = lab.save(article('A', { collections: [club] }));
    expect(await read('zotero:group/our lab')).toMatchObject({ origin: 'zotero:group/77', title: 'Our Lab' });
    const { origin, items } = await read('zotero:group/Our Lab/Journal club');
    expect(items[0].mentions[0].record.notes.zotero).toBe(`zotero://select/groups/77/items/${key}`);
    expect((await read(origin)).titles).toEqual(['A']);
    await expect(read('zotero:group/Other')).rejects.toThrow('no group');
    await expect(read()).rejects.toThrow('has no items');
  });
});

describe('sending', () => {
  const paper = (title, more) => ({ title, year: 2001, authors: [{ name: 'Ada Alfa' }], identifiers: {}, ...more });

  it('knows an item by its DOI, or by title and author, but not by a short title alone', async () => {
    const { mock, zotero } = await running();
    mock.own.save(article('A mistyped titel', { DOI: '', extra: 'DOI: 10.1234/ABC' }));
    for (const title of ['Ordering arrivals without a clock', 'Introduction']) mock.own.save(article(title));
    const other = paper('Introduction', { authors: [{ name: 'Bea Bravo' }] });
    const papers = [
      paper('The right title', { identifiers: { doi: '10.1234/abc' } }),
      paper('Ordering Arrivals Without a Clock.', { year: 2003 }),
      paper('Alfa A, 1990, V4, P1', { titleStatus: 'missing' }),
      other,
    ];
    expect(await planSending(zotero, papers)).toEqual({
      target: 'My Library',
      owned: 2,
      untitled: 1,
      lacking: [other],
    });
  });

  it('compares with the group that is selected, and refuses one that is read-only', async () => {
    const { mock, zotero } = await running();
    mock.own.save(article('Mine'));
    const lab = mock.group(77, 'Our Lab');
    lab.save(article('Ours'));
    mock.selected.group = 77;
    expect(await planSending(zotero, [paper('Mine'), paper('Ours')])).toMatchObject({
      target: 'Our Lab',
      lacking: [{ title: 'Mine' }],
    });
    lab.editable = false;
    await expect(planSending(zotero, [])).rejects.toThrow('Nothing can be added to "Our Lab"');
  });
});
