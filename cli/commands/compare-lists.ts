/** `stemma lists compare`: two reading lists beside each other; a file need not be in the library. */

import { existsSync } from 'node:fs';
import { configure, libraryIfThere } from '../../app/session.ts';
import { bundledBibliographies } from '../../data/index.ts';
import { type ComparedLists, describePaper, type Engine, type GivenList, type Paper } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { type FoundPaper, openLocalFile, readListFile, resolveLines, withPdfsRead } from '../../ingest/index.ts';
import { type AskingOptions, withEngine } from '../run/asking.ts';
import { printResult, tell } from '../run/output.ts';
import { completenessNote } from '../text/completeness-note.ts';

const mostShown = 30;

export async function compareListsCommand(names: readonly [string, string], options: AskingOptions): Promise<void> {
  const answer = await withEngine(options, async (engine) =>
    engine.compareLists({
      lists: [await listNamed(engine, names[0], options), await listNamed(engine, names[1], options)],
    }),
  );
  printResult(options, answer, comparedInWords(answer));
  const note = options.json === true ? null : completenessNote(answer);
  if (note !== null) tell('', note);
}

/** The list of that id or title, else the file, whose papers are looked up in the library and the bundled collection. */
async function listNamed(engine: Engine, name: string, options: AskingOptions): Promise<string | GivenList> {
  const lists = await engine.lists();
  const isKnown = lists.some(({ id, title }) => id === name || title.toLowerCase() === name.toLowerCase());
  if (isKnown || !existsSync(name)) return name;
  const { text, name: title, format } = await withPdfsRead(await readListFile(name));
  const library = libraryIfThere(configure(options));
  try {
    const sources = [await openLocalFile(bundledBibliographies(), { name: 'bundled' })];
    const { lines } = await resolveLines({ text, name: title, library, sources, ...(format && { format }) });
    const found = new Map(lines.flatMap(({ paper }) => (paper === null ? [] : [[paper.id, paper]])));
    const stored = await engine.store.papers([...found.keys()]);
    const open = lines.filter(({ status }) => status !== 'matched').length;
    return { title, papers: [...found.values()].map((paper) => toAnswer(paper, stored.get(paper.id))), open };
  } finally {
    library?.close();
  }
}

function toAnswer(
  { id, title, year, authors, venue, type, identifiers, status }: FoundPaper,
  stored: Pick<Paper, 'referencesStatus' | 'counts'> | undefined,
): Paper {
  const { referencesStatus = 'unknown', counts = { references: 0, citations: 0 } } = stored ?? {};
  return { id, title, year, authors, venue, type, identifiers, status, referencesStatus, counts };
}

export function comparedInWords(answer: ComparedLists): string {
  const { first, second, shared, onlyFirst, onlySecond, neither, neitherTotal } = answer;
  const open = [first, second].flatMap(({ title, open: lines }) =>
    lines === 0 ? [] : [`${counted(lines, 'line')} of ${title} could not be found and may name more.`],
  );
  const part = (title: string, lines: readonly string[], total: number) => {
    const more = total > mostShown ? [`  and ${total - mostShown} more (--json has all)`] : [];
    return total === 0
      ? []
      : ['', `${title} (${total}):`, ...lines.slice(0, mostShown).map((line) => `  ${line}`), ...more];
  };
  return [
    `${first.title}: ${counted(first.papers, 'paper')}. ${second.title}: ${counted(second.papers, 'paper')}. Both name ${shared.length}.`,
    ...open,
    ...part('Both name', shared.map(describePaper), shared.length),
    ...part(`Only ${first.title} names`, onlyFirst.map(describePaper), onlyFirst.length),
    ...part(`Only ${second.title} names`, onlySecond.map(describePaper), onlySecond.length),
    ...part(
      'Both rest on these, and neither names them',
      neither.map(
        ({ paper, citedByFirst, citedBySecond }) =>
          `${describePaper(paper)}, cited by ${citedByFirst} and ${citedBySecond} of their papers`,
      ),
      neitherTotal,
    ),
  ].join('\n');
}
