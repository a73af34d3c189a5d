/** The option by which every command is told which graph is meant. */
export const storeOption = [
  '--store <address>',
  'a graph in Neo4j, as bolt:// or neo4j:// address (default: STEMMA_STORE, or the file in STEMMA_HOME)',
] as const;
