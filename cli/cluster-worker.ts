/** The process of `cluster-in-worker.ts`. */
import { once } from 'node:events';
import type { Config } from '../app/config.ts';
import { openConfiguredEngine, openConfiguredStore } from '../app/session.ts';
import type { ClustersQuery } from '../graph/index.ts';

// These reach the server too, which lets open answers finish and then ends this process.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});

const [{ config, query }] = (await once(process, 'message')) as [{ config: Config; query: ClustersQuery }];
const engine = openConfiguredEngine(config, {
  graph: await openConfiguredStore(config, { create: false }),
  library: null,
});
try {
  const answer = await engine.clusters(query);
  await new Promise((sent) => process.send!(answer, sent));
} finally {
  await engine.close();
}
