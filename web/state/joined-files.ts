/** Files that are added together are one job: the server then merges their references and loads the graph once. Pure. */
import { maxFilesInJob, maxListBytes } from '../../graph/model/input-limits.ts';
import type { JobReport, NewList, RunningJob } from '../api/adding-client.ts';

/** Groups neighbouring files, as many as one request can carry. Any other list is a group by itself. */
export function inJobs(lists: readonly NewList[]): NewList[][] {
  const groups: NewList[][] = [];
  for (const list of lists) {
    const joined = [...(groups.at(-1) ?? []), list];
    const letters = joined.reduce((sum, { bytes }) => sum + (bytes?.length ?? Number.POSITIVE_INFINITY), 0);
    // Base64 has four letters for three bytes, and the names need some room.
    const fits = joined.length <= maxFilesInJob && letters <= 1.3 * maxListBytes;
    if (fits) groups.pop();
    groups.push(fits ? joined : [list]);
  }
  return groups;
}

export function asRequest(group: readonly NewList[]): NewList {
  if (group.length === 1) return group[0]!;
  return { name: `${group.length} files`, files: group.map(({ name, bytes }) => ({ name, bytes: bytes! })) };
}

/** The job with only the lines and the report of one of its lists. */
export function jobOfList(job: RunningJob, at: number): RunningJob {
  const report = job.report as JobReport | null;
  const lines = job.lines.filter(({ list = 0 }) => list === at);
  return { ...job, lines, report: report && { ...report, lists: report.lists.slice(at, at + 1) } };
}
