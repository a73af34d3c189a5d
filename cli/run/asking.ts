/** What the commands that ask one question share: the engine, open for as long as it takes. */

import { printable } from '../../app/printable.ts';
import { configure, type Overrides, openConfiguredEngine, openForQuestions } from '../../app/session.ts';
import type { Engine } from '../../graph/index.ts';
import { completenessNote } from '../text/completeness-note.ts';

export interface AskingOptions extends Overrides {
  readonly json?: boolean;
}

export async function withEngine<T>(options: Overrides, work: (engine: Engine) => Promise<T>): Promise<T> {
  const config = configure(options);
  const engine = openConfiguredEngine(config, await openForQuestions(config));
  try {
    return await work(engine);
  } finally {
    await engine.close();
  }
}

/** Asks, and prints the answer as JSON or in words. */
export async function printAnswer<T extends object>(
  options: AskingOptions,
  ask: (engine: Engine) => Promise<T>,
  inWords: (answer: T) => string,
): Promise<void> {
  const answer = await withEngine(options, ask);
  if (options.json === true) {
    process.stdout.write(`${JSON.stringify(answer)}\n`);
    return;
  }
  process.stdout.write(printable(`${inWords(answer)}\n`));
  const note = completenessNote(answer);
  if (note !== null) process.stderr.write(printable(`\n${note}\n`));
}
