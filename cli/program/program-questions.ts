/** `ask`, and a command for each question of the catalog. */
import { Argument, type Command, Option } from 'commander';
import type { z } from 'zod';
import { typesOf, whenAbsent } from '../../graph/catalog/from-text.ts';
import { type QuestionName, questionNames, questions } from '../../graph/catalog/questions.ts';
import { storeOption } from './shared-help.ts';

const directions = () => [
  new Option('--down', 'what builds on it (the default)').conflicts('up'),
  new Option('--up', 'what it builds on').implies({ direction: 'ancestors' }),
];

/** Options that only a terminal has. One with the name of a parameter replaces that parameter's option. */
const terminalOptions: Partial<Record<QuestionName, () => Option[]>> = {
  lineage: directions,
  tree: () => [
    ...directions(),
    new Option('--themes', 'by lines of work (the default, unless most papers have short names)').conflicts('dense'),
    new Option('--dense', 'as one tree'),
    new Option('--all', 'every paper of each theme, not only its best').implies({ themes: true }).conflicts('dense'),
  ],
  prerequisites: () => [new Option('--evidence', 'the counts behind each reason too')],
  story: () => [new Option('--evidence', 'the counts behind each step too')],
  plan: () => [
    new Option('--known <file>', 'papers that you know already: one a line, or the read.json that the page keeps'),
    new Option(
      '--format <format>',
      'md (check boxes), ics (a calendar), bibtex, json, or obsidian (a folder of linked notes)',
    ),
    new Option('--output <path>', 'write into a file, or notes into a folder; notes that you changed are left alone'),
  ],
};

export function addQuestions(program: Command): void {
  addAsk(program);
  for (const name of questionNames) addQuestion(program, name);
}

function addQuestion(program: Command, name: QuestionName): void {
  const { summary, parameters, command: usage } = questions[name];
  const command = program.command(name).description(inLowerCase(summary));
  const own = terminalOptions[name]?.() ?? [];
  for (const [key, field] of Object.entries(parameters)) {
    if (usage.arguments.includes(key)) command.addArgument(argumentFor(key, field));
    else if (!own.some((option) => option.name() === key))
      command.addOption(optionFor(key, field, usage.defaults?.[key]));
  }
  for (const option of own) command.addOption(option);
  command
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', `\nExamples:\n${usage.examples.map((each) => `  stemma ${name} ${each}\n`).join('')}`)
    .action(async () => {
      const given = {
        ...command.opts(),
        ...Object.fromEntries(usage.arguments.map((key, at) => [key, command.args[at]])),
      };
      if (name === 'plan') await (await import('../commands/plan.ts')).planCommand(given);
      else await (await import('../commands/question.ts')).questionCommand(name, given);
    });
}

function argumentFor(key: string, field: z.ZodType): Argument {
  const name = { of: 'subject', and: 'other' }[key] ?? key;
  return new Argument(whenAbsent(field) === null ? `<${name}>` : `[${name}]`, inLowerCase(field.description));
}

function optionFor(key: string, field: z.ZodType, usual = field.safeParse(undefined).data): Option {
  const flag = `--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  const [types, description] = [typesOf(field), inLowerCase(field.description)];
  if (types.includes('boolean')) return new Option(flag, description);
  if (types.includes('array')) return new Option(`${flag} <ids...>`, description);
  return new Option(`${flag} <${types.includes('number') ? 'number' : 'name'}>`, description).default(usual);
}

function inLowerCase(text = ''): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

function addAsk(program: Command): void {
  program
    .command('ask')
    .argument('<question...>', 'in plain English; quotes around it are not needed')
    .description('answer a question in words')
    .option('--json', 'as JSON, with the typed question')
    .option(...storeOption)
    .addHelpText(
      'after',
      `\nExamples:
  stemma ask what builds on Paxos since 2010
  stemma ask "what should I read before Raft?"
  stemma ask how did Lamport clocks lead to Spanner\n`,
    )
    .action(async (question, options) => (await import('../commands/ask.ts')).askCommand(question, options));
}
