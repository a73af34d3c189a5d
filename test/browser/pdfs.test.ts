/** From dropped PDFs to a family tree, and from its quotation back into the file. */
/// <reference lib="dom" />
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { harborPapers, paperPdf } from '../support/make-pdf.ts';
import { runCli } from '../support/run-cli.ts';
import { type Served, serve } from './served.ts';
import { box, expect, picture, row, test, violations } from './support.ts';

let home: string;
let server: Served;

test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'stemma-pdfs-'));
  await runCli(['demo', 'remove'], { home });
  server = await serve(home, { env: { STEMMA_OFFLINE: '1' } });
});
test.afterAll(async () => {
  await server.stop();
  rmSync(home, { recursive: true, force: true });
});

test('dropped PDFs become a tree whose quotation opens the file at its page', async ({ page, context }) => {
  test.setTimeout(180_000);
  await page.goto(server.url);
  await expect(box(page)).toBeVisible();
  const papers = Object.entries(harborPapers).map(([name, paper]) => ({ name, bytes: [...paperPdf(paper)] }));
  await page.evaluate(
    (files) => {
      const dataTransfer = new DataTransfer();
      for (const { name, bytes } of files) dataTransfer.items.add(new File([new Uint8Array(bytes)], `${name}.pdf`));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...papers, { name: 'login', bytes: [...Buffer.from('<html>Sign in')] }],
  );
  await expect(page.getByRole('heading', { name: /3 found/ })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByText('login.pdf is a web page')).toBeVisible();
  await picture(page, 'pdfs-dropped');

  await box(page).fill('what builds on Anchor');
  await box(page).press('Enter');
  const beacon = row(page, 'doi:10.99999/beacon');
  await expect(beacon).toContainText(harborPapers.beacon.design);
  expect(await violations(page)).toEqual([]);
  const link = beacon.getByRole('link', { name: 'Open the PDF at page 2' });
  await expect(link).toHaveAttribute('href', /#page=2$/);
  const [opened] = await Promise.all([
    context.waitForEvent('request', (request) => request.url().includes('/pdf?')),
    link.click(),
  ]);
  expect(await (await page.request.get(opened.url())).body()).toEqual(paperPdf(harborPapers.beacon));

  const shared = join(home, 'shared.html');
  await runCli(['export', '--ask', 'what builds on Anchor', '--format', 'html', '--output', shared], { home });
  const html = readFileSync(shared, 'utf8');
  expect(html).toContain('Beacon');
  for (const secret of [home, '%PDF', 'beacon.pdf', 'pdfs/']) expect(html).not.toContain(secret);
});
