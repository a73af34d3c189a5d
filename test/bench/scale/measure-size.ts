/**
 * A process of its own that opens a large graph as the server does and asks it everything: FOLDER [WORDS], where only questions
 * that have the words are asked. One report on standard output.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { bundledSystems } from '../../../data/index.ts';
import { mostRemembered } from '../../../graph/engine/names/topic-papers.ts';
import { openEngine } from '../../../graph/index.ts';
import type { System } from '../../../graph/model/system.ts';
import { openStore } from '../../../graph/store/open-store.ts';
import { quantile } from '../measure.ts';
import { askAfterChanges } from './changes.ts';
import { aboutAll, aboutPapers, aboutTopics, dividing, type Subjects } from './questions.ts';

export interface SizeReport {
  readonly title: string;
  readonly papers: number;
  readonly citations: number;
  readonly start: { readonly wallMs: number; readonly cpuMs: number };
  /** What the process holds. */
  readonly memory: { readonly readyMb: number; readonly askedMb: number; readonly changedMb: number };
  readonly rows: readonly {
    readonly question: string;
    readonly medianMs: number;
    readonly p95Ms: number;
    readonly mostMs: number;
    /** In the first round, where the time of V8's compiler threads counts too. */
    readonly firstP95Ms: number | null;
    /** The longest time on the clock. It leaves out what V8 compiles and collects on other threads meanwhile. */
    readonly mostWallMs: number;
    /** Dividing into subjects has none. */
    readonly hasGoal: boolean;
  }[];
}

const [folder, only = ''] = process.argv.slice(2) as [string, string?];
const { title, ...subjects } = JSON.parse(readFileSync(join(folder, 'graph.json'), 'utf8')) as Subjects & {
  title: string;
};
const rows: SizeReport['rows'][number][] = [];
const firstRound = new Map<string, number>();

interface Cost {
  readonly cpuMs: number;
  readonly wallMs: number;
}

async function costOf(work: () => Promise<unknown>): Promise<Cost> {
  const began = performance.now();
  const before = process.cpuUsage();
  await work();
  // As in a server: the driver frees its memory between turns of the event loop.
  await setImmediate();
  const { user, system } = process.cpuUsage(before);
  return { cpuMs: (user + system) / 1000, wallMs: performance.now() - began };
}

function quantileOf(costs: readonly Cost[], time: keyof Cost, part: number): number {
  return quantile(
    costs.map((cost) => cost[time]),
    part,
  );
}

function add(question: string, times: readonly Cost[], hasGoal = true): void {
  const [medianMs, p95Ms, mostMs] = [0.5, 0.95, 1].map((part) => quantileOf(times, 'cpuMs', part)) as [
    number,
    number,
    number,
  ];
  rows.push({
    question,
    medianMs,
    p95Ms,
    mostMs,
    firstP95Ms: firstRound.get(question) ?? null,
    mostWallMs: quantileOf(times, 'wallMs', 1),
    hasGoal,
  });
}

const residentMb = (): number => Math.round(process.memoryUsage.rss() / 1e6);
const systems = readFileSync(bundledSystems(), 'utf8').trimEnd().split('\n');
const began = performance.now();
const store = await openStore(join(folder, 'stemma.db'), { create: false });
const engine = openEngine({ store, snapshotDir: folder, systems: systems.map((line) => JSON.parse(line) as System) });
const { cpuMs: startCpuMs } = await costOf(() => engine.warmUp());
const start = { wallMs: performance.now() - began, cpuMs: startCpuMs };
const readyMb = residentMb();

const kinds = [
  { questions: aboutPapers, count: subjects.papers.length },
  { questions: aboutTopics, count: subjects.topics.length },
  { questions: aboutAll, count: 3 },
]
  .flatMap(({ questions, count }) => Object.entries(questions).map(([question, ask]) => ({ question, ask, count })))
  .filter(({ question }) => question.includes(only));

async function timesOf({ ask, count }: (typeof kinds)[number]): Promise<Cost[]> {
  const times: Cost[] = [];
  for (let at = 0; at < count; at++) times.push(await costOf(() => ask(engine, subjects, at)));
  return times;
}

let unheardOf = 0;

/** Pushes the remembered topics out with words that no paper has. */
async function forgetTopics(): Promise<void> {
  for (let count = 0; count < mostRemembered; count++) {
    await engine.authors({ of: { text: `zq${unheardOf++}`, kind: 'topic', papers: [subjects.papers[0]!] } });
  }
}

/** Questions of each kind that are not measured in the first round. */
const warmUps = 4;
for (const kind of kinds) {
  for (let at = 0; at < warmUps && kind.count > warmUps; at++) await kind.ask(engine, subjects, kind.count - 1 - at);
  firstRound.set(kind.question, quantileOf(await timesOf(kind), 'cpuMs', 0.95));
}
const askedMb = residentMb();

// In later rounds the code is compiled, as in a server that has run for a while.
const rounds = 3;
const measured = kinds.map((): Cost[][] => []);
for (let round = 0; round < rounds; round++) {
  for (const [at, kind] of kinds.entries()) {
    await forgetTopics();
    measured[at]!.push(await timesOf(kind));
  }
}
kinds.forEach(({ question, count }, at) => {
  const medianOf = (subject: number): Cost => {
    const costs = measured[at]!.map((times) => times[subject]!);
    return { cpuMs: quantileOf(costs, 'cpuMs', 0.5), wallMs: quantileOf(costs, 'wallMs', 0.5) };
  };
  add(
    question,
    Array.from({ length: count }, (_, subject) => medianOf(subject)),
  );
});
if ('after a change'.includes(only)) {
  await askAfterChanges(engine, subjects, async (question, ask) => add(question, [await costOf(ask)]));
}
const memory = { readyMb, askedMb, changedMb: residentMb() };
// Last, because a server does this in another process.
for (const [question, ask] of Object.entries(dividing)) {
  if (question.includes(only)) add(question, [await costOf(() => ask(engine, subjects, 0))], false);
}
const { papers, citations } = await store.size();
await engine.close();
process.stdout.write(JSON.stringify({ title, papers, citations, start, memory, rows } satisfies SizeReport));
