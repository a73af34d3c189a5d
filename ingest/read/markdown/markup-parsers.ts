/** Loads the parsers of Markdown and HTML on first use: they are some 200 modules, and questions need none of them. */
import { createRequire } from 'node:module';

let loaded: ReturnType<typeof load> | undefined;

export function markupParsers() {
  return (loaded ??= load());
}

function load() {
  const require = createRequire(import.meta.url);
  const { unified }: typeof import('unified') = require('unified');
  const { default: remarkParse }: typeof import('remark-parse') = require('remark-parse');
  const { default: remarkGfm }: typeof import('remark-gfm') = require('remark-gfm');
  const { default: rehypeParse }: typeof import('rehype-parse') = require('rehype-parse');
  const { toMdast }: typeof import('hast-util-to-mdast') = require('hast-util-to-mdast');
  return {
    markdown: unified().use(remarkParse).use(remarkGfm),
    html: unified().use(rehypeParse),
    htmlFragment: unified().use(rehypeParse, { fragment: true }),
    toMdast,
  };
}
