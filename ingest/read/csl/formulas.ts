/** Takes formulas past citation-js, which drops the commands that it does not know: one half would become twelve. */
import { mathFunctions, mathSymbols, toScript } from '../../../graph/model/tex-math.ts';

/** With those of packages, and those that Crossref writes for the brackets of HTML tags. */
export const symbols: ReadonlyMap<string, string> = new Map([
  ...mathSymbols,
  ...Object.entries({ leqslant: '≤', geqslant: '≥', less: '<', greater: '>', lt: '<', gt: '>' }),
  ...Object.entries({ slash: '/', ldots: '…', dots: '…', lbrace: '{', rbrace: '}', backslash: '\\' }),
]);

const group = String.raw`(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*`;
const formula = new RegExp(
  String.raw`\\[\\$]|(\$\$?)((?:[^$\\]|\\.){1,300})\1|\\\((.{1,300}?)\\\)|\\ensuremath\s*\{(${group})\}`,
  'gs',
);
const font =
  /\\(?:text(?:rm|it|bf|sf|tt)?|[mh]box|math(?:rm|bf|it|sf|tt)|operatorname|ensuremath|rm|bf|it)(?![a-zA-Z])\s*/g;
/** ASCII is moved here, into a private use area, while citation-js reads the text around it. */
const hidden = 0xf700;

export function hideFormulas(latex: string): string {
  return latex.replace(formula, (all, _, ...forms: (string | undefined)[]) => {
    const tex = (forms[0] ?? forms[1] ?? forms[2])?.replace(/\s+/g, ' ').trim();
    if (tex === undefined) return all;
    return (asUnicode(tex) ?? `$${tex}$`).replace(/[ -~]/g, (char) => String.fromCharCode(hidden + char.charCodeAt(0)));
  });
}

export function showFormulas(text: string): string {
  return text.replace(/[\uf720-\uf77e]/g, (char) => String.fromCharCode(char.charCodeAt(0) - hidden));
}

/** @returns null if something would be lost */
function asUnicode(tex: string): string | null {
  const text = tex
    .replace(font, '')
    .replace(/\\[,;: ]|~/g, ' ')
    .replace(
      /\\(?:up(?!silon|arrow))?([a-zA-Z]+)/g,
      (all, name) => symbols.get(name) ?? (mathFunctions.has(name) ? ` ${name}` : all),
    )
    .replace(/\^(?:\{([∘′*])\}|([∘′*]))/g, (_, braced, bare) => (braced ?? bare).replace('∘', '°'))
    .replace(/([_^]) ?(?:\{+([^{}]*)\}|(.))/g, (all, kind, braced, bare) => toScript(kind, braced ?? bare) ?? all)
    .replace(/\\(?=[%&#])/g, '');
  return /\\.|[_^]/.test(text) ? null : text.replace(/[{}]|(?<=^|\() /g, '');
}
