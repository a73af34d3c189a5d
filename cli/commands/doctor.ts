/** `stemma doctor`: says what is wrong with what Stemma keeps, and mends what it can. */
import { printable } from '../../app/printable.ts';
import {
  closeStores,
  configure,
  hasLibrary,
  type Overrides,
  openConfiguredStore,
  openStores,
} from '../../app/session.ts';
import { examine, type Finding } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';

export interface DoctorOptions extends Overrides {
  readonly mend?: boolean;
  readonly json?: boolean;
}

export async function doctorCommand({ mend = false, json = false, ...overrides }: DoctorOptions): Promise<void> {
  const config = configure(overrides);
  const isServerAlone = config.store !== null && !(await hasLibrary(config));
  const stores = isServerAlone
    ? { library: null, graph: await openConfiguredStore(config, { create: false }) }
    : await openStores(config, { create: false });
  try {
    const findings = await examine({ ...stores, home: config.home }, { mend });
    process.stdout.write(json ? `${JSON.stringify({ findings })}\n` : printable(inWords(findings)));
    if (findings.some(({ state }) => state === 'open')) process.exitCode = exitCodes.partsMissing;
  } finally {
    if (stores.library === null) await stores.graph.close();
    else await closeStores(stores);
  }
}

const signs = { open: 'wrong', mended: 'mended', note: 'note' } as const;

function inWords(findings: readonly Finding[]): string {
  const lines = findings.flatMap(({ state, found, advice }) => [
    `${signs[state].padEnd(8)}${found}`,
    ...(advice === null ? [] : [`${' '.repeat(8)}${advice}`]),
  ]);
  const isSound = findings.every(({ state }) => state !== 'open');
  return `${[...lines, isSound ? 'Nothing is wrong.' : 'Something is wrong, see above.'].join('\n')}\n`;
}
