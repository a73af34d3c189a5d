/** Decisions files that cannot be read, or that are not in force. */
import { isStemmaError } from '../../../graph/model/errors.ts';
import { parseDecisions } from '../../library/decisions/decisions.ts';
import { findDecisions } from '../../library/decisions/decisions-file.ts';
import type { Library } from '../../library/library.ts';
import type { Finding } from './finding.ts';

export async function checkDecisions(library: Library, home: string): Promise<Finding[]> {
  const kept = library.lists.decisions();
  const findings: Finding[] = [];
  for (const list of library.lists.all()) {
    try {
      const { path, json } = await findDecisions(list, home);
      if (json === null) continue;
      const { warnings } = parseDecisions(json, path);
      findings.push(...warnings.map((found): Finding => ({ state: 'open', found, advice: 'Correct the file there.' })));
      if (json !== kept.get(list.id)) findings.push(notInForce(path, list.title));
    } catch (error) {
      if (!isStemmaError(error)) throw error;
      findings.push({ state: 'open', found: error.message, advice: error.hint });
    }
  }
  return findings;
}

function notInForce(path: string, title: string): Finding {
  return {
    state: 'open',
    found: `${path} was changed since "${title}" was ingested; the graph does not have these decisions yet.`,
    advice: 'Ingest the list again, or start the server: both read them.',
  };
}
