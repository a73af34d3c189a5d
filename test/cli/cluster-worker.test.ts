import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../app/config.ts';
import { topicsQuestion } from '../../graph/catalog/overview-questions.ts';
import { type ClustersAnswer, openEngine, openStore } from '../../graph/index.ts';
import { smallGraph } from '../unit/graph/engine/small-graph.ts';

interface Worker {
  cluster(query: object, signal: AbortSignal): Promise<ClustersAnswer> | null;
  close(): Promise<void>;
}

async function workerOn(home: string): Promise<Worker> {
  const compiled = new URL('../../dist/cli/cluster-in-worker.js', import.meta.url).href;
  const { clusterInWorker } = (await import(compiled)) as { clusterInWorker(config: object): Worker };
  const worker = clusterInWorker(readConfig({ STEMMA_HOME: home }));
  onTestFinished(() => worker.close());
  return worker;
}

async function homeWithGraph(): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'stemma-worker-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const store = await openStore(join(home, 'stemma.db'));
  await store.apply(smallGraph);
  await store.close();
  return home;
}

const { signal } = new AbortController();

describe('the process that finds clusters', () => {
  it('gives what the engine finds by itself', async () => {
    const home = await homeWithGraph();
    const query = { ...topicsQuestion.defaults, smallest: 1 };
    const found = await (await workerOn(home)).cluster(query, signal);
    const engine = openEngine({ store: await openStore(join(home, 'stemma.db')) });
    onTestFinished(() => engine.close());
    expect(found).toEqual(await engine.clusters(query));
    expect(found!.clusters.length).toBeGreaterThan(0);
  });

  it('says that it failed where there is no graph', async () => {
    const home = mkdtempSync(join(tmpdir(), 'stemma-worker-'));
    onTestFinished(() => rmSync(home, { recursive: true, force: true }));
    await expect((await workerOn(home)).cluster(topicsQuestion.defaults, signal)).rejects.toThrow();
  });

  it('ends when nobody waits for its answer any more', async () => {
    const worker = await workerOn(await homeWithGraph());
    const client = new AbortController();
    const answer = worker.cluster(topicsQuestion.defaults, client.signal);
    client.abort();
    await expect(answer).rejects.toThrow(/ended/);
  });

  it('is not started after the end', async () => {
    const worker = await workerOn(await homeWithGraph());
    await worker.close();
    expect(worker.cluster(topicsQuestion.defaults, signal)).toBeNull();
  });
});
