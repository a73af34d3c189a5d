/** A user's program that calls every method without a cast. `run.sh` compiles it against the installed package. */
import { type Answered, openStemma, type Paper, type Progress, type Report, type Stemma, StemmaError } from 'stemma';

function expect(isTrue: boolean, what: string): asserts isTrue {
  if (!isTrue) throw new Error(`Expected ${what}.`);
}

const codeOf = (call: Promise<unknown>): Promise<string | null> =>
  call.then(
    () => null,
    (error: unknown) => (error instanceof StemmaError ? error.code : String(error)),
  );

const stemma = await openStemma({ home: 'program-home', offline: true });
try {
  const stages = new Set<Progress['stage']>();
  await stemma.ingest(['reading-list.md'], { onProgress: ({ stage }) => stages.add(stage) });
  expect(stages.has('merge'), 'progress');

  const text = '@book{tufte, title = {Envisioning Information}, author = {Tufte, Edward}, year = 1990}';
  const report: Report = await stemma.ingest({ name: 'own.bib', text });
  const hits: readonly Paper[] = await stemma.search('envisioning', { limit: 1 });
  expect(report.complete && hits[0]?.year === 1990, 'the book of the text');
  expect((await stemma.lists()).length === 2, 'two lists');

  const { findings } = await stemma.check({ name: 'twice.md', text: '- Paxos Made Simple\n- Paxos Made Simple\n' });
  expect(findings[0]?.kind === 'repeated', 'a repeated line');
  expect((await codeOf(stemma.expand('Raft', { citations: 5 }))) === 'source-unavailable', 'no fetch offline');

  const result = await stemma.ask('what builds on Paxos?');
  // @ts-expect-error Words can ask anything, so `kind` has to be tested first.
  result.answer.papers;
  expect(result.kind === 'descendants', 'descendants');
  expect(result.answer.papers[0]?.depth === 1, 'a paper that cites Paxos');
  const { kind, answer } = await stemma.ask({ ask: 'plan', of: result.question.of, weeks: 2 });
  expect((kind satisfies 'plan') === 'plan' && answer.stages.length > 0, 'a plan');

  // The two ways in which programs for 0.2 name the kind of an answer.
  const named = await stemma.ask<'plan'>('a reading plan for Raft');
  const declared: Answered<'plan'> = await stemma.ask('a reading plan for Raft');
  expect(named.answer.hours === declared.answer.hours, 'the same plan');

  // They also keep results as `Answered`, and wrap the method.
  const wrapper: Pick<Stemma, 'ask'> = { ask: (q, o) => stemma.ask(q, o) };
  const history: Answered[] = [result];
  let current = await wrapper.ask('what builds on Raft');
  history.unshift(current);
  current = history.pop()!;
  expect(current === result, 'the first result');

  const { prerequisites, ambiguous = [] } = await stemma.query('prerequisites', { of: 'Raft' });
  for (const { others } of ambiguous) for (const of of others) await stemma.ask({ ask: 'prerequisites', of });
  const ids = prerequisites.map(({ paper }) => paper.id);
  // @ts-expect-error Compiles only if the declarations have fallen back to `any`.
  ids satisfies number[];
  console.log(await stemma.export({ ids, format: 'bibtex' }));
} finally {
  await stemma.close();
}
