/**
 * Builds a checkout whose sources are newer than `dist`, so that `npx stemma` and `npm start` run the code that is there,
 * also after a `git pull`. Plain JavaScript, because it runs before anything is compiled.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const project = fileURLToPath(new URL('..', import.meta.url));
const folders = ['graph', 'ingest', 'app', 'server', 'cli', 'data', 'docs', 'web'];
const compiled = /\.(ts|tsx|css|html|md)$/;

/**
 * Whether `root` is a checkout with a source file newer than the last build. An installed package has no sources.
 * @param output the file in `dist` that dates the build; `npm run build` writes the page last
 */
export function isStale(root = project, output = 'web/index.html') {
  if (!existsSync(join(root, 'tsconfig.json'))) return false;
  if (!existsSync(join(root, 'dist', 'cli', 'main.js'))) return true;
  const built = statSync(join(root, 'dist', output), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return folders.some((folder) =>
    readdirSync(join(root, folder), { recursive: true }).some(
      (file) => compiled.test(file) && statSync(join(root, folder, file)).mtimeMs > built,
    ),
  );
}

/** @returns false when the build failed; the compiler has said why */
export function buildIfStale(root = project) {
  if (!isStale(root)) return true;
  process.stderr.write('stemma: Building the sources, which changed since the last build (about ten seconds) …\n');
  // Standard output belongs to the command that runs afterwards.
  // Skips `postbuild`: preparing the demo takes as long as ingesting it, and most commands do not need it.
  const { status } = spawnSync('npm run --silent --ignore-scripts build', {
    cwd: root,
    shell: true,
    stdio: ['ignore', 2, 2],
  });
  if (status === 0) return true;
  process.stderr.write('stemma: The build failed.\n  Run "npm ci" if the dependencies changed, then try again.\n');
  return false;
}
