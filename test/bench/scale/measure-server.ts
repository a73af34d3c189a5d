/** Starts `stemma serve` on a large graph and asks it questions in words, as readers do. */
import { setTimeout as sleep } from 'node:timers/promises';
import { serveField } from '../api/served-field.ts';
import { quantile } from '../measure.ts';
import type { Subjects } from './questions.ts';

export interface ServerReport {
  /** From the start of the process until `/readyz` answers with 200. */
  readonly readyMs: number;
  readonly readyMb: number;
  readonly questions: number;
  readonly answered: number;
  /** Of all threads of the server, from its first question on. */
  readonly meanCpuMs: number;
  readonly medianMb: number;
  readonly mostMb: number;
}

const beginnings = ['what builds on', 'ancestors of', 'study plan for', 'papers like'];

export async function measureServer(home: string, { papers, topics }: Subjects): Promise<ServerReport> {
  const began = performance.now();
  const server = await serveField(home, 'serve');
  try {
    while ((await server.ask('/readyz')).status === 503) await sleep(10);
    const readyMs = performance.now() - began;
    const ready = await server.process();
    // Wait for the subjects, which the server works out after each start.
    await server.ask('/api/clusters?stubs=true');
    const { cpuMs } = await server.process();
    const megabytes: number[] = [];
    let answered = 0;
    for (const name of [...papers, ...topics]) {
      for (const beginning of beginnings) {
        if ((await server.ask(`/api/ask?q=${encodeURIComponent(`${beginning} ${name}`)}`)).status === 200) answered++;
      }
      megabytes.push((await server.process()).rss / 1e6);
    }
    const questions = beginnings.length * megabytes.length;
    const meanCpuMs = ((await server.process()).cpuMs - cpuMs) / questions;
    const [medianMb, mostMb] = [quantile(megabytes, 0.5), Math.max(...megabytes)];
    return { readyMs, readyMb: ready.rss / 1e6, questions, answered, meanCpuMs, medianMb, mostMb };
  } finally {
    await server.stop();
  }
}
