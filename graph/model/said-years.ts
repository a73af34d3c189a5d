/** Returns a range of years as the end of a sentence: " since 2010". Empty if it is open at both ends. */
export function saidYears(from: number | undefined, to: number | undefined): string {
  if (from === undefined) return to === undefined ? '' : ` until ${to}`;
  if (to === undefined) return ` since ${from}`;
  return from === to ? ` in ${from}` : ` from ${from} to ${to}`;
}
