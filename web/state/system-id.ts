/** Systems that no paper describes stand among the papers of a family tree; the server knows them by another id. */
import type { Paper, PaperDetails } from '../api/client.ts';

const prefix = 'system:';

export function systemId(id: string): string {
  return prefix + id;
}

export function isSystemId(id: string): boolean {
  return id.startsWith(prefix);
}

/** Leaves out the ids of systems, which have no BibTeX and cannot be selected. */
export function paperIds(ids: readonly string[]): string[] {
  return ids.filter((id) => !isSystemId(id));
}

/** What is known of a system, in the shape of a paper's details. */
export function systemDetails(system: Paper): PaperDetails {
  return {
    ...system,
    publishedOn: null,
    shortNames: [],
    abstract: null,
    url: null,
    reportedReferenceCount: null,
    aliases: [],
    listedIn: [],
  };
}
