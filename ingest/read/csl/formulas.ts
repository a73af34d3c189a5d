/** Takes formulas past citation-js, which drops the commands that it does not know: one half would become twelve. */
import { withSymbols } from '../../../graph/model/tex-math.ts';

const group = String.raw`(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*`;
const formula = new RegExp(
  String.raw`\\[\\$]|(\$\$?)((?:[^$\\]|\\.){1,300})\1|\\\((.{1,300}?)\\\)|\\ensuremath\s*\{(${group})\}`,
  'gs',
);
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
  const text = withSymbols(tex);
  return /\\.|[_^]/.test(text) ? null : text.replace(/[{}]|(?<=^|\() /g, '');
}
