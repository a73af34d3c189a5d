/** LaTeX values around citation-js: made ready for its parser, and made plain text without it where it gives up. */

import { splitFormulas, symbols } from '../../../graph/model/tex-math.ts';
import { withoutFormatting } from '../../titles.ts';
import { withoutInvisible } from '../entry/invisible.ts';
import { knownCommands } from './citation-js.ts';
import { hideFormulas, showFormulas } from './formulas.ts';

// Commands that citation-js does not know, and what they print.
const signs: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...symbols].filter(([, char]) => !'{}\\'.includes(char))),
  aa: 'å',
  AA: 'Å',
  emdash: '—',
  endash: '–',
  pounds: '£',
  S: '§',
  P: '¶',
  sqrt: '√',
  log: 'log',
  ln: 'ln',
  min: 'min',
  max: 'max',
};
/** Stands for a backslash that is text, until the commands are gone. */
const backslash = '\uf6ff';
// Commands whose argument orders bibliographies and is never printed.
const unprinted = /\\(?:noopsort|noop|sortkey|SortNoop|vphantom|hspace|vspace|label|citep?)\*?\s*\{[^{}]*\}/g;

/**
 * The same text to a reader, without what trips citation-js's parser: formulas, commands that it does not know
 * (`\mathcal{O}` as `{O}`, `\LaTeX` as `LaTeX`, `\protect` as nothing), an unmatched `$`.
 */
export function prepareLatex(value: string): string {
  if (!/[\\$%]/.test(value)) return value;
  const known = knownCommands();
  // The American Physical Society writes each accent twice, for math and for text.
  const text = hideFormulas(value.replace(/\\ifmmode.{0,80}?\\else\s*(.{0,80}?)\\fi(?![a-z])(?:\{\}| )?/g, '{$1}'))
    .replace(unprinted, '')
    .replace(/\\textbackslash(?![a-zA-Z])(?:\{\}| )?/g, backslash)
    // An accent on a dotless i or j is that letter with its accent.
    .replace(/(\\(?:["'`^~=.]|[uvHrck](?![a-zA-Z])))\s*(?:\{\\([ij])\s*\}|\\([ij])(?![a-zA-Z]))/g, '$1{$2$3}')
    .replace(/\\[-/*]/g, '')
    .replace(/\\(?:ensuremath|text|mbox|hbox|mathrm|mathbf|mathit|mathsf|mathbb|mathcal|operatorname)\b\s*/g, '')
    .replace(/\\([a-zA-Z]+)\*?(\s*)/g, (all, name: string, space: string) => {
      if (known.has(name) || name === 'begin' || name === 'end') return all;
      if (Object.hasOwn(signs, name)) return `${signs[name]}${/^[a-z]/.test(signs[name]!) ? space : ''}`;
      return /^[A-Z]|TeX$/.test(name) ? `${name}${space}` : '';
    });
  return text.replace(/(?<!\\)\$/g, '\\$');
}

/** Not the backslashes of "A\B" and "C:\Users". */
const command = /(?:(?<![\p{L}\d:)])\\|\\(?=[a-z]+\{))([A-Za-z]{2,}) ?/gu;

/** citation-js's rich text as plain text: no tags, no commands outside formulas, single spaces. */
export function plainText(text: string): string {
  const plain = withoutFormatting(withoutInvisible(showFormulas(text)));
  if (!/[\\\uf6ff]/.test(plain)) return plain;
  return splitFormulas(plain)
    .map((part, at) => (at % 2 === 1 ? `$${part}$` : part.replace(command, '$1 ')))
    .join('')
    .replaceAll(backslash, '\\')
    .trim();
}

/** LaTeX as text without its parser: commands and braces dropped, accents left out. For values that cannot be parsed. */
export function strippedLatex(value: string): string {
  return value
    .replace(/\\["'`^~=.][{\s]*(\p{L})/gu, '$1')
    .replace(/\\[a-zA-Z]+\*?\s*/g, '')
    .replace(/\\(.)/g, '$1')
    .replace(/[{}$]/g, '')
    .replace(/~/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Addresses and identifiers are not LaTeX, but people escape them as if they were. */
export function verbatim(value: string): string {
  if (!/[\\{}]/.test(value)) return value.trim();
  return value
    .replace(/\\url\s*\{([^{}]*)\}/g, ' $1 ')
    .replace(/\\href\s*\{([^{}]*)\}/g, ' $1 ')
    .replace(/\\([_%&#~$])/g, '$1')
    .replace(/\{\\textasciitilde\s*\}|\\textasciitilde\s?(?:\{\})?|\\~(?:\{\})?/g, '~')
    .replace(/[{}]/g, '')
    .trim();
}
