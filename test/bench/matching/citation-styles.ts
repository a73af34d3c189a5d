/**
 * Citations in ten styles, as a person pastes them into `stemma resolve`, looked up in a catalogue that has half of the
 * works cited. For each style once as the manual has it and once damaged.
 */
import type { SourceRecord } from '../../../ingest/evidence.ts';
import { resolveLines } from '../../../ingest/pipeline/resolve-lines.ts';
import { readReferenceLines } from '../../../ingest/read/text/reference-lines.ts';
import { bibliographyOf } from '../../../ingest/sources/bibliography/bibliography-source.ts';
import { compareAuthors, toSurnames } from '../../../ingest/works/compare/surnames.ts';
import { chanceOf } from '../../standin/seeded.ts';
import { type Style, styles } from '../reading/styles.ts';
import { plainTitle } from './plain-title.ts';
import { damage } from './printed/noise.ts';
import { type Field, type Half, type PrintedWork, readFields } from './printed/works.ts';
import type { Outcome } from './score.ts';

/** Those of the manuals; the other styles are forms of lists, which the reading alone is measured on. */
const ofManuals: readonly string[] = [
  'APA',
  'MLA',
  'Chicago, author and date',
  'IEEE',
  'ACM',
  'Vancouver',
  'Harvard',
  'Springer LNCS',
  'ACS, no title',
  'physics, no title',
];

export interface StyleOutcomes {
  readonly name: string;
  readonly outcomes: readonly Outcome[];
  readonly byPlainTitle: readonly Outcome[];
}

export interface StyleOptions {
  readonly half: Half;
  /** Citations of each field in each style. */
  readonly citations: number;
  /** Names of the styles; those of the manuals unless given. */
  readonly styles?: readonly string[];
}

export async function resolveStyles(corpus: string, options: StyleOptions): Promise<StyleOutcomes[]> {
  const fields = readFields(corpus, options.half);
  const measured: StyleOutcomes[] = [];
  for (const style of styles.filter(({ name }) => (options.styles ?? ofManuals).includes(name))) {
    measured.push(await resolveStyle(style, style.name, fields, options.citations, (text) => text));
    measured.push(await resolveStyle(style, `${style.name}, damaged`, fields, options.citations, damage));
    if (style.hasTitle) continue;
    const unpaged = fields.map((field) => ({ ...field, works: field.works.map(withoutPrint) }));
    measured.push(
      await resolveStyle(style, `${style.name}, pages unknown`, unpaged, options.citations, (text) => text),
    );
  }
  return measured;
}

function withoutPrint({ record: { print: _print, ...record }, printed }: PrintedWork): PrintedWork {
  return { record, printed };
}

async function resolveStyle(
  style: Style,
  name: string,
  fields: readonly Field[],
  citations: number,
  damaged: (text: string, seed: string) => string,
): Promise<StyleOutcomes> {
  const outcomes: Outcome[] = [];
  const byPlainTitle: Outcome[] = [];
  for (const { works } of fields) {
    const cited = [...works]
      .sort((a, b) => chanceOf('cited', a.record.key) - chanceOf('cited', b.record.key))
      .slice(0, citations);
    const missing = new Set(cited.filter((_, at) => at % 2 === 0).flatMap((work) => versionsOf(work, works)));
    const known = works.filter((work) => !missing.has(work));
    const texts = cited.map((work) => damaged(style.print(work.printed), work.record.key));
    const found = await look(
      texts,
      known.map(({ record }) => record),
    );
    const plain = new Map(known.map(({ record }) => [plainTitle(record.title), record]));
    cited.forEach((work, at) => {
      const expected = versionsOf(work, known).map(({ record }) => inFull(record));
      const text = texts[at]!;
      outcomes.push({ query: text, expected, ...found[at]! });
      const equal = plain.get(plainTitle(readReferenceLines(text, name)[0]?.mentions[0]?.title ?? ''));
      const plainly = equal === undefined ? null : inFull(equal);
      byPlainTitle.push({ query: text, expected, found: plainly, isUndecided: false, rule: 'plain-title' });
    });
  }
  return { name, outcomes, byPlainTitle };
}

/** The work itself and what has its title and half of its authors: a conference paper in a journal. */
function versionsOf(work: PrintedWork, works: readonly PrintedWork[]): PrintedWork[] {
  const title = plainTitle(work.record.title);
  const authors = toSurnames(work.record.authors.map(({ name }) => name));
  return works.filter(({ record }) => {
    if (record.key === work.record.key) return true;
    if (plainTitle(record.title) !== title) return false;
    return compareAuthors(authors, toSurnames(record.authors.map(({ name }) => name))).share >= 0.5;
  });
}

async function look(texts: readonly string[], records: readonly SourceRecord[]) {
  const papers = records.map((record, at) => ({
    // An id of its own tells which of several alike records was found.
    record: { ...record, identifiers: { s2: String(at) } },
    references: [],
    links: [],
  }));
  const source = bibliographyOf(papers, { name: 'catalogue', names: false });
  const { lines } = await resolveLines({ text: texts.join('\n'), name: 'styles', library: null, sources: [source] });
  return lines.map(({ paper, status, evidence }) => ({
    found: paper === null ? null : inFull(records[Number(paper.identifiers.s2)]!),
    isUndecided: status === 'ambiguous',
    rule: evidence.rule,
  }));
}

function inFull({ key, title, authors, venue, year }: SourceRecord): string {
  return `${title} | ${authors.map(({ name }) => name).join(', ')} | ${venue} ${year} | ${key}`;
}
