/** What each environment variable `STEMMA_…` means. `config.ts` reads no other, and the documentation lists them all. */
import type { SourceName } from '../ingest/sources/source-names.ts';

const described = {
  HOME: 'The data folder, with everything in its file `stemma.db`; default that of the platform',
  WORKSPACE: 'The workspace to use; default as chosen by `stemma workspaces use`',
  STORE:
    'A Neo4j server for the graph, as `bolt://` or `neo4j://`, or a SQLite file for library and graph; default `stemma.db` in `STEMMA_HOME`',
  NEO4J_USER: 'Who logs in there; default `neo4j`',
  NEO4J_PASSWORD: 'The password',
  NEO4J_DATABASE: "The database; default the user's own",
  HOST: 'The address to listen on; default 127.0.0.1',
  PORT: 'The port to listen on; default 4747 or the next free one',
  TOKEN: 'What requests must carry; needed to listen beyond this machine; at least 16 characters',
  OPEN_READING: '1 to let everybody read without the token; changes still need it',
  BASE_PATH: 'The path under which a proxy serves Stemma, such as `/stemma`',
  TRUSTED_PROXIES: 'Addresses or networks of proxies whose word is taken for who asks',
  BEHIND_LOOPBACK: '1 where only the loopback of the host reaches the port, as in a container',
  HOSTNAMES: 'Names under which the server may be addressed, besides localhost and IP addresses',
  RATE_LIMIT: 'How many requests a minute one client may make; default 6,000 on loopback, else 600',
  MAX_CITATIONS: 'A graph with more citations is not held in memory; default 50 million',
  CITATIONS: 'The default of `--citations`, also for `start` and the page; 0 fetches no citing papers',
  SOURCES: 'The default of `--sources`, also for `start` and the page',
  ZOTERO_URL: 'Where your Zotero listens; default `http://127.0.0.1:23119`',
  SERVE_ZOTERO: '1 to let a server that other machines can reach read and add to the Zotero on its machine',
  OFFLINE: '1 to use no network',
  MAILTO: 'Your mail address: Crossref answers faster to those who say who they are',
} as const;

const ofSources = {
  URL: 'The address of a mirror',
  KEY: 'Your key, sent to this host only',
} as const;

export type SettingName = keyof typeof described | `${Uppercase<SourceName>}_${keyof typeof ofSources}`;

/** By the name of the variable, with SOURCE for the name of each source. */
export const settings: ReadonlyMap<string, string> = new Map([
  ...Object.entries(described).map(([name, meaning]) => [`STEMMA_${name}`, meaning] as const),
  ...Object.entries(ofSources).map(([name, meaning]) => [`STEMMA_SOURCE_${name}`, meaning] as const),
]);
