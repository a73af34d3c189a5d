/** `stemma export --format html`: papers as one page that works without Stemma, as the page's "Share" saves it. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { entriesOf } from '../../graph/export/entries.ts';
import { exportPapers } from '../../graph/export/export-papers.ts';
import { type Selection, selectedPapers } from '../../graph/export/export-selection.ts';
import { bibtexById, fillViewer } from '../../graph/export/html-file.ts';
import { type Engine, StemmaError } from '../../graph/index.ts';
import { builtPageFolder, viewerName } from '../../server/page.ts';

/** More papers cannot be told apart in a picture. */
const mostPapers = 3000;

export async function exportPage(
  engine: Engine,
  selection: Selection,
  now: Date,
  warn?: (message: string) => void,
): Promise<string> {
  const { title, ids } = await selectedPapers(engine, selection, { isGraph: true, warn, limit: mostPapers / 2 });
  const papers = await engine.storedPapers(ids);
  if (papers.length > mostPapers) {
    throw new StemmaError('too-large', `A page holds ${mostPapers} papers; these are ${papers.length}.`, {
      hint: 'Choose some with --list, --ask or --ids.',
    });
  }
  const known = papers.map(({ id }) => id);
  const [graph, field, { clusters }, viewer] = await Promise.all([
    engine.subgraph(known),
    engine.field({ ids: known, limit: mostPapers }),
    engine.clusters({ stubs: true }),
    readViewer(),
  ]);
  const inside = new Set(known);
  const strengths = new Map(field.citations.map((one) => [`${one.citing} ${one.cited}`, one.strength]));
  return fillViewer(viewer, {
    title,
    source: `Made with Stemma on ${now.toLocaleDateString('en', { dateStyle: 'long' })}`,
    graph,
    bibtex: bibtexById(exportPapers(await entriesOf(engine, known), 'bibtex', { title, citations: [] }), known),
    picture: {
      kind: 'field',
      papers: graph.papers.map((_, at) => ({ at, side: 'field', parent: null, hidden: 0 })),
      strengths: graph.citations.map(({ citing, cited }) => strengths.get(`${citing} ${cited}`) ?? 0),
    },
    subjects: clusters.map(({ terms, members }) => ({ terms, members: members.filter((id) => inside.has(id)) })),
  });
}

async function readViewer(): Promise<string> {
  const path = join(builtPageFolder(), viewerName);
  return readFile(path, 'utf8').catch((cause: unknown) => {
    throw new StemmaError('not-found', `There is no file ${path}.`, { cause, hint: 'Run "npm run build" first.' });
  });
}
