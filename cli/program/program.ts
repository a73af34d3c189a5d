/** The `stemma` command with its subcommands and options. The code of each is loaded when it runs. */
import { Command, Option } from 'commander';
import { groupCommands } from './help-groups.ts';
import { addDemo, addGrowth } from './program-grow.ts';
import { addCheck, addLists, addPrune, addRead } from './program-lists.ts';
import { addQuestions } from './program-questions.ts';
import { addReview, addWhyMerged } from './program-review.ts';
import { addUpkeep } from './program-upkeep.ts';
import { addWorkspaces } from './program-workspaces.ts';
import { refreshOption, sourcesOption, storeOption } from './shared-help.ts';

export function createProgram(version: string): Command {
  const program = new Command('stemma')
    .description('Turns a reading list into a citation graph that answers questions of lineage.')
    .version(version)
    .showHelpAfterError('(stemma --help lists all commands)')
    .configureHelp({ showGlobalOptions: true })
    .hook('preAction', async (_, command) => {
      const { store, host, port, ...options } = command.optsWithGlobals();
      const named = [...command.args, ...Object.values(options).flat()].filter((value) => typeof value === 'string');
      if (named.length > 0) (await import('../../app/session.ts')).refuseStore(named, { store, host, port });
    });
  addStart(program);
  addIngest(program);
  addGrowth(program);
  addDemo(program);
  addImport(program);
  addRead(program);
  addResolve(program);
  addLists(program);
  addWorkspaces(program);
  addCheck(program);
  addPrune(program);
  addUpkeep(program);
  addServe(program);
  addQuestions(program);
  addReview(program);
  addWhyMerged(program);
  addStats(program);
  addExport(program);
  addMcp(program);
  groupCommands(program);
  return program;
}

const lookupOption = ['--no-bundled-lookup', 'do not look papers up in the bundled bibliographies'] as const;

function addStart(program: Command): void {
  program
    .command('start')
    .argument(
      '[list]',
      'a reading list, a folder of PDFs, one paper or "topic: WORDS" to ingest; without one, an empty home gets the demo',
    )
    .description('ingest what is missing, then serve')
    .option(...lookupOption)
    .option('--port <port>', 'port to listen on (default: 4747 or the next that is free)')
    .option('--host <host>', 'address to listen on (default: 127.0.0.1)')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma start\n  stemma start ~/papers\n  stemma start my-reading-list.md --port 8080\n',
    )
    .action(async (list, options) => (await import('../commands/start.ts')).startCommand(list, options));
}

function addIngest(program: Command): void {
  program
    .command('ingest')
    .argument(
      '[lists...]',
      'reading lists in Markdown, BibTeX, RIS, CSL-JSON, Zotero RDF, HTML, Word, Org, .bbl or plain text, tables (CSV, TSV, xlsx), exports of Web of Science, Scopus, PubMed, EndNote, Ovid, Cochrane, RefWorks and NoteExpress, MODS: files, addresses, - for standard input; PDFs and folders of them; or single papers: DOI, URL, PMID, arXiv id, title; or "topic: WORDS"; or zotero:, zotero:COLLECTION, zotero:group/NAME',
    )
    .description('read lists, find their papers, fetch their references and citing works')
    .option('--format <format>', 'a format or its file ending, such as markdown, bibtex or text; detected unless given')
    .option('--allow-private', 'also fetch lists and PDFs from private addresses and over plain http')
    .option('--bundled', 'the bundled list, and the bundled collection whole')
    .option('--bibliography <file...>', 'further JSON Lines of papers with references to look things up in')
    .option(...lookupOption)
    .option('--pdfs', 'also fetch and read the PDFs that the lists link or that are open access')
    .option('--no-names', 'match by title only: ignore short names and known links')
    .option('--offline', 'use no network: only files and cached answers')
    .option(...refreshOption)
    .option('--depth <steps>', 'how far references are followed, 0 to 3 (default: 1)')
    .option(
      '--citations <count>',
      'citing works to add for each paper; 0 for none (default: 200 for one paper, 24 each for a list, and recent ones)',
    )
    .option('--limit <works>', 'most works to look up in all, those most cited by the lists first (default: 20000)')
    .option('--limit-per-paper <works>', 'most works to look up among those that one paper cites (default: all)')
    .option(...sourcesOption)
    .option('--plan', 'only show the requests it would make, their cost and duration')
    .option('--json', 'progress and result as JSON lines')
    .addOption(new Option('--posted <file>', 'a list that was sent to the server').hideHelp())
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma ingest README.md library.bib\n  stemma ingest https://github.com/theanalyst/awesome-distributed-systems\n  stemma ingest 10.1145/279227.279229 arXiv:1706.03762\n  stemma ingest "topic: optimal transport"\n  cat list.md | stemma ingest - --json\n',
    )
    .action(async (lists, options) => (await import('../commands/ingest.ts')).ingestCommand(lists, options));
}

function addImport(program: Command): void {
  program
    .command('import')
    .argument(
      '<files...>',
      'papers.csv and citations.csv (or .tsv, .xlsx), Pajek .net, .graphml, or JSON Lines of papers with references',
    )
    .description('import an existing citation graph')
    .option('--name <name>', "the source's name with every citation (default: the first file's)")
    .option('--reversed', 'arcs run from the cited to the citing paper')
    .option('--openalex', 'the files or folders hold works of the OpenAlex snapshot, packed or not')
    .option('--topic <names...>', 'only works with such a topic or keyword')
    .option('--venue <names...>', 'only works of such a journal or conference')
    .option('--from <year>', 'only works of that year or later')
    .option('--to <year>', 'only works of that year or earlier')
    .option('--like <list>', 'only works near the papers of a reading list that was ingested')
    .option('--steps <count>', 'how many citations away from them (default: 1)')
    .option('--json', 'the report as JSON')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma import papers.csv citations.csv\n  stemma import network.graphml --reversed\n  stemma import works/ --openalex --topic "distributed systems" --from 1970\n  stemma import works/ --openalex --like distributed-systems --steps 2\n',
    )
    .action(async (files, options) => (await import('../commands/import.ts')).importCommand(files, options));
}

function addResolve(program: Command): void {
  program
    .command('resolve')
    .argument('<file>', 'a list in any format, or one title, reference or identifier a line; - reads standard input')
    .description('show which paper each line means, and why; stores nothing')
    .option('--bibliography <file...>', 'further JSON Lines of papers to look things up in')
    .option('--offline', 'use no network: only the graph, the bundled collection and cached answers')
    .option(...refreshOption)
    .option(...sourcesOption)
    .option('--json', 'one JSON object for each line')
    .option(...storeOption)
    .addHelpText('after', '\nExamples:\n  stemma resolve references.txt\n  pbpaste | stemma resolve - --json\n')
    .action(async (file, options) => (await import('../commands/resolve.ts')).resolveCommand(file, options));
}

function addServe(program: Command): void {
  program
    .command('serve')
    .description('serve the graph')
    .option('--port <port>', 'port to listen on (default: 4747 or the next that is free)')
    .option('--host <host>', 'address to listen on (default: 127.0.0.1)')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma serve --port 8080\n')
    .action(async (options) => (await import('../commands/serve.ts')).serveCommand(options));
}

function addStats(program: Command): void {
  program
    .command('stats')
    .description('show the size of the graph')
    .option('--json', 'as JSON')
    .option(...storeOption)
    .addHelpText('after', '\nExample:\n  stemma stats --json\n')
    .action(async (options) => (await import('../commands/stats.ts')).statsCommand(options));
}

function addExport(program: Command): void {
  program
    .command('export')
    .description('write papers for reference managers, spreadsheets and graph tools')
    .option('--ids <papers...>', 'papers: short names, titles, ids, DOIs, present or former citation keys')
    .option('--ask <question...>', 'the papers of an answer; a graph also has those asked about')
    .option('--list <list>', 'all papers of a reading list, by its id')
    .option('--all', 'every paper of the graph')
    .option('--not-in <list>', 'leave out the papers of this list or collection')
    .option('--send <program>', 'zotero: add the papers that it lacks to the collection selected there')
    .option(
      '--format <format>',
      'bibtex, biblatex, ris, csl-json, csv, md; with citations: citations-csv, graphml, gexf, dot, html (one page that works without Stemma)',
      'bibtex',
    )
    .option('--output <file>', 'write into a file instead of standard output')
    .option('--append <file>', 'add to a BibTeX file the papers that it lacks')
    .option('--transliterate', 'in BibTeX, write in Latin letters what pdflatex cannot print')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExamples:\n  stemma export --ids Raft Paxos --output papers.bib\n  stemma export --ask "what builds on Paxos" --format gexf --output paxos.gexf\n',
    )
    .action(async (options) => (await import('../commands/export.ts')).exportCommand(options));
}

function addMcp(program: Command): void {
  program
    .command('mcp')
    .description('serve the graph to an assistant, by the Model Context Protocol on standard input and output')
    .option(...storeOption)
    .addHelpText(
      'after',
      '\nExample, in the settings of an assistant:\n  "stemma": { "command": "stemma", "args": ["mcp"] }\n',
    )
    .action(async (options) => (await import('../commands/mcp.ts')).mcpCommand(options));
}
