/** A title as LaTeX, with braces around acronyms, names and formulas. The case of all other words is left to the style. */
import { splitFormulas } from '../model/tex-math.ts';
import { isOrdinaryWord, isTitleCase } from '../names/proper-names.ts';
import { toLatex } from './latex.ts';

/** @param names words and phrases that are known to be names in this title: "Raft" */
export function toLatexTitle(title: string, names: readonly string[] = []): string {
  const isName = nameTest(title, names);
  let before = '';
  const parts = splitFormulas(title).flatMap((part, place) => {
    if (place % 2 === 1) {
      before += 'x';
      return `{${toLatex(`$${part}$`)}}`;
    }
    return part.split(/([\p{L}\p{M}\p{N}⁺⁻₊₋]+)/u).map((word, at) => {
      const latex = word === ' ' ? word : toLatex(word);
      const isKept = at % 2 === 1 && /\p{Lu}/u.test(word) && isName(word, before);
      before = (before + word).slice(-8);
      // A style would turn `$\Rightarrow$` into `$\rightarrow$`.
      return isKept || /\$\\[A-Z]/.test(latex) ? `{${latex}}` : latex;
    });
  });
  return parts.join('');
}

function nameTest(title: string, names: readonly string[]): (word: string, before: string) => boolean {
  // "Amazon Aurora: …", "X-Engine: …" and "… Apache Hive" name a product.
  const product = /^(?:Amazon |Google |Microsoft |\p{Lu}+-)\p{L}+(?=:)|\bApache \p{L}+|\bI\/Os/gu;
  const known = new Set([...names, ...(title.match(product) ?? [])].flatMap((name) => name.split(/[^\p{L}\p{N}]+/u)));
  const isAllCapitals = !/\p{Ll}/u.test(title) && title.split(' ').length > 3;
  const isSentence = !isTitleCase(title);
  return (word, before) => {
    if (known.has(word)) {
      // "Azure Data Lake: … for Big Data" has the word as part of a name only once.
      if (before !== '' && title.indexOf(word) < title.indexOf(':')) known.delete(word);
      return true;
    }
    if (isAllCapitals) return !isOrdinaryWord(word);
    // Styles keep a capital at the start and after a colon, but not after a quotation mark or the end of a sentence.
    if (/.\p{Lu}|\p{N}/u.test(word) || /(?:[?!]|\p{L}{4}\.) $|^\P{L}$/u.test(before)) return true;
    const isFirst = /(?:^|: |[—–-] |—)\P{L}*$/u.test(before);
    if (word.length === 1) return word !== 'A' || !isFirst;
    return (isSentence && !isFirst) || !isOrdinaryWord(word);
  };
}
