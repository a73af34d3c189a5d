/** Options and help texts that several commands share. */

export const storeOption = [
  '--store <store>',
  'a SQLite file, or the bolt:// or neo4j:// URL of a Neo4j server (default: STEMMA_STORE, or the file in STEMMA_HOME)',
] as const;

export const sourcesOption = [
  '--sources <names...>',
  'which sources to ask (default: openalex crossref datacite s2 arxiv; only when named: dblp opencitations unpaywall)',
] as const;

export const refreshOption = ['--refresh', 'ignore cached answers'] as const;
