/** The bundled field, ingested into a store of its own: plans against syllabi, and the tree against what papers state. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readBundledSystems } from '../../../app/session.ts';
import type { PaperLine } from '../../../data/build/paper-line.ts';
import { bundledBibliographies } from '../../../data/index.ts';
import { type Engine, identifierKeys, openEngine, openStore } from '../../../graph/index.ts';
import { ingest, openBibliography, openLibrary } from '../../../ingest/index.ts';
import { CpuTimes, mean } from './figures.ts';

export interface Field {
  readonly engine: Engine;
  /** Id in the graph by key of the bundled line. */
  readonly idOf: ReadonlyMap<string, string>;
  close(): Promise<void>;
}

export async function openField(): Promise<Field> {
  const folder = await mkdtemp(join(tmpdir(), 'stemma-bench-'));
  const file = join(folder, 'stemma.db');
  const library = openLibrary({ path: file });
  const store = await openStore(file);
  const path = bundledBibliographies();
  const collections = [await openBibliography(path, { name: 'bundled' })];
  await ingest({ library, graph: store }, { lists: [], collections, sources: [] });
  library.close();
  const engine = openEngine({ store, systems: readBundledSystems() });
  const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
  const idOf = new Map<string, string>();
  for (const line of lines) {
    const { key, title, identifiers } = JSON.parse(line) as PaperLine;
    const [identifier] = identifierKeys(identifiers);
    const id = identifier === undefined ? undefined : (await store.resolve([identifier])).get(identifier);
    const found = id ?? (await engine.search(title, 1))[0]?.id;
    if (found !== undefined) idOf.set(key, found);
  }
  return {
    engine,
    idOf,
    close: async () => {
      await engine.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

export interface Syllabus {
  readonly topic: string;
  /** Keys, in the order in which to read them. */
  readonly papers: readonly string[];
}

export interface PlanFigures {
  readonly topics: number;
  readonly precision: number;
  readonly recall: number;
  /** Of the pairs of papers that both have, the part in the same order. */
  readonly order: number;
  readonly cpu: CpuTimes;
}

export async function planTopics({ engine, idOf }: Field, syllabi: readonly Syllabus[]): Promise<PlanFigures> {
  const [precision, recall]: number[][] = [[], []];
  const cpu = new CpuTimes();
  let [inOrder, pairs] = [0, 0];
  for (const { topic, papers } of syllabi) {
    const wanted = papers.map((key) => idOf.get(key) ?? key);
    const [of] = await engine.subjects(topic);
    const { stages } = await cpu.measureAsync(() => engine.plan({ of }));
    const planned = stages.flatMap((stage) => stage.papers.map(({ paper }) => paper.id));
    const common = planned.filter((id) => wanted.includes(id));
    precision!.push(planned.length === 0 ? 0 : common.length / planned.length);
    recall!.push(common.length / wanted.length);
    common.forEach((first, at) => {
      for (const second of common.slice(at + 1)) {
        pairs++;
        if (wanted.indexOf(first) < wanted.indexOf(second)) inOrder++;
      }
    });
  }
  return { topics: syllabi.length, precision: mean(precision!), recall: mean(recall!), order: inOrder / pairs, cpu };
}
