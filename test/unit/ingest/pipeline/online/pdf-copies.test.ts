import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { ingest } from '../../../../../ingest/index.ts';
import { fieldCorpus } from '../../../../standin/corpus/field.ts';
import { madeUpWork } from '../../../../standin/corpus/made-up-works.ts';
import { startStandin } from '../../../../standin/start-standin.ts';
import { harborPapers, paperPdf } from '../../../../support/make-pdf.ts';
import { mockNetwork } from '../../../../support/mock-network.ts';
import { HurriedClock } from '../../sources/http/hurried-clock.ts';
import { runIngest, temporaryHome } from './generated-list.ts';

it("tries a repository's copy before a landing page, and remembers a refusal", async () => {
  const asked: string[] = [];
  const server = createServer(({ url }, response) => {
    asked.push(url!);
    if (url === '/repository/1') response.end(paperPdf(harborPapers.beacon));
    else response.writeHead(403).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const site = `http://127.0.0.1:${server.address().port}`;
  const works = [
    madeUpWork(1, 2006, [], {
      display_name: harborPapers.beacon.title,
      best_oa_location: { landing_page_url: `${site}/article/1` },
      locations: [
        { pdf_url: `${site}/publisher/1` },
        { pdf_url: `${site}/repository/1`, source: { type: 'repository' } },
      ],
    }),
    madeUpWork(2, 2007, [], { best_oa_location: { pdf_url: `${site}/publisher/2.pdf` } }),
  ];
  const clock = new HurriedClock();
  const mock = await startStandin({ corpus: fieldCorpus(works), clock, holes: false, crowding: 0 });
  const { home, store, end } = await temporaryHome();
  onTestFinished(() => Promise.all([server.close(), mock.close(), end()]));
  const list = { origin: '/lists/a.txt', name: 'a.txt', text: '10.9999/1\n10.9999/2' };
  await runIngest({ home, store, list, clock, urls: mock.urls }, { names: ['openalex'] });

  const permits = (address: string) => address === '127.0.0.1';
  const fetchPdfs = { home, network: mockNetwork(), clock: new HurriedClock(), plainHttp: true, permits };
  const run = () => ingest(store, { lists: [list], collections: [], sources: [], home, fetchPdfs });
  const [first, second] = [await run(), await run()];
  expect(first.fetchedPdfs).toMatchObject({ read: 1, failed: [{ why: expect.stringContaining('403') }] });
  expect(second.fetchedPdfs.failed).toMatchObject([{ why: expect.stringContaining('refused before') }]);
  expect([first.pdfsToRetry, second.pdfsToRetry]).toEqual([undefined, undefined]);
  expect(asked.sort()).toEqual(['/publisher/2.pdf', '/repository/1']);
});
