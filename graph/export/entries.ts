/** Papers as the entries of a bibliography. */
import { type Engine, nextTurn, type StoredPaper } from '../index.ts';
import { chunks } from '../model/arrays.ts';
import type { Version } from './version/choose-record.ts';
import { citedVersion } from './version/cited-version.ts';

const batchSize = 500;

export async function entriesOf(engine: Engine, ids: readonly string[], signal?: AbortSignal): Promise<StoredPaper[]> {
  const entries: StoredPaper[] = [];
  for (const batch of chunks(ids, batchSize))
    entries.push(...(await citedVersions(engine, await engine.storedPapers(batch), signal)));
  return entries;
}

export async function allEntries(engine: Engine): Promise<StoredPaper[]> {
  const entries: StoredPaper[] = [];
  for await (const papers of engine.store.allPapers()) entries.push(...(await citedVersions(engine, papers)));
  return entries;
}

/** @param own for each paper, in the same order, the user's own entry if that is the version to describe */
export async function citedVersions(
  engine: Engine,
  papers: readonly StoredPaper[],
  signal?: AbortSignal,
  own: readonly (Version | undefined)[] = [],
): Promise<StoredPaper[]> {
  const versions: StoredPaper[] = [];
  for (const batch of chunks(papers, batchSize)) {
    await nextTurn(signal);
    const ids = batch.map(({ id }) => id);
    const [evidence, keys] = [engine.versionEvidence(ids), engine.keys?.formerOf(ids)];
    for (const paper of batch) {
      const version = citedVersion(paper, evidence.get(paper.id), own[versions.length]);
      const formerKeys = keys?.get(paper.id) ?? [];
      versions.push(formerKeys.length === 0 ? version : { ...version, formerKeys });
    }
  }
  return versions;
}
