/** The `workspaces` command, and the option that names a workspace for any command. */
import type { Command } from 'commander';
import { nameWorkspaceInCommands } from '../../app/printable.ts';

const commands = () => import('../commands/workspaces.ts');

export function addWorkspaces(program: Command): void {
  program
    .option('--workspace <name>', 'the workspace to use (default: STEMMA_WORKSPACE, or as chosen by "workspaces use")')
    .on('option:workspace', (name: string) => {
      process.env.STEMMA_WORKSPACE = name;
    })
    .hook('preAction', () => {
      const names = program.commands.filter((command) => command !== workspaces).map((command) => command.name());
      nameWorkspaceInCommands(program.opts().workspace, names);
    });
  const workspaces = program
    .command('workspaces')
    .description('keep separate graphs for separate fields: list, create, use, rename or remove them')
    .option('--json', 'one JSON object for each workspace')
    .addHelpText(
      'after',
      '\nExample:\n  stemma workspaces create crispr\n  stemma ingest crispr.md --workspace crispr\n',
    )
    .action(async (options) => (await commands()).listCommand(options));
  workspaces
    .command('create <name>')
    .description('create an empty workspace')
    .option('--store <url>', 'keep its graph in Neo4j (default: embedded)')
    .option('--database <name>', 'the database on that server')
    .action(async (name, options) => (await commands()).createCommand(name, options));
  workspaces
    .command('use <name>')
    .description('choose the workspace that commands use when none is named')
    .action(async (name) => (await commands()).useCommand(name));
  workspaces
    .command('rename <name> <new-name>')
    .description('give a workspace another name')
    .action(async (name, to) => (await commands()).renameCommand(name, to));
  workspaces
    .command('remove <name>')
    .description('delete a workspace with its lists, decisions and read marks')
    .option('--yes', 'remove it without asking')
    .action(async (name, options) => (await commands()).removeCommand(name, options));
}
