import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createProgram } from '../../../cli/program/program.ts';
import { allPages } from '../../../docs/site/contents.ts';
import { renderMarkdown } from '../../../docs/site/markdown.ts';
import { allRoutes } from '../../../server/routes/all-routes.ts';

const pages = new Map(
  allPages.map(({ name, generate }) => [
    `${name}.html`,
    renderMarkdown(generate?.() ?? readFileSync(`docs/${name}.md`, 'utf8')).html,
  ]),
);

describe('the documentation', () => {
  it('lists every page that is written', () => {
    const written = readdirSync('docs').filter((file) => file.endsWith('.md'));
    expect(written.filter((file) => !pages.has(file.replace('.md', '.html')))).toEqual([]);
  });

  it('has no link that leads nowhere', () => {
    const dead = [...pages].flatMap(([page, html]) =>
      [...html.matchAll(/(?:href|src)="([^"]+)"/g)]
        .map(([, target]) => target!)
        .filter((target) => !/^(https?:|\.\.\/api\/)/.test(target) && !leads(target, page))
        .map((target) => `${page}: ${target}`),
    );
    expect(dead).toEqual([]);
  });

  it('describes every command and every route', () => {
    const commands = createProgram('').commands.map((command) => command.name());
    expect(commands.filter((name) => !pages.get('commands.html')!.includes(`id="${name}"`))).toEqual([]);
    const routes = allRoutes.map(({ method, path }) => `${method.toUpperCase()} ${path}`);
    expect(routes.filter((name) => !pages.get('api.html')!.includes(`>${name}</h2>`))).toEqual([]);
  });

  it('never takes text of a page for markup', () => {
    expect(renderMarkdown('# A <script>alert(1)</script> & `<b>`').html).toBe(
      '<h1 id="a-alert1--b">A alert(1) &#x26; <code>&#x3C;b></code></h1>',
    );
  });
});

function leads(target: string, from: string): boolean {
  const [file = '', anchor] = target.split('#');
  if (file !== '' && !pages.has(file)) return existsSync(`docs/${file}`);
  return anchor === undefined || pages.get(file === '' ? from : file)!.includes(`id="${decodeURIComponent(anchor)}"`);
}
