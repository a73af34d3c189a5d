/** Findings that are as the list's maintainer wants them: they stand among the decisions beside the list, and are not reported again. */

import { writeWhole } from '../../../graph/files/write-whole.ts';
import type { Finding } from '../../../graph/model/finding.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import { noDecisions, parseDecisions } from '../../library/decisions/decisions.ts';
import { withAccepted } from '../../library/decisions/decisions-edit.ts';
import { findDecisions } from '../../library/decisions/decisions-file.ts';
import { findingKey } from './since.ts';

type List = Pick<ReadingList, 'id' | 'origin'>;

export async function splitAccepted(
  list: List,
  findings: readonly Finding[],
  home: string,
): Promise<{ readonly open: readonly Finding[]; readonly accepted: number }> {
  const { path, json } = await findDecisions(list, home);
  const { accepted } = parseDecisions(json ?? noDecisions, path);
  const open = findings.filter((finding) => !accepted.has(findingKey(finding)));
  return { open, accepted: findings.length - open.length };
}

/**
 * @param today ISO day
 * @returns the file in which they stand now
 */
export async function acceptFindings(
  list: List,
  findings: readonly Finding[],
  { home, today }: { readonly home: string; readonly today: string },
): Promise<string> {
  const { path, json } = await findDecisions(list, home);
  await writeWhole(path, withAccepted(json, list.id, findings.map(findingKey), today));
  return path;
}
