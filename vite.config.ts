/**
 * Bundles the page of `web` into `dist/web`, with names that change with what is in them, and beside it `papers.html`, the
 * viewer that `graph/export/html-file.ts` fills with papers.
 */
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, gzip } from 'node:zlib';
import { build, defineConfig, type Plugin, type Rolldown } from 'vite';

/** Compressing takes its time. */
const checks = { bundlerTimings: false };
const oxc = { jsx: { runtime: 'automatic', importSource: 'preact' } } as const;

/** Writes each file once more as `.br` and `.gz`, which the server sends as they are. */
const precompressed: Plugin = {
  name: 'precompressed',
  apply: 'build',
  writeBundle: async ({ dir = '' }, bundle) => {
    const files = Object.values(bundle).map((file) => [file.fileName, file.type === 'chunk' ? file.code : file.source]);
    for (const [name, content] of files as [string, string | Uint8Array][]) {
      await writeFile(join(dir, `${name}.br`), await promisify(brotliCompress)(content));
      await writeFile(join(dir, `${name}.gz`), await promisify(gzip)(content, { level: 9 }));
    }
  },
};

/** Builds the viewer as one file without addresses; its policy allows its own script and style and no request. */
const viewerFile: Plugin = {
  name: 'viewer-file',
  apply: 'build',
  async generateBundle() {
    const built = (await build({
      configFile: false,
      root: 'web',
      logLevel: 'warn',
      oxc,
      build: {
        write: false,
        target: 'es2022',
        cssCodeSplit: false,
        rolldownOptions: { input: 'web/share/file/main.tsx', output: { format: 'iife' }, checks },
      },
    })) as Rolldown.RolldownOutput;
    const texts = built.output.map((file) => (file.type === 'chunk' ? file.code : String(file.source)));
    const isStyle = (at: number) => built.output[at]!.fileName.endsWith('.css');
    // Inside HTML a script ends at its first end tag, in a string too.
    const script = texts
      .filter((_, at) => !isStyle(at))
      .join('\n')
      .replaceAll('</script', '<\\/script');
    const style = texts.filter((_, at) => isStyle(at)).join('\n');
    const hash = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
    const policy = `default-src 'none'; script-src ${hash(script)}; style-src ${hash(style)}; img-src data:; base-uri 'none'`;
    const page = await readFile('web/share/file/papers.html', 'utf8');
    const source = page
      .replace('content=""', () => `content="${policy}"`)
      .replace('<style>', () => `<style>${style}`)
      .replace('<script></script>', () => `<script>${script}</script>`);
    this.emitFile({ type: 'asset', fileName: 'papers.html', source });
  },
};

export default defineConfig({
  root: 'web',
  // Relative, so that the page works under any path of a proxy.
  base: './',
  plugins: [viewerFile, precompressed],
  build: {
    outDir: '../dist/web',
    emptyOutDir: true,
    target: 'es2022',
    sourcemap: false,
    assetsInlineLimit: 0,
    // Most of it is Cytoscape, which every view needs; `npm run bench:web` holds the whole to 200 kB compressed.
    chunkSizeWarningLimit: 650,
    // One file compresses better than many small ones.
    rolldownOptions: { checks, output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } } },
  },
  oxc,
  server: { proxy: { '/api': 'http://127.0.0.1:4747', '/healthz': 'http://127.0.0.1:4747' } },
});
