/** A job tells all its lines at first, and each again when its paper is found. The server and the page keep the latest of each. */
export function withLines<T extends { readonly key: string; readonly list?: number }>(
  known: readonly T[],
  told: readonly T[],
): T[] {
  const lines = [...known];
  for (const line of told) {
    const at = known.findIndex(({ key, list }) => list === line.list && key === line.key);
    lines[at < 0 ? lines.length : at] = line;
  }
  return lines;
}
