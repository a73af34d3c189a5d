import request from 'supertest';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ingest, postedList } from '../../ingest/index.ts';
import { harborPapers, paperPdf } from '../support/make-pdf.ts';
import { temporaryFolderForAll, temporaryStoresForAll } from '../support/temporary-store.ts';
import { testServer } from './test-server.ts';

const [stores, home] = [await temporaryStoresForAll(), await temporaryFolderForAll()];
const bytes = paperPdf(harborPapers.beacon);
const beacon = '/api/papers/doi:10.99999%2Fbeacon';
// Closing an engine closes the store that the tests share.
const closing = [];
afterAll(() => Promise.all(closing.map((step) => step())));
const client = async (env = {}) =>
  request((await testServer({ stores, atEnd: (step) => closing.push(step), env: { STEMMA_HOME: home, ...env } })).app);

beforeAll(async () => {
  const list = await postedList({
    name: 'Upload',
    pdfs: [{ name: '../private-name.pdf', bytes: bytes.toString('base64') }],
  });
  await ingest(stores, { lists: [list], collections: [], sources: [], home });
});

it('serves an uploaded PDF, and nothing for a paper that has none', async () => {
  const api = await client();
  expect((await api.get(`${beacon}/pdf`).expect('content-type', 'application/pdf')).body).toEqual(bytes);
  const { items } = (await api.get(`${beacon}/references`)).body;
  await api.get(`/api/papers/${items[0].id}/pdf`).expect(404);
});

it('asks other machines for the token, and serves no PDF where reading is open', async () => {
  const token = 'open-sesame-please';
  const exposed = { STEMMA_HOST: '0.0.0.0', STEMMA_TOKEN: token };
  await (await client({ ...exposed, STEMMA_OPEN_READING: '1' })).get(`${beacon}/pdf`).expect(403);
  const api = await client(exposed);
  await api.get(`${beacon}/pdf`).expect(401);
  await api.get(`${beacon}/pdf`).auth('', token).expect(200);
});

it.each([beacon, `${beacon}/references`, `${beacon}/why-merged`, '/api/lists/my-pdfs'])(
  'names no file in %s',
  async (path) => {
    const { text } = await (await client()).get(path).expect(200);
    expect(text).not.toMatch(/\.pdf|private-name/);
  },
);
