/**
 * Bundles the program into `dist`: a command then reads a few files instead of hundreds, and starts in two thirds of the
 * time. Packages stay outside, where npm installs them, except those in `inlined`. `npm run check` checks the types.
 * With `--demo`, runs the bundled program to prepare the demo's library instead.
 */
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';
import { build } from 'rolldown';

const root = fileURLToPath(new URL('.', import.meta.url));
const programs = [
  'app/index',
  'app/prepared-demo',
  'cli/main',
  'cli/cluster-worker',
  'ingest/pipeline/pdfs/pdf-worker',
  'data/build/build',
  'docs/site/build',
  // Tests run these in a process of their own.
  'cli/cluster-in-worker',
  'server/read-papers',
];

/** Every command loads these packages, which have about a hundred files. Their licence files go into `dist`. */
const inlined = { zod: 'LICENSE', commander: 'LICENSE', 'fastest-levenshtein': 'LICENSE.md' };

export async function bundle() {
  const { dependencies, devDependencies } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
  // Names of parts change with what is in them, so those of the last build would stay. Vite builds the page, `docs/site` the documentation.
  for (const name of existsSync(`${root}dist`) ? readdirSync(`${root}dist`) : []) {
    if (!['web', 'docs', 'types'].includes(name)) rmSync(`${root}dist/${name}`, { recursive: true });
  }
  await build({
    cwd: root,
    input: Object.fromEntries(programs.map((name) => [name, `${name}.ts`])),
    platform: 'node',
    transform: { define: { STEMMA_BUILD: String(sourcesHash()) } },
    treeshake: { moduleSideEffects: false },
    external: Object.keys({ ...dependencies, ...devDependencies })
      .filter((name) => !(name in inlined))
      .map((name) => new RegExp(`^${name}(/|$)`)),
    output: { dir: 'dist', chunkFileNames: 'cli/[name]-[hash].js', sourcemap: true, comments: false },
  });
  for (const [name, file] of Object.entries(inlined)) {
    copyFileSync(`${root}node_modules/${name}/${file}`, `${root}dist/LICENSE-${name}.txt`);
  }
}

/** Cache files hold what the code in `graph` computed, and name the build that made them. */
function sourcesHash() {
  const sources = readdirSync(`${root}graph`, { recursive: true }).filter((name) => name.endsWith('.ts'));
  const files = ['package.json', ...sources.sort().map((name) => `graph/${name}`)];
  return files.reduce((sum, name) => crc32(readFileSync(root + name), sum), 0);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (process.argv[2] === '--demo') await (await import('./dist/app/prepared-demo.js')).prepareDemo();
  else await bundle();
}
