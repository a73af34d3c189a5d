/** Reads the bibliography of a LaTeX document: BibTeX's `\bibitem`s, in a `.bbl` or a `.tex` file, and biber's `\entry`s. */

import { withoutEmpty } from '../../../graph/model/objects.ts';
import { withJournalNames } from '../bibtex/journal-macros.ts';
import { ReferenceReader } from '../citation/reference-reader.ts';
import { verbatim } from '../csl/bibtex-latex.ts';
import { citationJs } from '../csl/citation-js.ts';
import { latexText } from '../csl/further-fields.ts';
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import { lineCounter } from '../entry/line-counter.ts';
import { type Fields, pickFields } from '../records/fields.ts';
import { recordList } from '../records/record-list.ts';
import { readTextLine } from '../text/plain-text.ts';

export const bbl: TextFormat = {
  endings: ['bbl', 'tex'],
  hasRecords: true,
  detect: (head) => /^[ \t]*(?:\\begin\{thebibliography\}|\\bibitem\b|% \$ biblatex)/m.test(head),
  load: citationJs,
  read(written, { name }) {
    const text = checkBibliographyText(written, name)
      // INSPIRE puts the title into a comment.
      .replace(/^%(``.*,'')[ \t]*$/gm, '$1')
      .replace(/(?<=^|[\s}\]])%.*|(?<!\\)%$/gm, '');
    const starts = [...text.matchAll(/\\(bibitem|entry)(?=\s*[[{])/g)];
    const lineAt = lineCounter(text);
    const reader = new ReferenceReader();
    const records = starts.map(({ 0: command, 1: kind, index }, at) => {
      const [body = ''] = text
        .slice(index + command.length, starts[at + 1]?.index)
        .split(/\\end\s*\{\w*bibliography\}/);
      return { line: lineAt(index), fields: kind === 'entry' ? biberFields(body) : bibitemFields(body, reader) };
    });
    return recordList(records, name);
  },
};

/** As in `\bibinfo{title}{…}` of ACM's, Elsevier's and REVTeX's styles, and in biber's `\field{title}{…}`. */
const fieldNames = {
  title: 'title',
  year: 'year',
  venue: 'journal journaltitle booktitle',
  volume: 'volume',
  issue: 'number',
  pages: 'pages',
  publisher: 'publisher',
};

/** How styles draw the rule that repeats the authors. */
const sameAuthors =
  /^\s*(?:\\(?:bysame|sameauthor|bibnamedash)\b(?:\{\})?|\\leavevmode\s*\\vrule[^,]*pt|\\rule(?:\[[^\]]*\])?\{[^{}]*\}\{[^{}]*\}|(?:---(?:\{\})?)+)/;

function biberFields(body: string): Fields {
  const [, citationKey = '', type = ''] = /^\s*\{([^{}]*)\}\{(\w*)\}/.exec(body) ?? [];
  const people = (role: string) =>
    (argumentsOf(body, String.raw`\\name\{${role}\}\{\d+\}\{[^{}]*\}`)[0] ?? '')
      .split('hash=')
      .slice(1)
      .map((person) => {
        const [prefix, family, given] = ['prefix', 'family', 'given'].map((part) =>
          plain(argumentsOf(person, `\\b${part}=`)[0]),
        );
        return `${prefix} ${family}, ${given};`;
      });
  const verb = (name: string) => new RegExp(String.raw`\\verb\{${name}\}\s*\\verb (\S+)`).exec(body)?.slice(1);
  return {
    ...pickFields(fieldNames, (name) => argumentsOf(body, String.raw`\\field\{${name}\}`).map(plain)),
    ...pickFields({ doi: 'doi', url: 'url', arxiv: 'eprint' }, verb),
    authors: people('author').join(''),
    editors: people('editor').join(''),
    citationKey,
    type,
  };
}

function bibitemFields(item: string, reader: ReferenceReader): Fields {
  const [head = '', citationKey = ''] = /^\s*(?:\[.*?\]\s*)?\{([^{}]*)\}/s.exec(item) ?? [];
  const body = withJournalNames(item.slice(head.length)).replace(sameAuthors, '———');
  const marked = (name: string) => argumentsOf(body, String.raw`\\bibinfo\s*\{${name}\}`).map(plain);
  const links = verbatim(body.replace(/(?<=[}\w])\{(?=.{4})/g, ' {'));
  const blocks = body.split(/\\newblock\b/).map(plain);
  const citation = blocks.join(' ');
  const read = readTextLine(0, citation, reader);
  const found = {
    // Blocks are authors, title, and where it appeared.
    title:
      plain(argumentsOf(body, String.raw`\\showarticletitle`)[0]) ||
      (blocks.length > 2 ? blockTitle(blocks[1]!, read.title) : (emphasizedTitle(body) ?? read.title)),
    authors: [marked('person'), marked('author'), read.authors]
      .find(({ length }) => length > 0)
      ?.map((name) => `${name};`)
      .join(''),
    year: read.year?.toString(),
    venue: read.venue,
    volume: read.reading?.print?.volume,
    issue: read.reading?.print?.issue,
    pages: read.reading?.print?.pages,
    doi: /\b10\.\d{4,9}\/\S+/.exec(links)?.[0],
    arxiv: read.identifiers.arxiv ?? /(?:arxiv\]?:?|abs\/) ?(\d{4}\.\d{4,5})/i.exec(links)?.[1],
    url: links.match(/https?:\/\/[^\s\\]*[^\s\\.,]/g)?.join(' '),
  };
  if (found.authors && read.reading?.hasMoreAuthors) found.authors += 'others';
  return { ...withoutEmpty(found), ...pickFields(fieldNames, marked), citation, citationKey };
}

/** The block of a book goes on with its volume or edition, and that of a web page with its year. */
function blockTitle(block: string, guessed: string): string {
  const isExtended =
    guessed !== '' && block.startsWith(guessed) && /^, (?:vol|pages|chapter|\w* ?\d)/.test(block.slice(guessed.length));
  return isExtended ? guessed : block.replace(/^["“](.*?)[.,]?["”][.,]?$/, '$1').replace(/[.,]$/, '');
}

/** The styles of the AMS and SIAM emphasize the title, between the authors and a journal or publisher. */
function emphasizedTitle(body: string): string | undefined {
  const [, title] =
    /^[^`]*?,\s+(?:\\emph\{|\{\\em\s)((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\},\s+(?:in\s|[A-Z])/.exec(body) ?? [];
  return title === undefined ? undefined : plain(title);
}

/** LaTeX as text, without the commands that bibliography styles wrap around it. */
function plain(latex = ''): string {
  const bare = latex
    .replace(/\\(?:bibinfo|bibfield|href(?:@noop)?|Eprint|BibitemShut|natexlab|BIBforeignlanguage)\s*\{[^{}]*\}/g, '')
    .replace(/\\(?:url|doi|dodoi|doarXiv|showDOI)\s*\{[^{}]*\}|\\penalty-?\d+ ?|\\(?:BIBentry|Bibitem|EndOf)\w+/g, '')
    .replace(/\\hskip[^\\]*\\relax|\\bibnamedelim\w|\\\s|\s+/g, ' ')
    .replace(/\\bibrangedash ?/g, '-');
  return latexText(bare);
}

/** The text in the braces behind each match of a pattern. */
function argumentsOf(text: string, command: string): string[] {
  return [...text.matchAll(new RegExp(String.raw`${command}\s*\{`, 'g'))].map(({ 0: head, index }) => {
    const start = index + head.length;
    let end = start;
    for (let depth = 1; end < text.length; end += text[end] === '\\' ? 2 : 1) {
      depth += Number(text[end] === '{') - Number(text[end] === '}');
      if (depth === 0) break;
    }
    return text.slice(start, end);
  });
}
