/** `stemma doctor`: says what is wrong with what Stemma keeps, and mends what it can. */

import { examineHome, type WorkspaceFinding } from '../../app/doctor.ts';
import { configureHome, type Overrides } from '../../app/session.ts';
import { listWorkspaces } from '../../app/workspaces.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { printResult } from '../run/output.ts';

export interface DoctorOptions extends Overrides {
  readonly mend?: boolean;
  readonly json?: boolean;
}

export async function doctorCommand({ mend = false, json = false, ...overrides }: DoctorOptions): Promise<void> {
  const home = configureHome(overrides);
  const findings = await examineHome(home, { mend, store: overrides.store });
  const isNamed = listWorkspaces(home).length > 1;
  printResult({ json }, { findings }, inWords(findings, isNamed));
  if (findings.some(({ state }) => state === 'open')) process.exitCode = exitCodes.partsMissing;
}

const signs = { open: 'wrong', mended: 'mended', note: 'note' } as const;

function inWords(findings: readonly WorkspaceFinding[], isNamed: boolean): string {
  const lines = findings.flatMap(({ state, found, advice, workspace }) => [
    `${signs[state].padEnd(8)}${isNamed ? `Workspace ${workspace}: ` : ''}${found}`,
    ...(advice === null ? [] : [`${' '.repeat(8)}${advice}`]),
  ]);
  const isSound = findings.every(({ state }) => state !== 'open');
  return [...lines, isSound ? 'Nothing is wrong.' : 'Something is wrong, see above.'].join('\n');
}
