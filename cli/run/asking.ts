/** What the commands that ask one question share: the engine, open for as long as it takes. */

import { configure, type Overrides, openConfiguredEngine, openForQuestions } from '../../app/session.ts';
import type { Engine } from '../../graph/index.ts';
import type { JsonOption } from './output.ts';

export type AskingOptions = Overrides & JsonOption;

export async function withEngine<T>(options: Overrides, work: (engine: Engine) => Promise<T>): Promise<T> {
  const config = configure(options);
  const engine = openConfiguredEngine(config, await openForQuestions(config));
  try {
    return await work(engine);
  } finally {
    await engine.close();
  }
}
