/** Reads the collections that the bundled facts are taken from, and gives the bundled files as text. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { StemmaError } from '../../graph/model/errors.ts';
import { bundledFolder } from '../index.ts';
import { buildBibliographies, type SourcePaper, toJsonLines } from './bibliographies.ts';
import { type FieldFacts, fieldFacts, type PaperMentions, type PaperNote, type Take } from './field-facts.ts';
import { readPaperNames } from './names.ts';
import { buildReadingList } from './reading-list.ts';
import { buildSystems, type SourceSystem } from './systems.ts';

/** The generated files as text, from the corpus and the model-written names. */
export function buildData(corpus: string): { bibliographies: string; readingList: string; systems: string } {
  const paperNames = readPaperNames(readFileSync(join(bundledFolder(), 'names.json'), 'utf8'));
  const sources = readLinesOf<SourcePaper>(join(corpus, 'bibliographies'));
  const list = readFileSync(join(corpus, 'lists', 'awesome-distributed-systems.md'), 'utf8');
  const papers = buildBibliographies(sources, paperNames, readFacts(join(corpus, 'field')));
  const byKey = new Map(papers.map((paper) => [paper.key, paper]));
  return {
    bibliographies: toJsonLines(papers),
    readingList: buildReadingList(list),
    systems: toJsonLines(buildSystems(readLines<SourceSystem>(join(corpus, 'field'), 'systems.jsonl'), byKey)),
  };
}

function readFacts(folder: string): FieldFacts {
  return fieldFacts(
    readLines<PaperNote>(folder, 'notes.jsonl'),
    readLines<PaperMentions>(folder, 'mentions.jsonl'),
    readLines<Take>(folder, 'takes.jsonl'),
  );
}

function readLinesOf<T>(folder: string): T[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.jsonl'))
    .flatMap((name) => readLines<T>(folder, name));
}

function readLines<T>(folder: string, name: string): T[] {
  const lines = readFileSync(join(folder, name), 'utf8').split('\n');
  return lines.flatMap((line, index) => (line.trim() === '' ? [] : [parseLine<T>(line, `${name}:${index + 1}`)]));
}

function parseLine<T>(line: string, place: string): T {
  try {
    return JSON.parse(line) as T;
  } catch (cause) {
    throw new StemmaError('bad-input', `${place} is not a line of JSON.`, { cause });
  }
}
