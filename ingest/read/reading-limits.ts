/**
 * Bounds what reading a text may cost by its length, so that a text which was made to cost much costs its sender. The
 * parsers of Markdown, HTML and XML take the square of their input's length, or more, for some that no person writes.
 */
import { createContext, Script } from 'node:vm';
import { StemmaError } from '../../graph/model/errors.ts';

/** Of processor time, in milliseconds: the slowest real lists take a tenth of it for each character. */
const shortestLimit = 1000;
const timePerCharacter = 0.1;
/** Characters that entries may hold for each of the text: one address, heading or abbreviation can stand in thousands of them. Real lists have 5. */
const growth = 50;
const smallestResult = 1_000_000;

/** The grammar's patterns are compiled on first use, which can take the whole limit. So one attempt is not counted. */
let isCold = true;

const room = createContext();
const script = new Script('read()');

/**
 * Returns what `read` returns, which must not wait for anything.
 * @param length characters of the text that it reads
 * @throws StemmaError `too-large` when it takes too long or returns too much
 */
export function readWithinLimits<T extends object>(name: string, length: number, read: () => T): T {
  const result = withinTime(name, shortestLimit + length * timePerCharacter, read);
  if (leftAfter(result, smallestResult + length * growth) === 0)
    throw tooCostly(name, `grows too much when it is read: the limit is ${growth} times its length`);
  return result;
}

/** Only Node's own clock can end a running parser. It does not stop while other programs run: then there is another try with more time. */
function withinTime<T>(name: string, limitMs: number, read: () => T): T {
  for (let wait = limitMs; ; wait *= 3) {
    const before = process.cpuUsage();
    room.read = read;
    try {
      return script.runInContext(room, { timeout: Math.ceil(wait) }) as T;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      const { user, system } = process.cpuUsage(before);
      const isSpent = (user + system) / 1000 >= limitMs * 0.9;
      if (isSpent && isCold) isCold = false;
      else if (isSpent)
        throw tooCostly(
          name,
          `takes too long to read: the limit for its length is ${(limitMs / 1000).toFixed(1)} s of processor time`,
        );
    }
  }
}

/** What is left of `budget` after the characters of all texts in a value; 0 when they are more. */
function leftAfter(value: unknown, budget: number): number {
  if (typeof value === 'string') return Math.max(0, budget - value.length);
  if (typeof value !== 'object' || value === null) return budget;
  let left = budget;
  for (const part of Object.values(value)) {
    if (left === 0) return 0;
    left = leftAfter(part, left);
  }
  return left;
}

function tooCostly(name: string, why: string): StemmaError {
  return new StemmaError('too-large', `${name} ${why}.`, {
    hint: 'No list that people write does: look for a line of thousands of brackets or tags. Else split the file.',
  });
}
