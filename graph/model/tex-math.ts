/**
 * Mathematics in titles. A formula is stored as Unicode where that says the same ("CO₂", "k ≤ n"), and otherwise stays TeX
 * between dollar signs, as arXiv and Crossref deliver it.
 */

/** Commands of plain LaTeX's math mode with their characters. Of several for one character, the first is written. */
export const mathSymbols: readonly (readonly [command: string, char: string])[] = `
  alpha α beta β gamma γ delta δ varepsilon ε epsilon ϵ zeta ζ eta η theta θ vartheta ϑ iota ι kappa κ lambda λ mu μ nu ν xi ξ
  pi π varpi ϖ rho ρ varrho ϱ sigma σ varsigma ς tau τ upsilon υ varphi φ phi ϕ chi χ psi ψ omega ω
  Gamma Γ Delta Δ Theta Θ Lambda Λ Xi Ξ Pi Π Sigma Σ Upsilon ϒ Phi Φ Psi Ψ Omega Ω
  leq ≤ le ≤ geq ≥ ge ≥ neq ≠ ne ≠ ll ≪ gg ≫ sim ∼ simeq ≃ approx ≈ cong ≅ equiv ≡ propto ∝ prec ≺ succ ≻ perp ⊥ top ⊤
  pm ± mp ∓ times × div ÷ cdot · circ ∘ bullet ∙ ast ∗ star ⋆ diamond ⋄ diamondsuit ♢ oplus ⊕ otimes ⊗ odot ⊙ mid ∣ parallel ∥
  in ∈ notin ∉ subset ⊂ subseteq ⊆ supset ⊃ supseteq ⊇ cup ∪ cap ∩ setminus ∖ emptyset ∅ forall ∀ exists ∃ wedge ∧ vee ∨ neg ¬
  rightarrow → to → leftarrow ← leftrightarrow ↔ Rightarrow ⇒ Leftarrow ⇐ Leftrightarrow ⇔ mapsto ↦ uparrow ↑ downarrow ↓
  rightleftharpoons ⇌ vdash ⊢ models ⊨ infty ∞ partial ∂ nabla ∇ surd √ sum ∑ prod ∏ int ∫ ell ℓ hbar ℏ aleph ℵ prime ′
  langle ⟨ rangle ⟩ lfloor ⌊ rfloor ⌋ lceil ⌈ rceil ⌉ cdots ⋯ triangle △ angle ∠ sharp ♯ flat ♭`
  .match(/\w+ \S/g)!
  .map((pair) => [pair.slice(0, -2), pair.slice(-1)]);

/** Commands that print their own name. */
export const mathFunctions = new Set('log ln lg exp min max sin cos tan lim det dim deg gcd sup inf'.split(' '));

export const scriptChars = { _: '₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎ₙ', '^': '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿ' } as const;

/** The text as subscript or superscript characters; null where Unicode lacks one. */
export function toScript(kind: keyof typeof scriptChars, text: string): string | null {
  const chars = [...text.replace(/[−–]/g, '-')].map((char) => scriptChars[kind]['0123456789+-=()n'.indexOf(char)]);
  return chars.includes(undefined) ? null : chars.join('');
}

/** Splits text so that the parts at odd places are formulas, without their dollar signs. "$5 or $10" has none. */
export function splitFormulas(text: string): string[] {
  if (!text.includes('$')) return [text];
  const parts: string[] = [];
  let end = 0;
  for (const { 0: all, 2: formula, index } of text.matchAll(/(\$\$?)([^$]{1,300})\1/g)) {
    if (!isFormula(formula!, text[index + all.length] ?? '')) continue;
    parts.push(text.slice(end, index), formula!);
    end = index + all.length;
  }
  return [...parts, text.slice(end)];
}

function isFormula(text: string, next: string): boolean {
  if (/\\[a-zA-Z]{2}|[_^][\w{*+-]/.test(text)) return true;
  return /^(?! )[\w()+\-*/=<>,.|' ]+(?<! )$/.test(text) && !/[a-z]{4}/.test(text) && !/\d/.test(next);
}

/** Characters by TeX command, including commands of packages and those that Crossref writes for the brackets of HTML tags. */
export const symbols: ReadonlyMap<string, string> = new Map([
  ...mathSymbols,
  ...Object.entries({ leqslant: '≤', geqslant: '≥', less: '<', greater: '>', lt: '<', gt: '>' }),
  ...Object.entries({ slash: '/', ldots: '…', dots: '…', lbrace: '{', rbrace: '}', backslash: '\\' }),
]);

const font =
  /\\(?:text(?:rm|it|bf|sf|tt)?|[mh]box|math(?:rm|bf|it|sf|tt)|operatorname|ensuremath|rm|bf|it)(?![a-zA-Z])\s*/g;

/** Replaces the commands and scripts of a formula that Unicode has. */
export function withSymbols(tex: string): string {
  return tex
    .replace(font, '')
    .replace(/\\[,;: ]|~/g, ' ')
    .replace(
      /\\(?:up(?!silon|arrow))?([a-zA-Z]+)/g,
      (all, name) => symbols.get(name) ?? (mathFunctions.has(name) ? ` ${name}` : all),
    )
    .replace(/\^(?:\{([∘′*])\}|([∘′*]))/g, (_, braced, bare) => (braced ?? bare).replace('∘', '°'))
    .replace(/([_^]) ?(?:\{+([^{}]*)\}|(.))/g, (all, kind, braced, bare) => toScript(kind, braced ?? bare) ?? all)
    .replace(/\\(?=[%&#])/g, '');
}

/** A text with its formulas as near as plain text can show them: "W^(1,p)". For display only. */
export function withPlainFormulas(text: string): string {
  const plain = (tex: string): string =>
    withSymbols(
      tex
        .replace(/\\(?:math)?(?:cal|scr|bb|frak|sf)\b\s*|\\Bbb\b\s*/g, '')
        .replace(/\\s([pb])\b\s*/g, (_, kind) => (kind === 'p' ? '^' : '_')),
    )
      .replace(/([_^])\{([^{}]{2,})\}/g, '$1($2)')
      .replace(/[\\{}]| (?=[()])/g, '')
      .trim();
  return splitFormulas(text)
    .map((part, at) => (at % 2 === 1 ? plain(part) : part))
    .join('');
}
