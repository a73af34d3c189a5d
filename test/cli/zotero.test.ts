/** Reading from and sending to a mock of Zotero, as a user does it. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startZotero } from '../standin/zotero.ts';
import { harborPapers, paperPdf } from '../support/make-pdf.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

const { anchor, beacon, compass } = harborPapers;

/** Beacon and Compass with their PDFs, in "Thesis" and a collection in it, and a book in none. They cite Anchor. */
async function harbor() {
  const [zotero, home] = [await startZotero(), await temporaryFolder()];
  onTestFinished(zotero.close);
  const { own } = zotero;
  const thesis = own.collection('Thesis');
  const item = (title, lastName, date, more) =>
    own.save({
      itemType: 'journalArticle',
      title,
      creators: [{ creatorType: 'author', firstName: 'Ada', lastName }],
      date,
      ...more,
    });
  const keys = {
    beacon: item(
      beacon.title,
      beacon.authors
        .split(/,| and /)[0]
        .split(' ')
        .at(-1),
      '2005',
      { citationKey: 'myBeacon', collections: [thesis] },
    ),
    compass: item(
      compass.title,
      compass.authors
        .split(/,| and /)[0]
        .split(' ')
        .at(-1),
      '2012',
      { collections: [own.collection('Methods', thesis)] },
    ),
    book: item('Knots and Splices', 'Day', '1953', { itemType: 'book', extra: 'Citation Key: knots' }),
  };
  for (const [name, linkMode] of [
    ['beacon', 'imported_file'],
    ['compass', 'linked_file'],
  ]) {
    const file = join(home, `${name} – copy.pdf`);
    await writeFile(file, paperPdf(harborPapers[name]));
    own.save({ itemType: 'attachment', parentItem: keys[name], contentType: 'application/pdf', linkMode, file });
  }
  own.save({ itemType: 'note', parentItem: keys.book, note: '<p>Ask Bea.</p>' });
  const stemma = (...args) => runCli(args, { home, env: zotero.env });
  return { zotero, home, keys, stemma };
}

describe('a Zotero library', () => {
  it('gives the graph of its export, with sections, keys, notes and the references of its PDFs', async () => {
    const { zotero, home, stemma } = await harbor();
    expect(await stemma('ingest', 'zotero:')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Zotero: 3 of 3'),
    });
    // As Better BibTeX writes it: notes and files inside their item.
    const all = zotero.own.present();
    const of = (key, type) => all.filter(({ parentItem, itemType }) => parentItem === key && itemType === type);
    const items = all
      .filter(({ parentItem }) => !parentItem)
      .reverse()
      .map((item) => ({
        ...item,
        key: undefined,
        itemKey: item.key,
        notes: of(item.key, 'note'),
        attachments: of(item.key, 'attachment').map(({ file }) => ({ path: file })),
      }));
    const collections = [...zotero.own.collections.values()].map(({ key, name }, _, every) => [
      key,
      {
        name,
        collections: every.filter(({ parentCollection }) => parentCollection === key).map((one) => one.key),
        items: items.filter((item) => item.collections?.includes(key)).map((item) => item.itemKey),
      },
    ]);
    const [file, other] = [join(home, 'Zotero.json'), await temporaryFolder()];
    await writeFile(file, JSON.stringify({ collections: Object.fromEntries(collections), items }, null, 2));
    await runCli(['ingest', file], { home: other, env: zotero.env });
    const printed = [];
    for (const args of [
      ['--all', '--format', 'graphml'],
      ['--list', 'zotero'],
    ]) {
      printed.push((await stemma('export', ...args)).stdout);
      expect(printed.at(-1)).toBe((await runCli(['export', ...args], { home: other, env: zotero.env })).stdout);
    }
    expect(printed[0]).toContain('<edge source="santos2012compass" target="myBeacon">');
    expect(printed[1]).toMatch(/\{myBeacon,.*\{santos2012compass,.*\{knots,.*Ask Bea.*Group:Methods/s);
  });

  it('is marked in answers, follows deletions, and is not read again while unchanged', async () => {
    const { zotero, keys, stemma } = await harbor();
    await stemma('ingest', 'zotero:');
    const link = `zotero://select/library/items/${keys.beacon}`;
    const plan = (await stemma('plan', compass.title)).stdout;
    expect(plan).toMatch(/Beacon.*\[in Zotero\]/);
    expect(plan).toContain(link);
    expect(plan).not.toMatch(/Anchor.*\[in Zotero\]/);
    expect((await stemma('ingest', 'zotero:')).stdout).toContain('Nothing has changed');
    zotero.own.save({ key: keys.beacon, deleted: true });
    expect(await stemma('update')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('"Zotero" was read again'),
    });
    expect((await stemma('plan', compass.title)).stdout).not.toContain(link);
    await zotero.close();
    expect(await stemma('update')).toMatchObject({ code: 0, stderr: expect.stringContaining('was not read again') });
  });

  it('is left out of answers and exports by --not-in, before their limit applies', async () => {
    const { stemma } = await harbor();
    await stemma('ingest', 'zotero:');
    for (const [args, field] of [
      [['most-cited', 'zotero'], 'items'],
      [['lineage', compass.title, '--up'], 'papers'],
      [['prerequisites', compass.title], 'prerequisites'],
      [['similar', compass.title], 'papers'],
    ]) {
      const papers = async (...more) =>
        JSON.parse((await stemma(...args, ...more, '--json')).stdout)[field].map(({ paper }) => paper);
      const all = await papers();
      const lacking = all.filter(({ zotero }) => zotero === undefined);
      expect(lacking.length, args[0]).toBeLessThan(all.length);
      expect(await papers('--not-in', 'zotero', '--limit', String(lacking.length || 1))).toEqual(lacking);
    }
    for (const format of ['bibtex', 'csv']) {
      const { stdout } = await stemma('export', '--all', '--not-in', 'zotero', '--format', format);
      expect(['Anchor', 'Beacon', 'Compass'].filter((name) => stdout.includes(name))).toEqual(['Anchor']);
    }
    expect((await stemma('most-cited', '--not-in', 'theses')).stderr).toContain('no reading list "theses"');
  });

  it('comes back after its list was removed', async () => {
    const { stemma } = await harbor();
    await stemma('ingest', 'zotero:thesis');
    await stemma('lists', 'remove', 'thesis');
    expect((await stemma('ingest', 'zotero:thesis')).stdout).toContain('Thesis: 2 of 2');
  });

  it('gets the papers that it lacks, once, and keeps its items as they are', async () => {
    const { zotero, stemma } = await harbor();
    await stemma('ingest', 'zotero:');
    const before = structuredClone([...zotero.own.items.values()]);
    zotero.selected.collection = zotero.own.collection('To read');
    const send = () => stemma('export', '--ids', anchor.title, 'myBeacon', '--send', 'zotero');
    expect(await send()).toMatchObject({
      code: 0,
      stderr:
        'Zotero has 1 of 2 papers already.\nAdding 1 paper to "To read" in My Library, which is selected in Zotero.\nAdded 1 item.\n',
    });
    expect((await send()).stderr).toContain('Nothing to add.');
    expect([...zotero.own.items.values()]).toEqual([
      ...before,
      expect.objectContaining({ collections: [zotero.selected.collection] }),
    ]);
  });

  it('leaves nothing in the home when it cannot be read', async () => {
    const { zotero, home, stemma } = await harbor();
    const failure = (text) => ({ code: 1, stderr: expect.stringMatching(text) });
    expect(await stemma('ingest', 'zotero:Theses')).toMatchObject(
      failure(/no collection "Theses".*Thesis, Thesis\/Methods/s),
    );
    zotero.isApiOn = false;
    expect(await stemma('ingest', 'zotero:')).toMatchObject(failure(/switched off.*Allow other applications/s));
    await zotero.close();
    expect(await stemma('ingest', 'zotero:')).toMatchObject(failure(/does not answer.*Start Zotero/s));
    await writeFile(join(home, 'zotero.sqlite'), 'SQLite format 3\0');
    expect(await stemma('ingest', 'zotero.sqlite')).toMatchObject(failure(/ingest "zotero:"/));
    expect(existsSync(join(home, 'stemma.db'))).toBe(false);
  });

  it('is read by start, and again when the page asks', async () => {
    const { zotero, home } = await harbor();
    const child = startCli(['start', 'zotero:Methods', '--port', '0'], { home, env: zotero.env });
    onTestFinished(async () => void (child.kill() && (await once(child, 'close'))));
    const url = await servedAt(child);
    const call = async (path, body) =>
      (
        await fetch(
          new URL(path, url),
          body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
        )
      ).json();
    const { id } = await call('/api/lists', { name: 'Zotero', text: 'zotero:' });
    await (await fetch(new URL(`/api/jobs/${id}/events`, url))).text();
    expect((await call('/api/lists')).items).toMatchObject([
      { id: 'methods', entries: 1 },
      { id: 'zotero', entries: 3 },
    ]);
  });
});
