/** Papers as the entries of a bibliography. */
import { type Engine, nextTurn, type StoredPaper } from '../index.ts';
import type { Version } from './version/choose-record.ts';
import { citedVersion } from './version/cited-version.ts';

const batchSize = 500;

export async function entriesOf(engine: Engine, ids: readonly string[], signal?: AbortSignal): Promise<StoredPaper[]> {
  const entries: StoredPaper[] = [];
  for (let start = 0; start < ids.length; start += batchSize) {
    const papers = await engine.storedPapers(ids.slice(start, start + batchSize));
    entries.push(
      ...(await citedVersions(
        engine,
        papers.map((paper) => [paper]),
        signal,
      )),
    );
  }
  return entries;
}

export async function allEntries(engine: Engine): Promise<StoredPaper[]> {
  const entries: StoredPaper[] = [];
  for await (const papers of engine.store.allPapers())
    entries.push(
      ...(await citedVersions(
        engine,
        papers.map((paper) => [paper]),
      )),
    );
  return entries;
}

/** @param papers each with the user's own entry for it, if that is the version to describe */
export async function citedVersions(
  engine: Engine,
  papers: readonly (readonly [paper: StoredPaper, entry?: Version | undefined])[],
  signal?: AbortSignal,
): Promise<StoredPaper[]> {
  const versions: StoredPaper[] = [];
  for (let start = 0; start < papers.length; start += batchSize) {
    await nextTurn(signal);
    const batch = papers.slice(start, start + batchSize);
    const ids = batch.map(([{ id }]) => id);
    const [evidence, keys] = [engine.versionEvidence(ids), engine.keys?.formerOf(ids)];
    for (const [paper, entry] of batch) {
      const [version, formerKeys = []] = [citedVersion(paper, evidence.get(paper.id), entry), keys?.get(paper.id)];
      versions.push(formerKeys.length === 0 ? version : { ...version, formerKeys });
    }
  }
  return versions;
}
