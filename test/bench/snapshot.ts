/**
 * `npm run bench:snapshot`: what a slice of the OpenAlex snapshot costs, beside unpacking its parts and nothing else. The parts are
 * made up once and kept under `.cache`. `--works=10000000` takes 17 GB of disk; `--only=WORD` runs the slices with this word.
 */
import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { mkdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';
import { createGunzip, createGzip } from 'node:zlib';
import { commandCost } from './command-cost.ts';
import { doiOfWork, fieldKeyword, madeWorks } from './data/made-snapshot.ts';

const { values } = parseArgs({
  options: { works: { type: 'string', default: '200000' }, only: { type: 'string', default: '' } },
});
const works = Number(values.works);
const worksOfPart = 200_000;
const chunkSize = 1 << 20;
const folder = join(import.meta.dirname, '../../../snapshot', String(works));
const home = join(folder, 'home');

const slices = {
  'few works, by year': ['--to', '1960'],
  'two steps around a list': ['--like', 'list', '--steps', '2'],
  'a tenth, by topic': ['--topic', fieldKeyword],
};

async function makePart(from: number): Promise<string> {
  const part = join(folder, 'works', `part_${String(from / worksOfPart).padStart(4, '0')}.gz`);
  if (existsSync(part)) return part;
  console.error(`Making works from ${from.toLocaleString('en')}, once.`);
  function* text() {
    for (const lines of chunks(madeWorks(from, Math.min(from + worksOfPart, works), works), 200)) yield lines.join('');
  }
  await pipeline(text, createGzip({ level: 1, chunkSize }), createWriteStream(`${part}.tmp`));
  await rename(`${part}.tmp`, part);
  return part;
}

async function unpack(parts: readonly string[]): Promise<void> {
  const before = process.cpuUsage();
  let [packed, unpacked] = [0, 0];
  for (const part of parts) {
    packed += (await stat(part)).size;
    const file = createReadStream(part, { highWaterMark: chunkSize });
    for await (const chunk of file.pipe(createGunzip({ chunkSize }))) unpacked += chunk.length;
  }
  const { user, system } = process.cpuUsage(before);
  console.log(`${works.toLocaleString('en')} works: ${megabytes(packed)} packed, ${megabytes(unpacked)} unpacked`);
  console.log(`unpacking alone: ${((user + system) / 1e6).toFixed(1)} s CPU`);
}

function megabytes(bytes: number): string {
  return `${Math.round(bytes / 1e6).toLocaleString('en')} MB`;
}

await mkdir(join(folder, 'works'), { recursive: true });
const parts: string[] = [];
for (let from = 0; from < works; from += worksOfPart) parts.push(await makePart(from));
await unpack(parts);
const list = join(folder, 'list.txt');
const listed = Array.from({ length: 20 }, (_, at) => doiOfWork(30 * (Math.floor(works / 60) + at)));
await writeFile(list, listed.join('\n'));
for (const [name, choice] of Object.entries(slices)) {
  if (!name.includes(values.only)) continue;
  await rm(home, { recursive: true, force: true });
  const env = { STEMMA_HOME: home };
  if (choice.includes('--like')) await commandCost(['ingest', list], env);
  const { output, cost } = await commandCost(['import', ...parts, '--openalex', ...choice], env);
  console.log(`${name}: ${cost}, ${megabytes((await stat(join(home, 'stemma.db'))).size)} of disk\n  ${output.trim()}`);
}
