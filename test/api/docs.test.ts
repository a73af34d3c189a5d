import request from 'supertest';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ingest } from '../../ingest/index.ts';
import { textList } from '../../ingest/pipeline/list-input.ts';
import { Jobs } from '../../server/index.ts';
import { allRoutes } from '../../server/routes/all-routes.ts';
import { startZotero } from '../standin/zotero.ts';
import { paperPdf } from '../support/make-pdf.ts';
import { smallBibliography, smallList } from '../support/small-bibliography.ts';
import { temporaryFolder, temporaryStores } from '../support/temporary-store.ts';
import { parliament } from '../unit/graph/engine/small-graph.ts';
import { testServer } from './test-server.ts';

const rows = allRoutes.map(({ method, path, example }) => ({ route: `${method.toUpperCase()} ${path}`, example }));

describe('the reference of routes', () => {
  it('has examples that answer', async () => {
    const stores = await temporaryStores();
    const lists = [
      { origin: 'bundled:distributed-systems', name: 'list.md', text: smallList },
      { origin: 'other', name: 'other.md', text: '# Consensus\n\n- [Paxos Made Simple](https://example.org/a.pdf)\n' },
    ];
    await ingest(stores, { lists, collections: [smallBibliography()], sources: [smallBibliography()] });
    const jobs = new Jobs(async () => ({ done: true }));
    const home = await temporaryFolder();
    const pdf = paperPdf({ title: 'The Part-Time Parliament', authors: 'Leslie Lamport', imprint: parliament });
    await ingest(stores, { lists: [await textList(pdf, '-', 'a.pdf')], collections: [], sources: [], home });
    const zotero = await startZotero();
    onTestFinished(zotero.close);
    const { app } = await testServer({ stores, jobs, env: { ...zotero.env, STEMMA_HOME: home } });
    const job = jobs.start({ kind: 'decisions', list: 'distributed-systems' }, 'decisions');
    const { key } = stores.library.lists.entries('distributed-systems')[0]!;
    const paxos = { text: 'Paxos', kind: 'paper', papers: [parliament] };
    const bodies: Readonly<Record<string, object>> = {
      'POST /api/papers/{id}/expand': { citations: 20 },
      'POST /api/ask': { question: { ask: 'descendants', of: paxos } },
      'PATCH /api/collections/{name}': { add: [parliament] },
      'PUT /api/notes/{id}': { text: 'Read section 2 first.' },
      'PUT /api/plan-choices': { skip: [parliament], include: [] },
      'POST /api/workspaces': { name: 'crispr' },
      'POST /api/workspaces/{workspace}/rename': { name: 'gene-editing' },
      'POST /api/lists': { name: 'list', text: '- [Paxos](https://example.org/)' },
      'POST /api/lists/{list}/decisions': { key, notAPaper: true },
    };
    for (const { route, example } of rows) {
      const address = example.replace('job-1', job.id);
      const method = route.split(' ')[0]!.toLowerCase() as 'get' | 'post' | 'put' | 'patch' | 'delete';
      const body = bodies[route] ?? (method === 'post' ? { ids: [parliament] } : undefined);
      const asked = request(app)[method](address).send(body);
      expect([route, (await asked).status]).toEqual([route, 200]);
    }
  });
});
