/** `stemma start`: ingests what is missing, then serves the graph. `npm start` runs it. */

import { bundledPlan, type IngestPlan, listsPlan } from '../../app/ingest-plan.ts';
import { describeOnline, openOnline } from '../../app/online.ts';
import { adoptDemo, copyDemo } from '../../app/prepared-demo.ts';
import { closeStores, configure, type Overrides, openStores } from '../../app/session.ts';
import { waitForNeo4j } from '../../app/wait-for-neo4j.ts';
import { type Stores, wantsDemo } from '../../ingest/index.ts';
import { runPlan } from '../run/ingesting.ts';
import { tell } from '../run/output.ts';
import { describeReport } from '../text/report.ts';
import { serve } from './serve.ts';

export async function startCommand(
  list: string | undefined,
  options: Overrides & { readonly bundledLookup?: boolean },
): Promise<void> {
  const config = configure(options);
  const { checkExposure } = await import('../../server/http/safety.ts');
  // Before minutes are spent on an ingest: what would keep the server from starting at all.
  checkExposure(config);
  // What comes with Stemma needs no network: the first start takes seconds anywhere.
  const online = list === undefined ? null : openOnline(config, {});
  await waitForNeo4j(config);
  const copied = list === undefined ? await copyDemo(config) : null;
  const stores = await openStores(config, { create: true });
  try {
    if (copied !== null) await adoptDemo(stores, copied);
    const plan =
      list === undefined
        ? await demoPlan(stores)
        : await listsPlan([list], { online, bundledLookup: options.bundledLookup });
    const ran = await runPlan(stores, plan, { json: false, always: false, home: config.home, isKillable: true });
    const report = ran ?? copied?.report ?? null;
    if (report !== null) {
      if (online !== null) tell(...describeOnline(report.online, online));
      // Lines of the demo that name no known paper are no news to a newcomer; the page and `review` have them.
      const lists = list === undefined ? report.lists.map((each) => ({ ...each, needsYou: [] })) : report.lists;
      process.stderr.write(describeReport({ ...report, lists }));
    }
  } catch (error) {
    await closeStores(stores);
    throw error;
  } finally {
    await online?.open.close();
  }
  await serve(config, stores);
}

/** A plan without inputs ingests nothing, and still brings the graph up to date with the library. */
async function demoPlan({ library }: Stores): Promise<IngestPlan> {
  if (wantsDemo(library)) return bundledPlan();
  return { inputs: [], request: async () => ({ lists: [], collections: [], sources: [] }) };
}
