/** The answers of one size as a table. */
import type { ServerReport } from './measure-server.ts';
import type { SizeReport } from './measure-size.ts';

export interface SizeGoal {
  readonly cpuMs: number;
  readonly memoryMb: number;
}

export type Measured = SizeReport & { readonly server: ServerReport | null };

export function sizeTable({ title, papers, citations, rows, memory, start, server }: Measured, goal: SizeGoal): string {
  const over = rows.filter(({ p95Ms, hasGoal }) => hasGoal && p95Ms >= goal.cpuMs);
  const counted = (count: number) => count.toLocaleString('en-US');
  const lines = rows.map(({ question, medianMs, p95Ms, mostMs, firstP95Ms, mostWallMs, hasGoal }) => {
    const times = [medianMs, p95Ms, mostMs, firstP95Ms, mostWallMs]
      .map((time) => (time?.toFixed(1) ?? '').padStart(9))
      .join('');
    return `${question.padEnd(44)}${times}${hasGoal && p95Ms >= goal.cpuMs ? '  over' : ''}`;
  });
  return [
    `${counted(papers)} papers, ${counted(citations)} citations, ${title}`,
    `The engine alone: ready ${Math.round(start.wallMs)} ms after the start (${Math.round(start.cpuMs)} ms CPU; goal 1000).`,
    `Memory: ${memory.readyMb} MB when ready, ${memory.askedMb} MB after all questions (goal ${goal.memoryMb}), ${memory.changedMb} MB after two changes.`,
    `p95 under ${goal.cpuMs} ms CPU: all but ${over.length} of ${rows.filter(({ hasGoal }) => hasGoal).length} kinds of question.`,
    'Each question counts with its median of three rounds. "1st p95" is of the round before, in which V8 compiles the code.',
    'CPU is that of all threads. "clock" is the longest that a question took on the clock.',
    '',
    `${'CPU milliseconds'.padEnd(44)}   median      p95     most  1st p95    clock`,
    ...lines,
    ...(server === null ? [] : ['', serverLines(server)]),
  ].join('\n');
}

function serverLines({ readyMs, readyMb, questions, answered, meanCpuMs, medianMb, mostMb }: ServerReport): string {
  return `A whole server: ready ${readyMs.toFixed()} ms after the start of its process, with ${readyMb.toFixed()} MB.
Its first ${questions} questions in words, ${answered} answered: ${meanCpuMs.toFixed()} ms CPU on average; ${medianMb.toFixed()} MB in the median, ${mostMb.toFixed()} MB at most.`;
}
