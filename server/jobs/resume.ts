/** What a server was asked for and had not done when it was stopped. */
import { isStemmaError } from '../../graph/index.ts';
import { findDecisions, type Library, postedFiles, readPosted, removePosted } from '../../ingest/index.ts';
import type { Jobs, JobView } from './jobs.ts';

/** Ingests a list that lies in a file of its own until then. */
export function startPosted(jobs: Jobs, path: string, name: string): JobView {
  return jobs.start({ kind: 'list', path }, name, () => removePosted(path));
}

/** Starts jobs for posted lists that still wait, and for decisions that are in their files and not in the graph. */
export async function resumeJobs(jobs: Jobs, library: Library, home: string): Promise<void> {
  try {
    for (const path of await postedFiles(home)) startPosted(jobs, path, (await readPosted(path)).name);
    const kept = library.lists.decisions();
    for (const list of library.lists.heads()) {
      const { json } = await findDecisions(list, home);
      if (json !== null && json !== kept.get(list.id)) {
        jobs.start({ kind: 'decisions', list: list.id }, `decisions of ${list.title}`);
      }
    }
  } catch (error) {
    // The others wait for the next start.
    if (!isStemmaError(error) || error.code !== 'store-busy') throw error;
  }
}
