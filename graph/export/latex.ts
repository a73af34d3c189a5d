/**
 * Text as LaTeX that pdflatex prints without packages. TeX's special characters are escaped; accents, symbols and single Greek
 * letters become commands; formulas stay formulas. Words in other scripts stay UTF-8, since no command is known everywhere.
 */
import { mathFunctions, mathSymbols, scriptChars, splitFormulas } from '../model/tex-math.ts';

// Commands end in {} so that a following letter or space stays text. Braces by name: BibTeX counts even escaped ones.
const commands: Readonly<Record<string, string>> = {
  ...Object.fromEntries(mathSymbols.toReversed().map(([command, char]) => [char, `$\\${command}$`])),
  '\\': '\\textbackslash{}',
  '{': '\\textbraceleft{}',
  '}': '\\textbraceright{}',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
  '`': '\\textasciigrave{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '|': '\\textbar{}',
  '&': '\\&',
  '%': '\\%',
  $: '\\$',
  '#': '\\#',
  _: '\\_',
  '\u00a0': '~',
  '–': '--',
  '—': '---',
  '“': '``',
  '”': "''",
  '‐': '-',
  '‑': '-',
  '‒': '--',
  '―': '---',
  '−': '$-$',
  '★': '$\\star$',
  '⁄': '/',
  ʼ: "'",
  '′': "$'$",
  '″': "$''$",
  '∆': '$\\Delta$',
  '⋅': '$\\cdot$',
  '⩽': '$\\leq$',
  '⩾': '$\\geq$',
  ß: '{\\ss}',
  æ: '{\\ae}',
  Æ: '{\\AE}',
  œ: '{\\oe}',
  Œ: '{\\OE}',
  ø: '{\\o}',
  Ø: '{\\O}',
  ł: '{\\l}',
  Ł: '{\\L}',
};

const accents: Readonly<Record<string, string>> = {
  '\u0300': '`',
  '\u0301': "'",
  '\u0302': '^',
  '\u0303': '~',
  '\u0304': '=',
  '\u0306': 'u',
  '\u0307': '.',
  '\u0308': '"',
  '\u030a': 'r',
  '\u030b': 'H',
  '\u030c': 'v',
  '\u0323': 'd',
  '\u0327': 'c',
  '\u0328': 'k',
};

/** Runs of characters that pdflatex cannot print as UTF-8, even with the font encoding T1. */
export const beyondPdflatex = /[^\t-~¡-ĥĨ-ķĹ-ľŁ-ňŊ-ťŨ-žȘ-ț‐-—‘-‚“-„†-•…‰‹›€™]+/gu;

/** One line, composed letters, without control characters: the form in which text is exported in every format. */
export function plainLine(text: string): string {
  if (!/[^ -~]| {2}/.test(text)) return text.trim();
  return text
    .normalize('NFC')
    .replace(/[\p{Cc}\p{Co}\p{Cs}\p{Zl}\p{Zp}]+/gu, ' ')
    .replace(/ {2,}/g, ' ')
    .trim();
}

/** The text as LaTeX, to stand between the braces of a BibTeX field. */
export function toLatex(text: string): string {
  if (!/[^a-zA-Z\d .,:;()/]/.test(text)) return text;
  return splitFormulas(text)
    .map((part, at) => (at % 2 === 0 ? escaped(part) : formula(part)))
    .join('');
}

// A Greek letter by itself is a symbol; a word of them is Greek, and stays together.
const piece = new RegExp(
  String.raw`\p{Script=Greek}[\p{Script=Greek}\p{M}]{2,}|[${scriptChars._}]+|[${scriptChars['^']}]+|[a-zA-Zı]\p{M}+|.`,
  'gsu',
);

function escaped(text: string): string {
  let latex = '';
  let last = '';
  for (const chars of text.replace(/[\u00ad\u200b\u2060\ufeff]/g, '').match(piece) ?? []) {
    const next = commands[chars] ?? (/^[ -~]$/.test(chars) ? chars : special(chars));
    // Two hyphens, apostrophes, backquotes or dollar signs in a row read as one sign.
    if ("-'`$".includes(next[0]!) && last.endsWith(next[0]!)) latex += '{}';
    latex += next;
    last = next;
  }
  return latex;
}

function special(chars: string): string {
  const plain = chars.normalize('NFKC');
  for (const [kind, all] of Object.entries(scriptChars))
    if (all.includes(chars[0]!)) return `$${kind}{${plain.replaceAll('−', '-')}}$`;
  const composed = chars.replace(/^ı(?=.)/, 'i').normalize('NFC');
  if (composed.search(beyondPdflatex) < 0) return accented(composed);
  // Ligatures, narrow spaces, Roman numerals and mathematical alphabets.
  const hasPlainForm = plain !== chars && !/[\u3000-\ud7ff\uff00-\uffef]/.test(chars);
  return hasPlainForm ? escaped(plain) : chars;
}

function accented(char: string): string {
  const [letter = '', ...marks] = char.normalize('NFD');
  if (!/[a-z]/i.test(letter) || !marks.every((mark) => mark in accents)) return char;
  return marks.reduce((inner, mark) => `{\\${accents[mark]!.replace(/\w/, '$& ')}${inner}}`, letter);
}

/** Writes rarer letters, such as those of Vietnamese, with commands too. For classic BibTeX only: biber garbles them. */
export function withRareAccents(latex: string): string {
  return /[^ -~]/.test(latex) ? latex.replace(/\p{Script=Latin}\p{M}*/gu, accented) : latex;
}

const withArgument =
  `frac sqrt hat widehat bar overline underline tilde widetilde vec dot ddot check mbox emph textrm textit textbf
  textsf texttt textsc mathrm mathit mathbf mathsf mathtt mathcal pmod`.split(/\s+/);
const known = new Set([
  ...mathSymbols.map(([command]) => command),
  ...mathFunctions,
  ...withArgument,
  ...'ldots dots quad over choose bmod not dagger backslash lbrace rbrace cal rm bf it'.split(' '),
]);
/** Commands of packages, which a document may not load. */
const substitutes = new Map(
  Object.entries({
    ...{ text: '\\textrm', operatorname: '\\mathrm', dfrac: '\\frac', tfrac: '\\frac', mathscr: '\\mathcal' },
    ...{ mathbb: '\\mathbf', mathfrak: '\\mathbf', boldsymbol: '\\mathbf', bm: '\\mathbf', varvec: '\\mathbf' },
    ...{ leqslant: '\\leq', geqslant: '\\geq', lt: '<', gt: '>', left: '', right: '', ensuremath: '' },
  }),
);
const malformed = new RegExp(
  String.raw`\\(?![a-zA-Z,;:! %&#_|])|(?<!\\)[%&#]|(?:[_^]|\\(?:${withArgument.join('|')}))\s*(?:$|[}_^])|([_^])(?:\w|\{[^{}]*\})\1`,
);

/** Only known commands are written: an unknown one would stop LaTeX or run in the user's document. A broken formula is text. */
function formula(tex: string): string {
  const safe = tex
    .replaceAll('\\{', '\\lbrace ')
    .replaceAll('\\}', '\\rbrace ')
    .replace(/\\([a-zA-Z]+)/g, (all, name) =>
      known.has(name) ? all : (substitutes.get(name) ?? `{\\mathrm{${name}}}`),
    );
  if (malformed.test(safe) || !isBalanced(safe)) return escaped(`$${tex}$`);
  return `$${safe.replace(/[^ -~]/gu, (char) => /^\$(.*)\$$/.exec(escaped(char))?.[1]?.concat(' ') ?? `\\mbox{${escaped(char)}}`)}$`;
}

function isBalanced(tex: string): boolean {
  const rest = tex.replace(/\{[^{}]*\}/g, '');
  return rest === tex ? !/[{}]/.test(tex) : isBalanced(rest);
}
