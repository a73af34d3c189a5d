/** Describes every command with its arguments and options, as `stemma --help` knows them. */
import type { Command } from 'commander';
import { createProgram } from '../../cli/program/program.ts';

export function commandReference(): string {
  const commands = createProgram('').commands.filter((command) => command.name() !== 'help');
  return [
    '# Commands',
    'Results go to standard output, everything else to standard error. Exit codes: 0 done, 1 failed, 2 wrong use, 3 done with parts missing. `stemma COMMAND --help` shows the same as this page.',
    ...commands.flatMap(commandText),
  ].join('\n\n');
}

function commandText(command: Command): string[] {
  const help = command.createHelp();
  const rows = [
    ...help.visibleArguments(command).map((each) => [each.name(), each.description]),
    ...help
      .visibleOptions(command)
      .filter(({ long }) => long !== '--help')
      .map((option) => [option.flags, help.optionDescription(option)]),
  ].map(([name, text]) => `| \`${inCell(name!)}\` | ${inCell(text!)} |`);
  return [
    `## ${command.name()}`,
    sentence(command.description()),
    `\`\`\`\n${help.commandUsage(command)}\n\`\`\``,
    ...(rows.length === 0 ? [] : [['| option | meaning |', '| --- | --- |', ...rows].join('\n')]),
  ];
}

function inCell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('\n', ' ');
}

function sentence(text: string): string {
  return `${text[0]!.toUpperCase()}${text.slice(1)}.`;
}
