/** The commands that keep library and graph safe and sound, with their options. */
import type { Command } from 'commander';
import { storeOption } from './shared-help.ts';

export function addUpkeep(program: Command): void {
  program
    .command('backup')
    .argument('<file>', 'a new file')
    .description('save lists, decisions, read marks and all that was found in one file; a server may go on running')
    .addHelpText('after', '\nExample:\n  stemma backup stemma-2026-01-31.db\n')
    .option(...storeOption)
    .action(async (file, options) => (await import('../commands/backup.ts')).backupCommand(file, options));
  program
    .command('restore')
    .argument('<file>', 'what stemma backup wrote')
    .description('replace lists, decisions, read marks and all that was found by a backup; a server may go on running')
    .addHelpText('after', '\nExample:\n  stemma restore stemma-2026-01-31.db\n')
    .option('--from <name>', 'restore this workspace of the backup, into the one that --workspace names')
    .option(...storeOption)
    .action(async (file, options) => (await import('../commands/backup.ts')).restoreCommand(file, options));
  program
    .command('copy')
    .argument('[store]', 'bolt:// or neo4j:// address')
    .description('fill a Neo4j graph from the library')
    .option('--replace', 'delete the graph that is there, even if the library cannot restore it')
    .option('--files <folder>', 'write files for neo4j-admin instead, which fills large graphs faster, and say how')
    .addHelpText(
      'after',
      '\nExamples:\n  stemma copy bolt://127.0.0.1:7687\n  stemma copy bolt://127.0.0.1:7687 --files import\n',
    )
    .action(async (store, options) => (await import('../commands/copy.ts')).copyCommand(store, options));
  program
    .command('doctor')
    .description('check file, graph, decisions and caches of every workspace, and say what to do about what is wrong')
    .option('--mend', 'mend what can be mended; what was changed by hand in a graph is written over by the library')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma doctor\n  stemma doctor --mend\n')
    .action(async (options) => (await import('../commands/doctor.ts')).doctorCommand(options));
}
