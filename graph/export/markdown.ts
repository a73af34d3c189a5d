/** Markdown: a reading list, the oldest paper first. `stemma ingest` reads it back. */
import type { StoredPaper } from '../index.ts';
import { addressOf } from '../model/paper-links.ts';
import type { Exported } from './exported.ts';
import { plainLine } from './latex.ts';

export function toMarkdown({ title, papers }: Exported): string {
  const byYear = papers.toSorted((a, b) => (a.year ?? 9999) - (b.year ?? 9999));
  return [`# ${escapeMarkdown(title)}`, '', ...byYear.map(line), ''].join('\n');
}

function line(paper: StoredPaper): string {
  const address = addressOf(paper) ?? paper.url;
  const title = escapeMarkdown(paper.title === '' ? 'Untitled' : paper.title);
  const authors = paper.authors.map(({ name }) => escapeMarkdown(name)).join(', ');
  const venue = paper.venue ?? '';
  const year = paper.year === null || venue.includes(String(paper.year)) ? '' : String(paper.year);
  const printed = [escapeMarkdown(venue), year].filter((part) => part !== '');
  return [
    `- ${address === null ? title : `[${title}](${linkTarget(address)})`}`,
    authors === '' ? '' : `, ${authors}`,
    printed.length === 0 ? '' : `. ${printed.join(', ')}`,
    paper.retracted === true ? '. **Retracted**' : '',
    paper.notes?.adds === undefined ? '' : `. ${escapeMarkdown(paper.notes.adds)}`,
  ].join('');
}

/** Nothing in it is markup, a link, HTML, a formula, or a comment or highlight of Obsidian. */
export function escapeMarkdown(text: string): string {
  return plainLine(text).replace(/[\\`*_[\]<>#|~$]|%(?=%)|(?<=%)%|=(?==)|&(?=[#\w]+;)/g, '\\$&');
}

/** A URL in angle brackets, to stand between the parentheses of a link. */
export function linkTarget(url: string): string {
  return `<${url.replace(/[<>\s]/g, encodeURIComponent)}>`;
}
