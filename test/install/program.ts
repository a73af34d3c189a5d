/** A user's program, compiled against the installed package by `run.sh`. */
import { openStemma } from 'stemma';

const stemma = await openStemma({ home: 'program-home', offline: true });
try {
  await stemma.ingest(['reading-list.md']);
  const { question } = await stemma.ask('what builds on Paxos?');
  if (question.ask !== 'descendants') throw new Error(`Understood as ${question.ask}.`);
  const { prerequisites } = await stemma.query('prerequisites', { of: 'Raft' });
  const ids = prerequisites.map(({ paper }) => paper.id);
  // @ts-expect-error Compiles only if the declarations have fallen back to `any`.
  ids satisfies number[];
  console.log(await stemma.export({ ids, format: 'bibtex' }));
} finally {
  await stemma.close();
}
