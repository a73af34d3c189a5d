/** Typing errors, in the words of a question and in names. */

/** Whether a person who means `right` may have typed `word`. */
export function isMisspelt(word: string, right: string): boolean {
  const errors = typingErrors(word, right);
  return errors !== null && errors > 0;
}

/**
 * How many letters are left out, added, changed or swapped with the next; null if more than a person does who means `right`:
 * one, two in words of eight letters and more, none in words of up to three. Both folded.
 */
export function typingErrors(word: string, right: string): number | null {
  const allowed = allowedErrors(right.length);
  if (word === right) return 0;
  const errors = Math.abs(word.length - right.length) > allowed ? allowed + 1 : distance(word, right, allowed);
  return errors <= allowed ? errors : null;
}

export function allowedErrors(letters: number): number {
  return letters < 4 ? 0 : letters < 8 ? 1 : 2;
}

/** Optimal string alignment: Levenshtein's distance in which swapping two neighbours costs one. Gives up above `most`. */
function distance(a: string, b: string, most: number): number {
  let [beforeLast, last] = [[] as number[], Array.from({ length: b.length + 1 }, (_, at) => at)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1] ? 0 : 1;
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const cheapest = Math.min(last[j]! + 1, row[j - 1]! + 1, last[j - 1]! + same);
      row.push(isSwap ? Math.min(cheapest, beforeLast[j - 2]! + 1) : cheapest);
    }
    if (Math.min(...row) > most) return most + 1;
    [beforeLast, last] = [last, row];
  }
  return last[b.length]!;
}

/** Typing errors of each word; null when the name is another one. */
export function errorsIn(words: readonly string[], name: readonly string[]): readonly number[] | null {
  const errors: number[] = [];
  for (const [at, word] of words.entries()) {
    const count = typingErrors(word, name[at]!);
    if (count === null) return null;
    errors.push(count);
  }
  return errors;
}
