/**
 * `npm run bench:questions [-- HOME TOPIC PAPER]`: how ordinary short questions are read, on the demo unless a home is named.
 * The questions are frames of `STEMMA_CORPUS`, model-written and no part of the training examples.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readBundledConcepts, readBundledSystems } from '../../app/session.ts';
import { openEngine, type Question } from '../../graph/index.ts';
import { openStore } from '../../graph/store/open-store.ts';

/** The questions that answer each label of a frame. */
const fitting: Readonly<Record<string, readonly Question['ask'][]>> = {
  learn: ['prerequisites', 'plan', 'most-cited', 'story', 'ancestors'],
  before: ['prerequisites', 'plan', 'ancestors'],
  after: ['descendants'],
  story: ['story', 'ancestors'],
  parts: ['subjects'],
  who: ['authors'],
  recent: ['paper'],
  about: ['paper', 'plan', 'most-cited'],
  review: ['most-cited'],
  similar: ['similar'],
  bib: ['paper', 'most-cited', 'descendants', 'plan', 'prerequisites'],
};
const options = { thisYear: 2026 };

const corpus = process.env.STEMMA_CORPUS;
if (corpus === undefined) throw new Error('Set STEMMA_CORPUS to the folder that has questions/frames.tsv.');
const [given, topic = 'consensus', paper = 'Lamport 1978'] = process.argv.slice(2);
const home = given ?? mkdtempSync(join(tmpdir(), 'stemma-questions-'));
const env = { ...process.env, STEMMA_HOME: home, STEMMA_OFFLINE: '1' };
if (given === undefined) execFileSync(process.execPath, ['dist/cli/main.js', 'demo', 'add'], { env, stdio: 'ignore' });

const store = await openStore(join(home, 'stemma.db'));
const engine = openEngine({ store, systems: readBundledSystems(), concepts: readBundledConcepts() });
await engine.warmUp();
const [paperId] = (await engine.subjects(paper))[0]!.papers;
const counts = { right: 0, offered: 0, wrong: 0, 'held back': 0, 'run, though unanswerable': 0, baseline: 0 };
const frames = readFileSync(join(corpus, 'questions/frames.tsv'), 'utf8').trim().split('\n');
const began = process.cpuUsage();
for (const [label = '', frame = ''] of frames.map((line) => line.split('\t'))) {
  const read = await engine.understand(frame.replace('{T}', topic).replace('{P}', paper), options);
  const isOfTopic = frame.includes('{T}');
  if (label !== 'bib' && fitting[label]?.includes(isOfTopic ? 'plan' : 'descendants')) counts.baseline++;
  if (label === 'none') counts[read.is === 'understood' ? 'run, though unanswerable' : 'held back']++;
  else if (read.is !== 'understood') counts.offered++;
  else {
    const { ask, of } = read.question;
    const isSubject = isOfTopic ? of?.text.toLowerCase() === topic.toLowerCase() : of?.papers[0] === paperId;
    counts[isSubject && fitting[label]!.includes(ask) && (label !== 'bib' || read.export) ? 'right' : 'wrong']++;
  }
}
const { user, system } = process.cpuUsage(began);
console.table({ ...counts, 'CPU ms a question': Math.round((user + system) / 100 / frames.length) / 10 });
console.log('The baseline is right if a plan, for a topic, or the descendants, for a paper, answer the question.');
await store.close();
if (given === undefined) rmSync(home, { recursive: true });
