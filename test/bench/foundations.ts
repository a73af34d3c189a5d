/** `npm run bench:foundations`: how many of a topic's founding works its prerequisites and its plan have, beside a trivial baseline. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type Engine, openEngine, openStore, StemmaError, type Subject } from '../../graph/index.ts';
import type { Corpus } from '../standin/corpus/corpus.ts';
import { CpuTimes, mean } from './answers/figures.ts';
import { corpusFolder } from './data/corpus-path.ts';
import { answerLength, type CanonTopic, type Cited, missedWorks } from './foundations/canon.ts';
import { corpusOf, fetchAndPlan } from './foundations/fetched.ts';
import { ingestField } from './foundations/fields.ts';

const usage = `usage: npm run bench:foundations -- [--files FOLDER] [--homes FOLDER] [--canon FILE] [--misses] [--fetched]
  --files   has a folder of exports for each field; default: what npm run corpus -- foundations fetches
  --homes   where the fields are ingested and kept (.cache/foundations); remove it after a change to ingest
  --canon   other topics and fields than those of test/bench/foundations/canon.jsonl
  --misses  name the works that each answer lacks
  --fetched fetch each topic from a mock server of its field, and compare that plan with the plan on the whole field`;

const columns = ['prerequisites', 'paraphrased', 'plan', 'most cited', 'foreign answered', 'offered', 'plan CPU ms'];
const data = 'test/bench/foundations';

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      files: { type: 'string', default: join(corpusFolder, 'foundations') },
      homes: { type: 'string', default: '.cache/foundations' },
      canon: { type: 'string', default: join(data, 'canon.jsonl') },
      fetched: { type: 'boolean', default: false },
      misses: { type: 'boolean', default: false },
    },
  });
  const canon = linesOf(values.canon).map((line) => JSON.parse(line) as CanonTopic);
  const fields = [...new Set(canon.map(({ field }) => field))].filter((field) => existsSync(join(values.files, field)));
  if (fields.length === 0) {
    console.error(`There is nothing to measure on.\n${usage}`);
    return 2;
  }
  const rows = new Map<string, number[]>();
  for (const field of fields) {
    ingestField(join(values.files, field), join(values.homes, field));
    const store = await openStore(join(values.homes, field, 'stemma.db'));
    const engine = openEngine({ store });
    const topics = canon.filter((topic) => topic.field === field);
    if (values.fetched) await measureFetched(engine, await corpusOf(store), topics);
    else rows.set(field, await measure(engine, topics, values.misses));
    await engine.close();
  }
  if (values.fetched) return 0;
  rows.set(
    'mean',
    columns.map((_, at) => mean([...rows.values()].map((row) => row[at]!))),
  );
  console.log(
    `Per cent of the founding works among the first ${answerLength} papers; of 40 foreign topics, how many got an answer or an offer.`,
  );
  console.table(
    Object.fromEntries(
      [...rows].map(([field, row]) => [
        field,
        Object.fromEntries(columns.map((name, at) => [name, Number(row[at]!.toFixed(1))])),
      ]),
    ),
  );
  return 0;
}

/** Returns a value for each of `columns`. */
async function measure(engine: Engine, topics: readonly CanonTopic[], showMisses: boolean): Promise<number[]> {
  const cpu = new CpuTimes();
  const prerequisites = async (name: string) =>
    (await engine.prerequisites({ of: await subject(name), limit: answerLength })).prerequisites.map(
      ({ paper }) => paper,
    );
  const subject = async (name: string): Promise<Subject> => (await engine.subjects(name))[0];
  const plan = async (name: string) => {
    const { stages } = await cpu.measureAsync(async () => engine.plan({ of: await subject(name) }));
    return stages.flatMap(({ papers }) => papers.map(({ paper }) => paper));
  };
  const mostCited = await engine.storedPapers((await subject('the whole field')).papers.slice(0, answerLength));
  const recall = async (name: 'topic' | 'paraphrase', answer: (name: string) => Promise<readonly Cited[]>) => {
    const shares: number[] = [];
    for (const topic of topics) {
      const papers = await answer(topic[name]).catch(asRefusal);
      const missed = missedWorks(topic, papers instanceof StemmaError ? [] : papers);
      const names =
        papers instanceof StemmaError ? 'refused' : missed.map(({ surname, years }) => `${surname} ${years[0]}`);
      if (showMisses && missed.length > 0 && answer.name !== '')
        console.log(`${topic.field}, ${answer.name} of the ${name} "${topic[name]}": ${names}`);
      shares.push(100 * (1 - missed.length / topic.works.length));
    }
    return mean(shares);
  };
  // Plans come first, so that their times include finding the topic.
  const planned = await recall('topic', plan);
  const foreign = linesOf(join(data, 'foreign-topics.txt'));
  const replies = await Promise.all(foreign.map((name) => subject(name).catch(asRefusal)));
  const answered = foreign.filter((_, at) => !(replies[at] instanceof StemmaError));
  if (showMisses && answered.length > 0) console.log(`answered: ${answered.join(', ')}`);
  return [
    await recall('topic', prerequisites),
    await recall('paraphrase', prerequisites),
    planned,
    await recall('topic', async () => mostCited),
    answered.length,
    replies.filter((reply) => reply instanceof StemmaError && reply.hint?.startsWith('The nearest topics')).length,
    cpu.quantile(0.5),
  ];
}

async function measureFetched(engine: Engine, corpus: Corpus, topics: readonly CanonTopic[]): Promise<void> {
  const rows: Record<string, { fetched: number; whole: number }> = {};
  for (const canon of topics) {
    const share = (papers: readonly Cited[]) =>
      Math.round(100 * (1 - missedWorks(canon, papers).length / canon.works.length));
    const { stages } = await engine.plan({ of: (await engine.subjects(canon.topic))[0] });
    const whole = share(stages.flatMap(({ papers }) => papers.map(({ paper }) => paper)));
    try {
      const { plan, seconds, ...cost } = await fetchAndPlan(corpus, canon.topic);
      rows[canon.topic] = { fetched: share(plan), whole, ...cost, ...{ seconds: Math.round(seconds) } };
    } catch (error) {
      console.log(`${canon.topic} counts as 0: ${error}`);
      rows[canon.topic] = { fetched: 0, whole };
    }
  }
  console.table(rows);
  const [fetched, whole] = (['fetched', 'whole'] as const).map((plan) =>
    mean(Object.values(rows).map((row) => row[plan])),
  );
  console.log(
    `${topics[0]!.field}: the plans have ${fetched!.toFixed(0)} % of the founding works when fetched, ${whole!.toFixed(0)} % on the whole field.`,
  );
}

function asRefusal(error: unknown): StemmaError {
  if (error instanceof StemmaError && error.code === 'not-found') return error;
  throw error;
}

function linesOf(file: string): string[] {
  return readFileSync(file, 'utf8').trim().split('\n');
}

process.exitCode = await main();
