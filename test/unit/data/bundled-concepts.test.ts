import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readBundledConcepts } from '../../../app/session.ts';
import { bundledQuestions } from '../../../data/index.ts';
import { fold } from '../../../graph/index.ts';
import { nameKey } from '../../../graph/lineage/facts/name-index.ts';
import { bundledPapers } from './bundled-files.ts';

const concepts = readBundledConcepts();
const names = concepts.map(({ name }) => name);

it('explains every topic of the demo', () => {
  expect(names).toEqual(expect.arrayContaining(Object.keys(JSON.parse(readFileSync(bundledQuestions(), 'utf8')))));
});

it('gives no name to two concepts, and compares only concepts', () => {
  const keys = concepts.flatMap(({ name, aliases }) => [name, ...aliases].map(nameKey));
  expect(keys).toEqual([...new Set(keys)]);
  expect(names).toEqual(expect.arrayContaining(concepts.flatMap(({ differences = {} }) => Object.keys(differences))));
});

it('takes its sources from the bundled papers and their references', () => {
  const titles = new Set(
    bundledPapers.flatMap((paper) => [paper, ...paper.references]).map(({ title = '' }) => fold(title)),
  );
  expect(concepts.flatMap(({ papers }) => papers).filter((title) => !titles.has(fold(title)))).toEqual([]);
});
