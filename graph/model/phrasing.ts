/** Small parts of English sentences, for messages, answers and the page. */
import { printNumber } from './print-number.ts';

/** Returns the form of a word that goes with a count: "paper" or "papers", "is" or "are". */
export function plural(count: number, one: string, several = `${one}s`): string {
  return count === 1 ? one : several;
}

/** Returns a count with its noun: "1 paper", "7,853 papers". */
export function counted(count: number, one: string, several?: string): string {
  return `${printNumber(count)} ${plural(count, one, several)}`;
}

/** Lists all names: "a, b and c". */
export function allOf(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Lists at most `max` names and counts the rest: "a, b, c and 4 more". */
export function someOf(names: readonly (string | number)[], max = 5): string {
  const rest = names.length - max;
  return names.slice(0, max).join(', ') + (rest > 0 ? ` and ${printNumber(rest)} more` : '');
}

/** Puts the first letter in upper case. */
export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
