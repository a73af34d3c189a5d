/** Where things stand in a JSON text that people edit, so that messages can name the line. */
import { type JSONVisitor, visit } from 'jsonc-parser';

export interface JsonPlaces {
  /** Line (from 1) of each member of an object and each element of an array, by path. */
  readonly lines: ReadonlyMap<string, number>;
  /** Members that stand twice in their object; the last one counts. */
  readonly repeated: readonly { readonly path: readonly string[]; readonly line: number }[];
}

export function pathKey(...path: readonly (string | number)[]): string {
  return path.join('\n');
}

/** @param text valid JSON; of anything else the places mean nothing */
export function jsonPlaces(text: string): JsonPlaces {
  const lines = new Map<string, number>();
  const repeated: { path: readonly string[]; line: number }[] = [];
  const onElement = (line: number, path: readonly (string | number)[]) => {
    if (typeof path.at(-1) === 'number') lines.set(pathKey(...path), line + 1);
  };
  walk(text, {
    onObjectProperty(name, _offset, _length, line, _column, parent) {
      const path = [...parent().map(String), name];
      if (lines.has(pathKey(...path))) repeated.push({ path, line: line + 1 });
      lines.set(pathKey(...path), line + 1);
    },
    onObjectBegin: (_offset, _length, line, _column, path) => onElement(line, path()),
    onArrayBegin: (_offset, _length, line, _column, path) => onElement(line, path()),
    onLiteralValue: (_value, _offset, _length, line, _column, path) => onElement(line, path()),
  });
  return { lines, repeated };
}

/** The line of the first syntax error. */
export function syntaxErrorLine(text: string): number | null {
  let first: number | null = null;
  walk(text, { onError: (_code, _offset, _length, line) => (first ??= line + 1) });
  return first;
}

function walk(text: string, visitor: JSONVisitor): void {
  try {
    visit(text, visitor, { disallowComments: true });
  } catch (error) {
    // The parser is recursive. Messages do without a line number if the nesting exhausts the stack.
    if (!(error instanceof RangeError)) throw error;
  }
}
