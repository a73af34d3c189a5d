import { groupPairs } from '../model/group-by.ts';
import { counted, someOf } from '../model/phrasing.ts';
import { toAscii } from '../names/citation-keys.ts';
import { beyondPdflatex, toLatex } from './latex.ts';

/** Lists keys or lines in a warning. */
export const firstNames = (names: readonly (string | number)[]): string => someOf(names, 8);
/** Lines of fields that styles print. */
const printed = /^ {2}(?!abstract|annot|keywords|url|doi)\w+ = .*/gm;
const unprintable = 'with characters that pdflatex cannot print (use XeLaTeX, LuaLaTeX or --transliterate)';

/** One sentence for each required field that entries lack, and one on entries that pdflatex cannot print. */
export function bibtexWarnings(text: string): string[] {
  const entries = text.split(/^@\w+\{/m).slice(1);
  const faults = entries.flatMap((entry) => faultsOf(entry).map((fault) => [fault, entry.split(',', 1)[0]!] as const));
  return [...groupPairs(faults)].map(
    ([fault, keys]) => `${counted(keys.length, 'entry', 'entries')} ${fault}: ${firstNames(keys)}`,
  );
}

function faultsOf(entry: string): string[] {
  const missing = /^% Missing: (.*)/m.exec(entry)?.[1]?.split(', ') ?? [];
  const isUnprintable = entry.match(printed)?.some((line) => line.search(beyondPdflatex) >= 0);
  return [...missing.map((field) => `without ${field}`), ...(isUnprintable ? [unprintable] : [])];
}

/** Writes in Latin letters what pdflatex cannot print. */
export function transliterated(text: string): string {
  return text.replace(printed, (line) => line.replace(beyondPdflatex, (chars) => toLatex(toAscii(chars))));
}
