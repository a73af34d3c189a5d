/** Caches a pure function of one text. The cache starts anew when it is full, so a long run cannot fill the memory. */
export function memoize<T>(compute: (text: string) => T, maxEntries = 10_000): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const cached = known.get(text);
    if (cached !== undefined) return cached;
    if (known.size >= maxEntries) known.clear();
    const result = compute(text);
    if (text.length <= 1000) known.set(text, result);
    return result;
  };
}
