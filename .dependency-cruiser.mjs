/**
 * Who may import whom. Each rule says why; `npm run check` fails on a breach, and `test/unit/borders.test.ts` plants one.
 */

/** @returns a rule that forbids imports from `from` (but `fromExcept`) to anything in `to` (but `except`) */
function border(name, from, to, comment, except, fromExcept) {
  return {
    name,
    severity: 'error',
    comment,
    from: { path: from, ...(fromExcept === undefined ? {} : { pathNot: fromExcept }) },
    to: { path: to, ...(except === undefined ? {} : { pathNot: except }) },
  };
}

/** Where the product starts: the command, its worker process, the script that makes the bundled data, the page and its file for others. */
const programs =
  '^(app/index|cli/(main|stemma|prepare|cluster-worker)|ingest/pipeline/pdfs/pdf-worker|data/build/build|docs/site/build|web/main|web/share/file/main)\\.(ts|tsx|mjs)$';

const own = '^(graph|ingest|app|server|cli|web|data|docs|test)/';

export default {
  forbidden: [
    border(
      'model-imports-nothing',
      '^graph/model/',
      '.',
      'The model is what everything shares, the browser too.',
      '^graph/model/',
    ),
    border(
      'lineage-is-pure',
      '^graph/(lineage|layout)/',
      '.',
      'Algorithms run anywhere: no Node, no npm, no store.',
      '^graph/(lineage|layout|model)/',
    ),
    border(
      'answers-are-descriptions',
      '^graph/answers/',
      own,
      'What is asked and answered can be described without knowing how.',
      '^graph/(answers|model)/',
    ),
    border(
      'questions-are-pure',
      '^graph/questions/',
      '.',
      'The reader takes a text and a model; what names mean is asked of whoever knows the graph.',
      '^graph/(questions|answers|model)/',
    ),
    border(
      'store-knows-the-model-only',
      '^graph/store/',
      own,
      'Stores keep rows; what they mean is decided above.',
      '^graph/(store|sqlite|names|model)/',
    ),
    border(
      'sqlite-knows-the-model-only',
      '^graph/sqlite/',
      own,
      'Whoever opens a file brings its tables.',
      '^graph/(sqlite|model)/',
    ),
    border(
      'answers-know-the-model-only',
      '^graph/answers/',
      own,
      'What answers look like does not depend on how they are made.',
      '^graph/(answers|model)/',
    ),
    border(
      'engine-knows-the-graph-only',
      '^graph/engine/',
      own,
      'Answers do not depend on who asks or what was read.',
      '^graph/',
    ),
    border('graph-is-the-bottom', '^graph/', own, 'The graph knows nothing of those who use it.', '^graph/'),
    border(
      'read-knows-the-model-only',
      '^ingest/read/',
      own,
      'Text becomes entries without asking anybody. The mappings of sources are pure, and read their saved answers too.',
      '^ingest/(read/|sources/[\\w-]+/mapping\\.ts|titles\\.ts|title-decorations\\.ts)|^graph/(model|names)/',
    ),
    border(
      'works-know-the-evidence-only',
      '^ingest/works/',
      own,
      'What is one work follows from the evidence alone.',
      '^ingest/(works/|evidence\\.ts|titles\\.ts|title-decorations\\.ts)|^graph/(model|names)/',
    ),
    border(
      'sources-know-no-pipeline',
      '^ingest/sources/',
      '^ingest/(library|pipeline|index)',
      'A source answers questions; who asks, and why, is decided above.',
    ),
    border(
      'library-knows-no-pipeline',
      '^ingest/library/',
      '^ingest/(pipeline|index)',
      'The library keeps evidence; the steps that gather it stand above.',
    ),
    border('ingest-knows-the-graph-only', '^ingest/', own, 'Ingest runs without a server.', '^(ingest|graph)/'),
    border(
      'names-are-pure',
      '^graph/names/',
      own,
      'Both stores and the exports share one notion of a name.',
      '^graph/(names|model)/',
    ),
    border(
      'app-uses-entry-points',
      '^app/',
      '^(ingest|server|cli|web|data)/',
      'The server and the command line are built on the application, which assembles the rest.',
      '^(ingest/(index|sources/source-names|read/entry/encoding)|data/index)\\.ts$',
    ),
    border(
      'server-uses-ingest-by-its-door',
      '^server/',
      '^(ingest|cli|web|data|test)/',
      'One door, so that the pipeline can change. Names of sources are words alone: reading the environment loads no more.',
      '^ingest/(index|sources/source-names)\\.ts$',
    ),
    border(
      'cli-uses-ingest-by-its-door',
      '^cli/',
      '^(ingest|web|test)/',
      'One door, so that the pipeline can change.',
      '^ingest/index\\.ts$',
    ),
    border(
      'cli-uses-data-by-its-door',
      '^cli/',
      '^data/',
      'Where bundled files lie is known in one place.',
      '^data/index\\.ts$',
    ),
    border(
      'data-is-made-of-graph-words',
      '^data/',
      own,
      'Bundled data is facts; making it needs only the model.',
      '^(data|graph/model)/',
    ),
    border(
      'nothing-needs-documentation',
      '^(graph|ingest|app|server|cli|web|data)/',
      '^docs/',
      'The documentation describes the product; the product runs without it.',
    ),
    border(
      'nothing-needs-tests',
      '^(graph|ingest|app|server|cli|web|data|docs)/',
      '^test/',
      'Tests look at the product, not the other way round.',
    ),
    border(
      'neo4j-stays-in-its-store',
      own,
      '^node_modules/neo4j-driver',
      'Cypher has one home.',
      undefined,
      '^(graph/store/neo4j|test)/',
    ),
    border(
      'sqlite-stays-in-its-folder',
      own,
      '^node_modules/libsql',
      'Only one place opens SQLite files.',
      undefined,
      '^(graph/sqlite|test)/',
    ),
    border(
      'express-stays-in-server',
      '^(graph|ingest|app|cli|web|data)/',
      '^node_modules/(express|helmet)',
      'HTTP has one home.',
    ),
    border(
      'citation-js-stays-in-export',
      '^(app|server|cli|web|data)/|^graph/(?!export/)',
      '^node_modules/@citation-js/',
      'Reference formats have one home.',
    ),
    border(
      'cytoscape-stays-in-map',
      '^(graph|ingest|app|server|cli|data)/|^web/(?!map/)',
      '^node_modules/cytoscape',
      'What draws can be replaced without a word to the rest of the page.',
    ),
    border(
      'layouts-are-pure',
      '^web/layouts/',
      '.',
      'Positions in, positions out: no view, no state, no package.',
      '^web/layouts/|^graph/layout/|^graph/model/',
    ),
    border(
      'state-knows-no-view',
      '^web/(state|api|questions)/',
      '^web/(views|map|panels|layouts|theme|app|main)',
      'What is asked does not depend on how the answer is shown.',
    ),
    border(
      'panels-know-no-map',
      '^web/panels/',
      '^web/(views|map|app|main)',
      'Panels and map know each other through the explorer alone.',
    ),
    border(
      'map-knows-no-panels',
      '^web/map/',
      '^web/(views|panels|app|main)',
      'Panels and map know each other through the explorer alone.',
    ),
    border('theme-stands-alone', '^web/theme/', '^web/(?!theme/)', 'Colors are chosen before anything is shown.'),
    border(
      'page-is-apart',
      '^web/',
      '^(ingest|app|cli|data|test)/',
      'The page knows the answers, not how they came about.',
    ),
    {
      name: 'page-takes-types-only',
      severity: 'error',
      comment:
        'A browser gets no code of the server; of the graph, the pure model, the layouts of trees, and what fills a file for others.',
      from: { path: '^web/' },
      to: {
        path: '^(graph|server)/',
        pathNot: '^graph/layout/|^graph/model/|^graph/export/html-file\\.ts$',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'no-unreached',
      severity: 'error',
      comment: 'No program uses this file, at most a test: delete it.',
      from: { path: programs },
      to: { path: '^(graph|ingest|app|server|cli|data|docs|web)/', pathNot: programs, reachable: false },
    },
    {
      name: 'no-circular',
      severity: 'error',
      comment: 'Two modules that need each other are one, or need a third.',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-unresolvable',
      severity: 'error',
      comment:
        'An import that leads nowhere. The program of the install test is compiled against the installed package.',
      from: { pathNot: '^test/install/program\\.ts$' },
      to: { couldNotResolve: true },
    },
    {
      name: 'no-dev-dependencies-in-what-ships',
      severity: 'error',
      comment: 'What ships runs without the tools of development.',
      from: { path: '^(graph|ingest|app|server|cli|data)/' },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['npm', 'type-only'] },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist|\\.cache)/|^test/(fixtures|scratch)/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { conditionNames: ['import', 'node', 'default', 'types'], exportsFields: ['exports'] },
  },
};
