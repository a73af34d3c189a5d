/** The Zotero on the server's machine. `POST /api/lists` reads it. */
import PQueue from 'p-queue';
import { z } from 'zod';
import type { Config } from '../../app/config.ts';
import { zoteroOf } from '../../app/online.ts';
import { entriesOf } from '../../graph/export/entries.ts';
import { StemmaError } from '../../graph/index.ts';
import { addLacking, planSending } from '../../ingest/index.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { isExposed } from '../http/safety.ts';
import { graphBody } from '../schemas/parameters.ts';

/** A server that other machines can reach uses Zotero only if its operator allows it, since the library is private. */
export function offersZotero(config: Config): boolean {
  return config.serveZotero || !isExposed(config);
}

/** @throws StemmaError `forbidden` */
export function checkZoteroOffered(config: Config): void {
  if (offersZotero(config)) return;
  throw new StemmaError('forbidden', 'Other machines can reach this server, so it does not use Zotero.', {
    hint: 'Its operator can allow that with STEMMA_SERVE_ZOTERO=1.',
  });
}

/** One sending at a time: two at once would both find a paper lacking. */
const sending = new PQueue({ concurrency: 1 });

export const zoteroRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/zotero',
    summary: 'Whether this server may use the Zotero on its machine; Zotero itself is not asked',
    response: z.strictObject({ offered: z.boolean() }).meta({ id: 'Zotero' }),
    handle: async (_, { config }) => ({ offered: offersZotero(config) }),
  }),
  route({
    method: 'post',
    path: '/api/zotero/items',
    summary: 'Add the papers that Zotero lacks to the collection that is selected there',
    example: '/api/zotero/items?dry=true',
    writes: true,
    query: z.strictObject({ dry: z.boolean().default(false).describe('Only say what would be added, and where') }),
    body: graphBody,
    response: z
      .strictObject({
        target: z.string().describe('The collection and library'),
        lacking: z.int(),
        owned: z.int().describe('Papers that the library has already'),
        untitled: z.int().describe('Papers that are left out because their title is unknown'),
        added: z.int(),
      })
      .meta({ id: 'SentToZotero' }),
    handle: async ({ query, body }, { config, engine, signal }) => {
      checkZoteroOffered(config);
      const [zotero, papers] = [zoteroOf(config), await entriesOf(engine, [...new Set(body.ids)], signal)];
      return sending.add(async () => {
        const plan = await planSending(zotero, papers);
        return { ...plan, lacking: plan.lacking.length, added: query.dry ? 0 : await addLacking(zotero, plan) };
      });
    },
  }),
];
