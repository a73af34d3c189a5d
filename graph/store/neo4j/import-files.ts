/**
 * A whole graph as CSV files for `neo4j-admin database import`, which fills an empty database many times faster than a running
 * server takes it. The graph that comes of them is the one that the store writes itself.
 */
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type Authorship, authorshipsOf, authorsOf } from '../../names/authors.ts';
import { venueName } from '../../names/venue-names.ts';
import type { GraphStore, ListContents } from '../graph-store.ts';
import { CsvTable, csvOptions } from './csv-table.ts';
import { paperColumns, paperProperties } from './paper-properties.ts';
import { citationProperties, type Properties } from './properties.ts';
import { importedState } from './schema.ts';
import { authorProperties } from './write-authors.ts';
import { parentOf, sectionsOf } from './write-lists.ts';
import { systemProperties } from './write-systems.ts';

const text = (...names: string[]) => names;
const whole = (...names: string[]) => names.map((name) => `${name}:long`);
const lists = (...names: string[]) => names.map((name) => `${name}:string[]`);

const nodes = {
  Paper: ['id:ID(Paper)', ...paperColumns],
  Author: [':ID(Author)', ...text('name', 'key'), ...lists('names')],
  Venue: ['name:ID(Venue)'],
  Identifier: ['id:ID(Identifier)'],
  ReadingList: ['id:ID(ReadingList)', ...text('title', 'url')],
  Section: [':ID(Section)', ...text('title'), ...lists('path')],
  Line: [
    ':ID(Line)',
    ...text('key', 'name', 'parent', 'text', 'note', 'kind', 'kindReason', 'status', 'decidedBy'),
    ...whole('line', 'order'),
    ...lists('papers'),
    'confidence:double',
  ],
  Link: ['url:ID(Link)'],
  System: [
    'id:ID(System)',
    ...text('name', 'kind', 'what', 'url', 'paper', 'partitionSide', 'partitionOf', 'partitionWhy', 'partitionSource'),
    ...whole('year'),
    ...lists('aliases', 'from', 'how', 'takes', 'sources'),
  ],
  Stemma: [':ID(Stemma)', ...text('name', 'library'), ...whole('schema', 'version', 'change'), 'imported:boolean'],
} as const satisfies Record<string, readonly string[]>;

/** By type, with the labels of both ends. A type with several ends has a file for each. */
const relationships = {
  CITES: [
    [
      'Paper',
      'Paper',
      ...lists('sources', 'where', 'intents'),
      ...whole('mentions', 'quotePage'),
      'influential:boolean',
      'how',
      'takes',
      'quote',
      'quoteSource',
    ],
  ],
  AUTHORED: [['Author', 'Paper', ...whole('position')]],
  PUBLISHED_IN: [['Paper', 'Venue']],
  IDENTIFIES: [['Identifier', 'Paper']],
  HAS_SECTION: [['ReadingList', 'Section', ...whole('order')]],
  HAS_LINE: [['Section', 'Line', ...whole('order')]],
  NAMES: [['Line', 'Paper']],
  UNDER: [['Line', 'Line']],
  LINKS_TO: [['Line', 'Link', ...whole('order'), 'role', 'text']],
  DESCRIBED_IN: [['System', 'Paper']],
  BUILT_ON: [
    ['System', 'Paper', 'how', 'takes', 'source'],
    ['System', 'System', 'how', 'takes', 'source'],
  ],
} as const satisfies Record<string, readonly (readonly [string, string, ...string[]])[]>;

export interface ImportFiles {
  /** What `neo4j-admin database import full DATABASE` has to be given. */
  readonly options: readonly string[];
  readonly papers: number;
  readonly citations: number;
}

/** Replaces files of the same names in the folder, which is made when it is missing. */
export async function writeImportFiles(graph: GraphStore, folder: string): Promise<ImportFiles> {
  await mkdir(folder, { recursive: true });
  const files = new Files(resolve(folder));
  const written = await new GraphWriter(graph, files).write();
  return { ...written, options: [...csvOptions, ...(await files.close())] };
}

class Files {
  readonly #folder: string;
  readonly #tables = new Map<string, { readonly table: CsvTable; readonly option: string }>();

  constructor(folder: string) {
    this.#folder = folder;
    for (const [label, header] of Object.entries(nodes)) this.#add(label, `--nodes=${label}`, header);
    for (const [type, kinds] of Object.entries(relationships)) {
      for (const [from, to, ...rest] of kinds) {
        const header = [`:START_ID(${from})`, `:END_ID(${to})`, ...rest];
        this.#add(`${from}-${type}-${to}`, `--relationships=${type}`, header);
      }
    }
  }

  /** @param id for a node that is known by no property of its own */
  node(label: keyof typeof nodes, properties: Properties, id?: string | number): Promise<void> {
    const own = id === undefined ? {} : { [`:ID(${label})`]: id };
    return this.#tables.get(label)!.table.write({ ...properties, ...own });
  }

  relationship(
    type: keyof typeof relationships,
    [from, start]: readonly [keyof typeof nodes, string | number],
    [to, end]: readonly [keyof typeof nodes, string | number],
    properties: Properties = {},
  ): Promise<void> {
    const ends = { [`:START_ID(${from})`]: start, [`:END_ID(${to})`]: end };
    return this.#tables.get(`${from}-${type}-${to}`)!.table.write({ ...properties, ...ends });
  }

  /** @returns the importer's options for these files */
  async close(): Promise<string[]> {
    for (const { table } of this.#tables.values()) await table.close();
    return [...this.#tables.values()].map(({ option }) => option);
  }

  #add(name: string, option: string, header: readonly string[]): void {
    const path = join(this.#folder, `${name}.csv`);
    this.#tables.set(name, { table: new CsvTable(path, header), option: `${option}=${path}` });
  }
}

class GraphWriter {
  readonly #graph: GraphStore;
  readonly #files: Files;
  readonly #papers = new Set<string>();
  readonly #links = new Set<string>();
  #lines = 0;
  #sections = 0;

  constructor(graph: GraphStore, files: Files) {
    this.#graph = graph;
    this.#files = files;
  }

  async write(): Promise<Pick<ImportFiles, 'papers' | 'citations'>> {
    await this.#files.node('Stemma', importedState(await this.#graph.origin()), 0);
    await this.#writePapers();
    let citations = 0;
    for await (const part of this.#graph.allCitations()) {
      citations += part.length;
      for (const citation of part) {
        const ends = [
          ['Paper', citation.citing],
          ['Paper', citation.cited],
        ] as const;
        await this.#files.relationship('CITES', ...ends, citationProperties(citation));
      }
    }
    for (const { id } of await this.#graph.lists()) await this.#writeList((await this.#graph.list(id))!);
    await this.#writeSystems();
    return { papers: this.#papers.size, citations };
  }

  async #writePapers(): Promise<void> {
    const venues = new Set<string>();
    const authorships: Authorship[] = [];
    for await (const papers of this.#graph.allPapers()) {
      for (const paper of papers) {
        const { id, venue: printed } = paper;
        this.#papers.add(id);
        authorships.push(...authorshipsOf(paper));
        await this.#files.node('Paper', paperProperties(paper));
        const names = [...(id.startsWith('title:') ? [] : [id]), ...(await this.#graph.aliasesOf(id))];
        for (const name of names) {
          await this.#files.node('Identifier', { id: name });
          await this.#files.relationship('IDENTIFIES', ['Identifier', name], ['Paper', id]);
        }
        const venue = printed === null ? null : venueName(printed);
        if (venue === null) continue;
        if (!venues.has(venue)) await this.#files.node('Venue', { name: venue });
        venues.add(venue);
        await this.#files.relationship('PUBLISHED_IN', ['Paper', id], ['Venue', venue]);
      }
    }
    for (const [at, author] of authorsOf(authorships).entries()) {
      await this.#files.node('Author', authorProperties(author), at);
      for (const { paper, position } of author.written)
        await this.#files.relationship('AUTHORED', ['Author', at], ['Paper', paper], { position });
    }
  }

  async #writeList(contents: ListContents): Promise<void> {
    const { list, entries } = contents;
    await this.#files.node('ReadingList', list);
    const first = this.#lines;
    this.#lines += entries.length;
    for (const { order, lines, title, path } of sectionsOf(contents)) {
      const section = this.#sections++;
      await this.#files.node('Section', { title, path }, section);
      await this.#files.relationship('HAS_SECTION', ['ReadingList', list.id], ['Section', section], { order });
      for (const { order: place, properties } of lines) {
        const line = first + place.toNumber();
        await this.#files.node('Line', properties, line);
        await this.#files.relationship('HAS_LINE', ['Section', section], ['Line', line], { order: place });
      }
    }
    for (const [at, { papers, links }] of entries.entries()) {
      const line = ['Line', first + at] as const;
      for (const paper of new Set(papers))
        if (this.#papers.has(paper)) await this.#files.relationship('NAMES', line, ['Paper', paper]);
      const parent = parentOf(entries, at);
      if (parent !== null) await this.#files.relationship('UNDER', line, ['Line', first + parent]);
      for (const [order, { url, ...link }] of links.entries()) {
        if (!this.#links.has(url)) await this.#files.node('Link', { url });
        this.#links.add(url);
        await this.#files.relationship('LINKS_TO', line, ['Link', url], { ...link, order });
      }
    }
  }

  async #writeSystems(): Promise<void> {
    const systems = await this.#graph.systems();
    const ids = new Set(systems.map(({ id }) => id));
    for (const system of systems) {
      const own = ['System', system.id] as const;
      await this.#files.node('System', systemProperties(system));
      const { paper, from } = system;
      if (paper !== undefined && this.#papers.has(paper))
        await this.#files.relationship('DESCRIBED_IN', own, ['Paper', paper]);
      for (const { to, how, what: takes, source } of from) {
        for (const [label, known] of [
          ['System', ids],
          ['Paper', this.#papers],
        ] as const)
          if (known.has(to)) await this.#files.relationship('BUILT_ON', own, [label, to], { how, takes, source });
      }
    }
  }
}
