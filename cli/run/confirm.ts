/** Asks before something is removed. */
import { createInterface } from 'node:readline/promises';

/** Asks only at a terminal; elsewhere the answer is no, and a script has to pass `--yes`. */
export async function confirmed(question: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false;
  const prompt = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(?:es)?$/i.test((await prompt.question(`${question} [y/N] `)).trim());
  } finally {
    prompt.close();
  }
}
