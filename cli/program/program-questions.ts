/** The commands that ask the graph a question. */
import type { Command } from 'commander';
import { storeOption } from './store-option.ts';

export function addQuestions(program: Command): void {
  addAsk(program);
  addTree(program);
  addPrerequisites(program);
  addPlan(program);
  addPath(program);
  addCompare(program);
  addSystems(program);
  addTopics(program);
  addSimilar(program);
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

function addTree(program: Command): void {
  program
    .command('tree')
    .argument('<paper>', 'a short name, a title, an id, a DOI')
    .description('what builds on a paper, or what it builds on, as a family tree')
    .option('--down', 'what builds on it (the default)')
    .option('--up', 'what it builds on')
    .option('--depth <steps>', 'how many steps to follow')
    .option('--from <year>', 'show papers from this year on')
    .option('--to <year>', 'show papers up to this year')
    .option('--limit <papers>', 'show at most so many')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma tree Paxos --depth 1\n  stemma tree Raft --up\n')
    .action(async (paper, options) => (await import('../commands/tree.ts')).treeCommand(paper, options));
}

function addPrerequisites(program: Command): void {
  program
    .command('prerequisites')
    .argument('<subject>', 'a paper, topic, system, section of a list or author')
    .description('what to read before it, and why')
    .option('--limit <papers>', 'show at most so many', '12')
    .option('--evidence', 'the counts behind each reason too')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma prerequisites Raft\n  stemma prerequisites consensus\n')
    .action(async (subject, options) =>
      (await import('../commands/prerequisites.ts')).prerequisitesCommand(subject, options),
    );
}

function addPlan(program: Command): void {
  program
    .command('plan')
    .argument('<subject>', 'a paper, topic, system, section of a list or author')
    .description('what to read to understand it, in which order, and why')
    .option('--weeks <weeks>', 'how many weeks there are')
    .option('--hours <hours>', 'hours a week')
    .option('--known <file>', 'papers that you know already: one a line, or the read.json that the page keeps')
    .option('--more <papers>', 'so many papers beyond the few that a teacher would name')
    .option(
      '--format <format>',
      'md (check boxes), ics (a calendar), bibtex, json, or obsidian (a folder of linked notes)',
    )
    .option('--output <path>', 'write into a file, or notes into a folder; notes that you changed are left alone')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma plan Raft --weeks 4 --hours 5\n  stemma plan consensus --known read.txt\n  stemma plan Raft --weeks 4 --format ics > raft.ics\n  stemma plan Raft --format obsidian --output ~/vault/Raft\n',
    )
    .action(async (subject, options) => (await import('../commands/plan.ts')).planCommand(subject, options));
}

function addPath(program: Command): void {
  program
    .command('path')
    .argument('<older>', 'a paper, topic or system')
    .argument('<newer>', 'what it led to')
    .description('how one led to the other, and what each step took from the one before')
    .option('--limit <chains>', 'show at most so many', '3')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma path "Lamport clocks" Spanner\n')
    .action(async (older, newer, options) =>
      (await import('../commands/path.ts')).pathCommand([older, newer], options),
    );
}

function addCompare(program: Command): void {
  program
    .command('compare')
    .argument('<first>', 'a paper, topic or system')
    .argument('<second>', 'another one')
    .description('what both rest on, where they part, what builds on them')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma compare Paxos Raft\n')
    .action(async (first, second, options) =>
      (await import('../commands/compare.ts')).compareCommand([first, second], options),
    );
}

function addSystems(program: Command): void {
  program
    .command('systems')
    .argument('<subject>', 'a paper, topic or system')
    .description('what people run that was built on it')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma systems Dynamo\n  stemma systems CAP\n')
    .action(async (subject, options) => (await import('../commands/systems.ts')).systemsCommand(subject, options));
}

function addTopics(program: Command): void {
  program
    .command('topics')
    .argument('[subject]', 'a topic, section of a list, author or paper; without it the whole graph')
    .description('which subjects it falls into, with their key papers')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma topics\n  stemma topics consensus\n')
    .action(async (subject, options) => (await import('../commands/topics.ts')).topicsCommand(subject, options));
}

function addSimilar(program: Command): void {
  program
    .command('similar')
    .argument('<subject>', 'a paper, topic, section of a list or author')
    .description('papers that are cited with it and cite the same')
    .option('--limit <papers>', 'show at most so many', '15')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma similar Dynamo\n  stemma similar "stream processing"\n')
    .action(async (subject, options) => (await import('../commands/similar.ts')).similarCommand(subject, options));
}
