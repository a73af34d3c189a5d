/** Runs a command of the built program as a user does, without a network, and measures it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

/** Tells the third stream what the process took, when it ends. */
const usageAtExit = `data:text/javascript,import { writeSync } from 'node:fs';
  process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())));`;

export function commandCost(args: readonly string[], env: Readonly<Record<string, string>>) {
  return nodeCost(['dist/cli/main.js', ...args], env);
}

export async function nodeCost(args: readonly string[], env: Readonly<Record<string, string>>) {
  const started = performance.now();
  const child = spawn(process.execPath, ['--import', usageAtExit, ...args], {
    env: { PATH: process.env.PATH, STEMMA_OFFLINE: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const streams = Promise.all(child.stdio.slice(1).map((stream) => text(stream as Readable)));
  const [[output = '', errors, usage = ''], [code]] = await Promise.all([streams, once(child, 'close')]);
  if (code !== 0) throw new Error(`node ${args.join(' ')} ended with ${code}: ${errors}`);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(usage) as NodeJS.ResourceUsage;
  const [cpu, wall] = [(userCPUTime + systemCPUTime) / 1e6, (performance.now() - started) / 1000];
  return { output, cpu, cost: `${cpu.toFixed(1)} s CPU, ${Math.round(maxRSS / 1000)} MB, ${wall.toFixed(0)} s in all` };
}
