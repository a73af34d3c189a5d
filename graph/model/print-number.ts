/** "7,853": `toLocaleString` takes as long for its first number as the page for drawing a hundred papers. */
export function printNumber(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}
