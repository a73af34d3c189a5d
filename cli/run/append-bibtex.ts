/** `stemma export --append`: adds the papers that a BibTeX file lacks. */
import { exportPapers } from '../../graph/export/export-papers.ts';
import type { Engine, StoredPaper } from '../../graph/index.ts';
import { someOf } from '../../graph/model/phrasing.ts';
import { TakenKeys } from '../../graph/names/citation-keys.ts';
import { openBibtexFile } from '../../ingest/index.ts';

/** @returns what was done, in sentences */
export async function appendBibtex(
  { store }: Engine,
  path: string,
  papers: readonly StoredPaper[],
  print: (papers: readonly StoredPaper[]) => string,
): Promise<string[]> {
  const file = await openBibtexFile(path);
  const present = await file.find(papers, store);
  for (const paper of file.keys.length === 0 ? [] : papers.filter(({ id }) => !present.has(id))) {
    const key = file.findEntry(exportPapers([paper], 'bibtex'), paper.formerKeys ?? []);
    if (key !== undefined) present.set(paper.id, key);
  }
  const inFile = new Set(file.keys.map((key) => key.toLowerCase()));
  const taken = new TakenKeys();
  for (const key of file.keys) taken.take(key);
  const clashes: string[] = [];
  const added = papers
    .filter(({ id }) => !present.has(id))
    .map((paper) => ({ ...paper, formerKeys: paper.formerKeys?.filter((key) => !inFile.has(key.toLowerCase())) ?? [] }))
    .map((paper) => {
      if (paper.citationKey === undefined || taken.take(paper.citationKey)) return paper;
      // A letter alone could make the stored key of a third paper.
      const citationKey = taken.takeNext(`${paper.citationKey}-2`);
      clashes.push(`${path} has the key ${paper.citationKey} for another paper: the new entry is ${citationKey}.`);
      return { ...paper, citationKey };
    });
  if (added.length > 0) file.append(print(added));
  const renamed = papers.flatMap(({ id, citationKey = id }) =>
    (present.get(id) || citationKey) === citationKey ? [] : `${citationKey} as ${present.get(id)}`,
  );
  return [
    `${path}: ${added.length} added, ${present.size} already there.`,
    ...(renamed.length === 0 ? [] : [`There under another key: ${someOf(renamed)}.`]),
    ...clashes,
  ];
}
