import { messageOf } from '../../../graph/model/errors.ts';
import type { JsonObject } from '../../../graph/model/objects.ts';
import { lineCounter } from '../entry/line-counter.ts';

/** Finds the objects of a JSON list in its text, so that each keeps its line and a broken one does not sink the others. */
export interface JsonElement {
  /** From 1. */
  readonly line: number;
  readonly raw: string;
  /** The parsed object; undefined when it is no JSON. */
  readonly value: JsonObject | undefined;
  /** What the parser says when it is none. */
  readonly problem: string | null;
}

/**
 * The objects of the list that starts at the first `[` at or behind `from` (without a list: the object there, or one object
 * after another as in JSON Lines). Linear; text between the objects is passed over.
 */
export function jsonElements(text: string, from = 0): JsonElement[] {
  const elements: JsonElement[] = [];
  const lineAt = lineCounter(text);
  for (let at = text.indexOf('{', from); at >= 0; ) {
    const end = objectEnd(text, at);
    elements.push(element(text.slice(at, end), lineAt(at)));
    // The list's own end is the end of the entries; what follows (Zotero's collections) is none.
    at = from > 0 && /^\s*\]/.test(text.slice(end, end + 100)) ? -1 : text.indexOf('{', end);
  }
  return elements;
}

function element(raw: string, line: number): JsonElement {
  try {
    return { line, raw, value: parseLoosely(raw), problem: null };
  } catch (error) {
    return { line, raw, value: undefined, problem: messageOf(error) };
  }
}

/** Strings are matched too, so that nothing inside them is replaced. */
const looseSyntax = /("[^"\\]*(?:\\.[^"\\]*)*"?)|(,)(?=\s*[}\]])|NaN|-?Infinity/g;

/** Also accepts Python's `NaN` and `Infinity`, as null, and a comma before a closing bracket. */
function parseLoosely(json: string): JsonObject {
  try {
    return JSON.parse(json);
  } catch {
    return JSON.parse(json.replace(looseSyntax, (_, quoted, comma) => quoted ?? (comma ? ' ' : 'null')));
  }
}

/** How the next object's line begins when each object starts a line; null when they do not. */
function siblingStart(text: string, start: number): string | null {
  const indent = /(?:^|\n)([ \t]*)$/.exec(text.slice(Math.max(0, start - 40), start))?.[1];
  return indent === undefined ? null : `\n${indent}{`;
}

/** Behind the brace that closes the one at `start`; before the next object of the list when there is none. */
function objectEnd(text: string, start: number): number {
  const sibling = siblingStart(text, start);
  let depth = 0;
  let quoted = false;
  for (let at = start; at < text.length; at++) {
    const char = text[at]!;
    if (char === '\n' && sibling !== null && text.startsWith(sibling, at)) return at;
    if (quoted) {
      if (char === '\\') at++;
      // A string does not go over lines: this one was not closed.
      else if (char === '"' || char === '\n') quoted = false;
    } else if (char === '"') quoted = true;
    else if (char === '{') depth++;
    else if (char === '}' && --depth === 0) return at + 1;
  }
  return text.length;
}
