/** The `read`, `lists`, `check` and `prune` commands with their options. */
import type { Command } from 'commander';
import { refreshOption, sourcesOption, storeOption } from './shared-help.ts';

export function addRead(program: Command): void {
  program
    .command('read')
    .argument('<files...>', 'files in any format that `ingest` takes; - reads standard input')
    .description('show what the reader sees in files; uses neither the store nor the network')
    .option('--format <format>', 'a format or its file ending; detected unless given')
    .option('--json', 'one JSON object for each paper or other entry, with its references')
    .addHelpText('after', '\nExamples:\n  stemma read README.md\n  stemma read library.bib --json\n')
    .action(async (files, options) => (await import('../commands/read.ts')).readCommand(files, options));
}

export function addLists(program: Command): void {
  const lists = program
    .command('lists')
    .description('show the reading lists of the graph; compare, rename or remove them')
    .option('--json', 'one JSON object for each list')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma lists\n  stemma lists rename papers "What to read first"\n  stemma lists remove papers\n',
    )
    .action(async (options) => (await import('../commands/lists.ts')).listsCommand(options));
  lists
    .command('rename')
    .argument('<list>', 'its id')
    .argument('<title>', 'the new title; it outlasts the one in the file')
    .description('give a list another title')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma lists rename papers "What to read first"\n')
    .action(async (id, title, _options, command: Command) =>
      (await import('../commands/lists.ts')).renameListCommand(id, title, command.optsWithGlobals()),
    );
  lists
    .command('compare')
    .argument('<first>', 'its id or title, or a file that need not be in the library')
    .argument('<second>', 'another one')
    .description('what two lists share, what only one names, what both rest on and neither names')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma lists compare distributed-systems my-course.md\n')
    .action(async (first, second, _options, command: Command) =>
      (await import('../commands/compare-lists.ts')).compareListsCommand([first, second], command.optsWithGlobals()),
    );
  lists
    .command('remove')
    .argument('<lists...>', 'their ids')
    .description('remove lists from the graph, with their entries and decisions')
    .option('--prune', 'also remove the papers that no other list leads to')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma lists remove papers && stemma prune\n')
    .action(async (ids, _options, command: Command) =>
      (await import('../commands/lists.ts')).removeListCommand(ids, command.optsWithGlobals()),
    );
}

export function addCheck(program: Command): void {
  program
    .command('check')
    .argument('<list>', 'a bibliography, a reading list or a manuscript as PDF: its file or URL')
    .description('verify a bibliography or reading list: wrong entries, retracted papers, dead links, gaps')
    .option(
      '--only <kinds...>',
      'only these: retracted, published, dead-link, moved-link, repeated, other-paper, wrong-year, misspelt-title, wrong-authors, wrong-venue, wrong-identifier, unresolved, missing',
    )
    .option('--no-links', 'do not ask whether links are dead')
    .option('--patch', 'write the changes as a patch for `git apply`')
    .option('--accept', 'do not report again what is found now')
    .option('--keep', 'also add the list to the graph, as ingest does')
    .option('--since <list>', 'only what an earlier version of the list did not have')
    .option('--format <format>', 'text, json, sarif or md', 'text')
    .option('--output <file>', 'write into a file instead of standard output')
    .option('--offline', 'use no network: only what is known and cached answers')
    .option(...refreshOption)
    .option(...sourcesOption)
    .option('--allow-private', 'also ask private addresses')
    .option(...storeOption)
    .addHelpText(
      'after',
      `
Exit codes: 0 no findings, 1 findings, 3 no findings, but some sources or hosts did not answer.

Examples:
  stemma check thesis.bib
  stemma check README.md --patch | git apply
  stemma check README.md --only retracted dead-link --format sarif --output list.sarif\n`,
    )
    .action(async (list, options) => (await import('../commands/check.ts')).checkCommand(list, options));
}

export function addPrune(program: Command): void {
  program
    .command('prune')
    .description('remove the papers that no list or collection leads to')
    .option('--yes', 'remove them without asking')
    .option('--dry-run', 'only show what would be removed')
    .option('--json', 'as JSON; removes nothing without --yes')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma prune\n  stemma prune --yes\n')
    .action(async (options) => (await import('../commands/prune.ts')).pruneCommand(options));
}
