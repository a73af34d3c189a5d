/** The `why-merged` and `review` commands with their options. */
import type { Command } from 'commander';
import { storeOption } from './shared-help.ts';

export function addWhyMerged(program: Command): void {
  program
    .command('why-merged')
    .argument('<paper>', 'an id, a DOI, an arXiv id; a short name or title that means one paper')
    .description('explain why records, references and list lines were merged into one paper')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma why-merged 10.1145/279227.279229\n  stemma why-merged Raft --json\n')
    .action(async (paper, options) => (await import('../commands/why-merged.ts')).whyMergedCommand(paper, options));
}
export function addReview(program: Command): void {
  program
    .command('review')
    .argument(
      '[list]',
      'a reading list that was ingested: its file or its id; the only one with open entries unless named',
    )
    .description('decide entries that are ambiguous, unresolved or wrong')
    .option('--all', 'all entries that may be papers, also matched ones')
    .option('--entry <words>', 'only entries with these words, or on this line')
    .option('--apply', 'apply the decisions in the file without asking')
    .option('--bibliography <file...>', 'further JSON Lines of papers, as for stemma ingest')
    .option('--no-names', 'match by title only, as for stemma ingest')
    .option('--offline', 'use no network')
    .option('--json', 'progress and result as JSON lines')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma review README.md\n  stemma review distributed-systems --entry raft\n')
    .action(async (list, options) => (await import('../commands/review.ts')).reviewCommand(list, options));
}
