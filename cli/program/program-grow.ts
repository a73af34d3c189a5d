/** The `expand`, `fetch-titles`, `update` and `demo` commands with their options. */
import { type Command, Option } from 'commander';
import { refreshOption, sourcesOption, storeOption } from './shared-help.ts';

const commands = () => import('../commands/grow.ts');
const jsonOption = ['--json', 'progress and result as JSON lines'] as const;

export function addGrowth(program: Command): void {
  program
    .command('expand')
    .argument('<papers...>', 'papers of the graph: short names, titles, ids, DOIs')
    .description('fetch more of the papers that cite a paper, and its references')
    .option('--citations <count>', 'add this many citing papers, the most cited first (at most 1000)', Number)
    .option('--references', 'fetch the papers that it cites')
    .addOption(
      new Option('--pdfs', 'instead, fetch and read its PDF: references, mentions, quotations').conflicts([
        'citations',
        'references',
      ]),
    )
    .option(...refreshOption)
    .option(...sourcesOption)
    .option(...jsonOption)
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nWithout options it fetches the references and 100 more citing papers.\n\nExamples:\n  stemma expand 10.1126/science.1225829\n  stemma expand Raft Paxos --citations 300\n',
    )
    .action(async (papers, options) => (await commands()).expandCommand(papers, options));
  program
    .command('fetch-titles')
    .description('fetch the records of works that are known only from references, the most cited first')
    .option('--limit <count>', 'look up this many by identifier, and search for a tenth as many (default: 500)', Number)
    .addOption(new Option('--ids <papers...>', 'these papers instead').conflicts(['limit', 'ask']))
    .addOption(new Option('--ask <question...>', 'the papers of this answer instead').conflicts('limit'))
    .option(...sourcesOption)
    .option(...jsonOption)
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma fetch-titles\n  stemma fetch-titles --ask "what should I read before Raft"\n',
    )
    .action(async (options) => (await commands()).fetchTitlesCommand(options));
  program
    .command('update')
    .description('fetch and show what has newly cited the papers of your lists')
    .option('--no-zotero', 'do not read what has changed in Zotero first')
    .option(...sourcesOption)
    .option(...jsonOption)
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma update\n')
    .action(async (options) => (await commands()).updateCommand(options));
}

export function addDemo(program: Command): void {
  const demo = program
    .command('demo')
    .description('add or remove the bundled field, distributed systems')
    .addHelpText('after', '\nExamples:\n  stemma demo remove\n  stemma demo add\n');
  const subcommand = (name: string, description: string) =>
    demo
      .command(name)
      .description(description)
      .option(...jsonOption)
      .option(...storeOption)
      .addHelpText('after', `\nExample:\n  stemma demo ${name}\n`);
  subcommand('add', 'add the bundled list and collection; needs no network').action(async (_, command: Command) =>
    (await commands()).addDemoCommand(command.optsWithGlobals()),
  );
  subcommand('remove', 'remove them; papers on your own lists stay with their references').action(
    async (_, command: Command) => (await commands()).removeDemoCommand(command.optsWithGlobals()),
  );
}
