/** `npm run bench:pdfs -- [FOLDER]`: the cost of reading PDFs beside `pdftotext`, and of ten times as many files. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { commandCost } from './command-cost.ts';
import { requiredPart } from './data/corpus-path.ts';

const folder = process.argv[2] ?? requiredPart('pdfs');
const files = readdirSync(folder)
  .filter((name) => name.endsWith('.pdf'))
  .map((name) => resolve(folder, name));

/** In seconds, from the shell's own account of its children. */
function pdftotextCpu(): number {
  const script = 'set -e; for file; do pdftotext -q "$file" /dev/null; done; times';
  const times = execFileSync('bash', ['-c', script, 'bash', ...files], {
    encoding: 'utf8',
    env: { PATH: process.env.PATH },
  });
  return [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}

const baseline = pdftotextCpu();
console.log(`pdftotext, ${files.length} files: ${baseline.toFixed(1)} s CPU`);
for (const copies of [1, 10]) {
  const links = mkdtempSync(join(tmpdir(), 'stemma-bench-'));
  try {
    const count = copies * files.length;
    // `read` has no cache and does not look for duplicates: every link is read in full.
    for (let at = 0; at < count; at++) symlinkSync(files[at % files.length]!, join(links, `${at}.pdf`));
    const { cpu, cost } = await commandCost(['read', links, '--json'], {});
    console.log(
      `stemma read, ${count} files: ${cost}; ${(cpu / copies / baseline).toFixed(2)} times pdftotext per file`,
    );
  } finally {
    rmSync(links, { recursive: true });
  }
}
