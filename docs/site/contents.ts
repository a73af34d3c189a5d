/** Which pages the documentation has, in the order in which they are listed beside every page. */
import { apiReference } from './api-reference.ts';
import { commandReference } from './command-reference.ts';
import { settingsReference } from './settings-reference.ts';

export interface Page {
  /** Of the Markdown file in `docs`, and of the page. */
  readonly name: string;
  /** As the list of pages shows it. */
  readonly label: string;
  /** The Markdown of a page that is made from the code; others lie in `docs`. */
  readonly generate?: () => string;
}

export interface Section {
  readonly title: string;
  readonly pages: readonly Page[];
}

export const contents: readonly Section[] = [
  { title: 'Start', pages: [{ name: 'index', label: 'First steps' }] },
  {
    title: 'Tutorials',
    pages: [
      { name: 'ask', label: 'Ask in your own words' },
      { name: 'learn-a-topic', label: 'Learn a topic' },
      { name: 'fetch-a-topic', label: 'Start from a topic' },
      { name: 'grow', label: 'Start from one paper' },
      { name: 'pdfs', label: 'Read your PDFs' },
      { name: 'explore-a-field', label: 'Explore a field' },
      { name: 'page', label: 'Use the page' },
      { name: 'keep', label: 'Keep papers and notes' },
      { name: 'cite-papers', label: 'Collect references' },
      { name: 'verify-a-bibliography', label: 'Verify a bibliography' },
      { name: 'maintain-a-list', label: 'Maintain a reading list' },
    ],
  },
  {
    title: 'How to',
    pages: [
      { name: 'check-in-ci', label: 'Check a list in CI' },
      { name: 'zotero-obsidian', label: 'Zotero, JabRef, Obsidian' },
      { name: 'workspaces', label: 'Keep fields apart' },
      { name: 'sources', label: 'The network, and keys' },
      { name: 'neo4j', label: 'Use Neo4j' },
      { name: 'assistant', label: 'Ask from an assistant' },
      { name: 'library', label: 'Use it from a program' },
      { name: 'large-graphs', label: 'Bring in a whole field' },
      { name: 'back-up', label: 'Back up and move' },
      { name: 'upgrading', label: 'Upgrade' },
      { name: 'operating', label: 'Run it for others' },
    ],
  },
  {
    title: 'Reference',
    pages: [
      { name: 'commands', label: 'Commands', generate: commandReference },
      { name: 'api', label: 'HTTP API', generate: apiReference },
      { name: 'settings', label: 'Settings', generate: settingsReference },
      { name: 'files', label: 'Files and formats' },
      { name: 'limits', label: 'Limits' },
    ],
  },
  {
    title: 'Explanation',
    pages: [
      { name: 'matching', label: 'How lines find their papers' },
      { name: 'benchmarks', label: 'Benchmarks' },
      { name: 'architecture', label: 'Architecture' },
    ],
  },
];

export const allPages: readonly Page[] = contents.flatMap(({ pages }) => pages);
