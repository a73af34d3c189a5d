/** The option by which every command is told which graph is meant. */
export const storeOption = [
  '--store <store>',
  'a SQLite file, or the bolt:// or neo4j:// URL of a Neo4j server (default: STEMMA_STORE, or the file in STEMMA_HOME)',
] as const;
