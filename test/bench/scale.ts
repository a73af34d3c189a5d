/**
 * `npm run bench:scale`: how long each kind of question takes on a graph of 360,000 papers and 1.5 million citations, and on
 * one of a million papers and ten million citations; what they take of memory, and how soon after a start and after a change
 * the first answer comes. The graphs are made once and kept under `.cache`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { describeMachine, load, loadSentence } from './machine.ts';
import { type SizeName, sizes } from './scale/large-graphs.ts';
import { measureServer } from './scale/measure-server.ts';
import type { SizeReport } from './scale/measure-size.ts';
import { type Measured, sizeTable } from './scale/report.ts';

const usage = `usage: npm run bench:scale -- [--size tiny|plain|field|world] [--only WORDS] [--json]
  --size   tiny: a smoke run; plain: 360,000 papers; field: the same with authors and topics; world: a million; the last three when not given
  --only   only questions whose name has the words; "server" for the whole server
  --json   the rows as JSON and nothing else`;

const compiled = fileURLToPath(new URL('.', import.meta.url));
const cache = fileURLToPath(new URL('../../../scale/', import.meta.url));
/** Part of the names of the folders: raise it when what is written changes. */
const layout = 4;

async function main(): Promise<number> {
  let options: { readonly size?: string; readonly only?: string; readonly json?: boolean };
  try {
    const text = { type: 'string' } as const;
    options = parseArgs({ options: { size: text, only: text, json: { type: 'boolean' } } }).values;
    if (options.size !== undefined && !(options.size in sizes))
      throw new TypeError(`There is no size "${options.size}".`);
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`);
    return 2;
  }
  const names = (options.size === undefined ? ['plain', 'field', 'world'] : [options.size]) as SizeName[];
  const loads = [load()];
  const reports = [];
  for (const size of names) {
    reports.push({ size, ...(await measure(size, options.only ?? '')) });
    loads.push(load());
  }
  if (options.json) console.log(JSON.stringify(reports, null, 2));
  else {
    const { processor, cores, node, date } = describeMachine();
    console.log(`${date}, ${processor}, ${cores} processors, Node ${node}. ${loadSentence(loads)}`);
    for (const report of reports) console.log(`\n${sizeTable(report, sizes[report.size].goal)}`);
  }
  return 0;
}

async function measure(size: SizeName, only: string): Promise<Measured> {
  const folder = join(cache, `${size}-${layout}`);
  if (!existsSync(join(folder, 'graph.json'))) {
    console.error(`Making the graph "${size}", once: this takes minutes.`);
    child('fill.js', [size, folder]);
    // The first start reads the whole store and leaves the snapshot that others open.
    child('measure-size.js', [folder, 'nothing']);
  }
  const engine = JSON.parse(child('measure-size.js', [folder, only])) as SizeReport;
  const subjects = JSON.parse(readFileSync(join(folder, 'graph.json'), 'utf8'));
  return { ...engine, server: 'server'.includes(only) ? await measureServer(folder, subjects) : null };
}

function child(script: string, args: readonly string[]): string {
  // With the memory that Node takes by itself, as a server has it; only to make a graph takes more.
  const memory = script === 'fill.js' ? ['--max-old-space-size=8192'] : [];
  const { status, stdout } = spawnSync(process.execPath, [...memory, join(compiled, 'scale', script), ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) throw new Error(`${script} ${args.join(' ')} failed.`);
  return stdout;
}

process.exitCode = await main();
