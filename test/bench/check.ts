/**
 * `npm run bench:check`: how many wrong BibTeX entries `stemma check` finds, and how many right ones it reports, beside a comparison
 * of the fields as folded strings. The true records are imported, so it runs offline. Needs `npm run build`.
 * `--findings` lists the misses and the findings on right entries.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Finding } from '../../graph/model/finding.ts';
import { fold } from '../../graph/model/folding.ts';
import { corpusFolder, requiredPart } from './data/corpus-path.ts';
import { readCatalogues } from './matching/catalogues.ts';

type Fields = Readonly<Record<string, string>>;

interface Sample {
  readonly name: string;
  readonly areWrong: boolean;
  readonly pairs: readonly (readonly [entry: Fields, record: Fields])[];
}

const peopleOf = ({ author = '' }: Fields) => author.split(' and ').map((name) => name.replace(/ \d{4}$/, ''));
const venueOf = ({ booktitle, journal }: Fields) => booktitle ?? journal;

/** HALLMARK's development split: corrupted entries of real papers, and valid ones rewritten as people write them. */
function hallmark(): [records: Fields[], samples: Sample[]] {
  const read = (name: string) =>
    readFileSync(requiredPart(`hallmark/${name}.jsonl`), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { label: string; fields: Fields })
      .filter(({ fields }) => fields.title !== undefined);
  const rows = read('dev_public');
  const valid = [...read('valid_entries'), ...rows].filter(({ label }) => label === 'VALID');
  const byTitle = new Map(valid.map(({ fields }) => [fold(fields.title!), fields]));
  const byDoi = new Map([...byTitle.values()].map((fields) => [fields.doi?.toLowerCase(), fields]));
  const pairs = (isValid: boolean) =>
    rows.flatMap(({ label, fields }) => {
      const record = (fields.doi && byDoi.get(fields.doi.toLowerCase())) || byTitle.get(fold(fields.title!));
      return (label === 'VALID') === isValid && record ? [[fields, record] as const] : [];
    });
  const rewritten = pairs(true).map(([fields, record], at) => {
    const people = peopleOf(fields);
    const initials = people.map((name) => `${name.split(' ').at(-1)}, ${name[0]}.`);
    const names = [people, initials, people.length > 2 ? [...people.slice(0, 2), 'others'] : people][at % 3]!;
    return [{ ...fields, author: names.join(' and ') }, record] as const;
  });
  const samples = [
    { name: 'HALLMARK, corrupted', areWrong: true, pairs: pairs(false) },
    { name: 'HALLMARK, valid', areWrong: false, pairs: rewritten },
  ];
  return [[...byTitle.values()], samples];
}

/** DBLP's entries against ACM's records of the same publications. Some really differ, so this is an upper bound of false alarms. */
function catalogues(): [records: Fields[], samples: Sample[]] {
  requiredPart('matching');
  const { dblp, acm, gold } = readCatalogues(corpusFolder);
  const toFields = ({ title, authors, venue, year }: (typeof dblp)[number]): Fields => ({
    ...{ title, year, author: authors.replace(/, (?!Jr\b|I+\b)/g, ' and ').replace(/, (?:Jr\.?|I+)/g, '') },
    [/Record|Trans|J\.|Journal/.test(venue) ? 'journal' : 'booktitle']: venue.trim(),
  });
  const records = new Map(acm.map((row) => [row.id, toFields(row)]));
  const pairs = dblp.flatMap((row) => (gold.get(row.id) ?? []).map((id) => [toFields(row), records.get(id)!] as const));
  return [[...records.values()], [{ name: 'DBLP-ACM, true pairs', areWrong: false, pairs }]];
}

function toWork(fields: Fields, at: number): string {
  return JSON.stringify({
    id: `https://openalex.org/W${9_100_000_000 + at}`,
    doi: fields.doi && `https://doi.org/${fields.doi}`,
    type: 'article',
    title: fields.title,
    publication_year: Number(fields.year),
    authorships: peopleOf(fields).map((name) => ({ raw_author_name: name, author: { display_name: name } })),
    primary_location: { source: { display_name: venueOf(fields), type: fields.journal ? 'journal' : 'conference' } },
  });
}

function toEntry({ url: _, ...fields }: Fields, at: number): string {
  const values = Object.entries(fields).map(([name, value]) => `${name}={${value.replace(/\s+/g, ' ')}}`);
  return `@${fields.journal ? 'article' : 'inproceedings'}{k${at}, ${values.join(', ')}}`;
}

function differAsStrings([entry, record]: Sample['pairs'][number]): boolean {
  const values = (fields: Fields) => [fields.title, peopleOf(fields).join(), fields.year, venueOf(fields), fields.doi];
  return values(entry).some((value, at) => value !== undefined && fold(value) !== fold(values(record)[at] ?? ''));
}

console.log('sample\tentries\twith a finding\tcomparing strings');
for (const [records, samples] of [hallmark(), catalogues()]) {
  const home = mkdtempSync(join(tmpdir(), 'stemma-check-'));
  const env = { PATH: process.env.PATH, STEMMA_HOME: home, STEMMA_OFFLINE: '1' };
  const run = (command: string, file: string, lines: readonly string[], ...flags: string[]) => {
    writeFileSync(join(home, file), lines.join('\n'));
    const words = ['dist/cli/main.js', command, join(home, file), ...flags];
    return spawnSync(process.execPath, words, { env, encoding: 'utf8', maxBuffer: 2 ** 28 }).stdout;
  };
  run('import', 'works.jsonl', records.map(toWork), '--openalex');
  for (const { name, areWrong, pairs } of samples) {
    const entries = pairs.map(([entry], at) => toEntry(entry, at));
    const report = JSON.parse(run('check', 'entries.bib', entries, '--format', 'json')) as { findings: Finding[] };
    const findings = report.findings.filter(({ line, kind }) => line !== null && kind !== 'repeated');
    const lines = new Set(findings.map(({ line }) => line));
    const share = (count: number) => `${count} (${((100 * count) / pairs.length).toFixed(1)} %)`;
    console.log([name, pairs.length, share(lines.size), share(pairs.filter(differAsStrings).length)].join('\t'));
    if (!process.argv.includes('--findings')) continue;
    const missed = entries.filter((_, at) => !lines.has(at + 1));
    console.log((areWrong ? missed : findings.map(({ kind, reason }) => `${kind}: ${reason}`)).join('\n'));
  }
  rmSync(home, { recursive: true });
}
