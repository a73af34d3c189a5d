/** Sorts the commands of `stemma --help` into groups, below the three jobs that most people come for. */
import type { Command } from 'commander';
import { questionNames } from '../../graph/catalog/questions.ts';

const firstQuestions: readonly string[] = ['tree', 'plan', 'prerequisites', 'most-cited'];

/** Any other command is listed under `rest`. */
const groups: Readonly<Record<string, readonly string[]>> = {
  'Start:': ['start', 'ingest', 'import', 'expand', 'fetch-titles', 'update', 'demo', 'serve', 'mcp'],
  'Ask:': ['ask', ...firstQuestions, ...questionNames.filter((name) => !firstQuestions.includes(name))],
  'Export:': ['export'],
  'Check a list:': ['lists', 'read', 'resolve', 'review', 'check', 'why-merged'],
};
const rest = 'Maintain:';

const jobs = `
Put in your field, or leave out the file to try the demo:
  stemma start my-reading-list.md

Then ask:
  stemma tree Paxos                            what a paper influenced
  stemma plan consensus --weeks 4              what to read first
  stemma export --ask "what builds on Paxos"   BibTeX for an answer`;

/** Call it when all commands are added. */
export function groupCommands(program: Command): void {
  const order = Object.values(groups).flat();
  const place = (command: Command): number => order.indexOf(command.name()) + 1 || order.length + 1;
  // Commander lists groups and commands in the order of this array.
  (program.commands as Command[]).sort((a, b) => place(a) - place(b));
  for (const command of program.commands) {
    command.helpGroup(Object.keys(groups).find((name) => groups[name]!.includes(command.name())) ?? rest);
  }
  program.description(`${program.description()}\n${jobs}`).commandsGroup(rest).helpCommand(true);
}
