/** `stemma why-merged`: why records, reference strings and list lines under an id are one work. */

import { configure, type Overrides, openConfiguredEngine, openStores } from '../../app/session.ts';
import { namedPaper } from '../../graph/index.ts';
import { whyMerged } from '../../ingest/index.ts';
import { printResult } from '../run/output.ts';
import { describeWhyMerged } from '../text/why-merged-text.ts';

export async function whyMergedCommand(name: string, options: Overrides & { readonly json?: boolean }): Promise<void> {
  const config = configure(options);
  const stores = await openStores(config, { create: false });
  const engine = openConfiguredEngine(config, stores);
  try {
    const [known] = (await engine.store.resolve([name.trim()])).values();
    const why = await whyMerged(stores, known ?? (await namedPaper(engine, name)).id);
    printResult(options, why, describeWhyMerged(why).trimEnd());
  } finally {
    await engine.close();
  }
}
