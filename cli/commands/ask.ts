/** `stemma ask`: answers a question in words, and says how it was understood. */

import { type Asked, answerOf, ask, listed } from '../../graph/index.ts';
import { type AskingOptions, withEngine } from '../run/asking.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { print, printJson, tell } from '../run/output.ts';
import { answerInWords, answerNotes } from '../text/answer-text.ts';
import { shellWord } from '../text/completeness-note.ts';

export async function askCommand(words: readonly string[], options: AskingOptions): Promise<void> {
  const asked = await withEngine(options, (engine) =>
    ask(engine, words.join(' '), { thisYear: new Date().getFullYear() }),
  );
  if (options.json !== true) return printInWords(asked, words.join(' '));
  printJson(asked);
  if (!('answer' in asked)) process.exitCode = exitCodes.failed;
}

function printInWords(asked: Asked, typed: string): void {
  const answered = answerOf(asked);
  const text = answerInWords(answered);
  print(`${answered.said}\n\n${text === '' ? 'Nothing in this graph.' : text}`);
  const also = answered.also === undefined ? [] : [`It may also mean:${listed(answered.also)}`];
  const next = answered.next === undefined ? [] : [`You also asked:${listed(answered.next)}`];
  const command =
    answered.export === undefined ? null : `To export these papers: stemma export --ask ${shellWord(typed)}`;
  const notes = [answerNotes(answered.answer, answered.question), ...also, ...next, command].filter(
    (note) => note !== null,
  );
  if (notes.length > 0) tell('', ...notes);
}
