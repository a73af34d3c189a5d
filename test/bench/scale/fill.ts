/** A process of its own that fills the store of a large graph: SIZE FOLDER. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Citation } from '../../../graph/model/citation.ts';
import { openStore } from '../../../graph/store/open-store.ts';
import { openLibrary } from '../../../ingest/library/open-library.ts';
import { randomNumbers } from '../data/copying-model.ts';
import { type LargeGraph, largeGraph, type SizeName } from './large-graphs.ts';
import type { Subjects } from './questions.ts';
import { SubjectChooser } from './subjects.ts';

const papersAtOnce = 10_000;
/** Citations that say how often the older paper is mentioned. */
const mentionedPart = 0.01;
const listed = 100;

async function fill(graph: LargeGraph, folder: string): Promise<Subjects> {
  const store = await openStore(join(folder, 'stemma.db'));
  const references: (readonly number[])[] = [];
  const subjects = new SubjectChooser();
  let waiting = [];
  for (const each of graph.papers) {
    subjects.add(each);
    references.push(each.references);
    waiting.push(each.paper);
    if (waiting.length < papersAtOnce) continue;
    await store.apply({ papers: waiting });
    waiting = [];
  }
  await store.apply({ papers: waiting });
  const random = randomNumbers(7);
  for (let at = 0; at < references.length; at += papersAtOnce) {
    const citations = references.slice(at, at + papersAtOnce).flatMap((own, place) =>
      own.map((cited): Citation => {
        const ends = { citing: graph.idOf(at + place), cited: graph.idOf(cited), sources: ['s2'] };
        return random() < mentionedPart ? { ...ends, mentions: 1 + Math.floor(5 * random()) } : ends;
      }),
    );
    await store.apply({ citations });
  }
  const step = Math.floor(references.length / listed);
  const entries = Array.from({ length: listed }, (_, at) => lineFor(at + 1, graph.idOf(at * step)));
  await store.apply({ lists: [{ list: { id: 'reading', title: 'Reading', url: null }, entries }] });
  // Without this, a server would fill the graph anew from its empty library.
  const library = openLibrary({ path: store.location, create: true });
  await store.apply({ origin: library.notes.state() });
  library.close();
  await store.close();
  return subjects.choose(graph.idOf);
}

function lineFor(order: number, paper: string) {
  return {
    key: `line ${order}`,
    line: order,
    order,
    section: ['Papers'],
    text: `line ${order}`,
    prose: null,
    kind: 'paper',
    kindReason: 'section Papers',
    links: [],
    status: 'matched',
    decidedBy: 'rule',
    confidence: 1,
    papers: [paper],
  } as const;
}

const [size, folder] = process.argv.slice(2) as [SizeName, string];
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const graph = largeGraph(size, process.env.STEMMA_CORPUS);
const subjects = await fill(graph, folder);
writeFileSync(join(folder, 'graph.json'), JSON.stringify({ title: graph.title, ...subjects }));
