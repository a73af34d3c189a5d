/** Ingests the exports of a field into a home of its own, offline and with the command that a user runs. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** `papers.json` of the calculus of variations, by id. */
type CalcvarPapers = Record<
  string,
  { t: string; a: string[]; y: number; c: number; doi: string | null; venue: string | null; ref?: string[] }
>;

/** Does nothing if the home has the field already. */
export function ingestField(folder: string, home: string): void {
  if (existsSync(join(home, 'ingested'))) return;
  console.error(`Ingesting ${folder} …`);
  mkdirSync(home, { recursive: true });
  const files = readdirSync(folder).map((name) => join(folder, name));
  const own = files.find((file) => file.endsWith('papers.json'));
  const command = own === undefined ? ['ingest', ...files] : ['import', toOpenAlex(own, home), '--openalex'];
  const { STEMMA_STORE: _store, STEMMA_WORKSPACE: _workspace, ...env } = process.env;
  execFileSync(process.execPath, ['dist/cli/main.js', ...command], {
    env: { ...env, STEMMA_HOME: home, STEMMA_OFFLINE: '1' },
    stdio: 'pipe',
    maxBuffer: 2 ** 28,
  });
  writeFileSync(join(home, 'ingested'), '');
}

/** Writes the papers as a slice of the OpenAlex snapshot. Its ids are made up, and books are recognised by their DOIs. */
function toOpenAlex(file: string, home: string): string {
  const { papers } = JSON.parse(readFileSync(file, 'utf8')) as { papers: CalcvarPapers };
  const ids = new Map(Object.keys(papers).map((key, at) => [key, `https://openalex.org/W${9_000_000_000 + at}`]));
  const lines = Object.entries(papers).map(([key, { t, a, y, c, doi, venue, ref = [] }]) =>
    JSON.stringify({
      id: ids.get(key),
      doi: doi ? `https://doi.org/${doi}` : null,
      title: t,
      type: /(?:\/978-?\d|oso\/|cbo97|\/gsm\/|1\.978)(?!.*_\d+$)/.test(doi ?? '') ? 'book' : 'article',
      publication_year: y,
      authorships: a.map((name) => ({ raw_author_name: name, author: { display_name: name } })),
      primary_location: { source: venue ? { display_name: venue, type: 'journal' } : null },
      cited_by_count: c,
      referenced_works: ref.flatMap((cited) => ids.get(cited) ?? []),
    }),
  );
  const converted = join(home, 'works.jsonl');
  writeFileSync(converted, lines.join('\n'));
  return converted;
}
