/** Separates thousands with commas: "7,853". `toLocaleString` would load locale data, which delays the page's first drawing. */
export function printNumber(value: number): string {
  return String(value).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
}
