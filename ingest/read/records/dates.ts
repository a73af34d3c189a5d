/** Dates in the spellings of spreadsheets and databases. */
import { months } from '../../../graph/model/months.ts';

/** Year, then month and day as far as they are certain; empty when not even the year is. */
export type DateParts = readonly number[];
export type DateOrder = 'day-first' | 'month-first' | 'unknown';

const yearLast = /^(\d\d?)([./-]) ?(\d\d?)\2 ?(\d{4})(?!\d)/;
const anyYear = /(?<!\d)(?:1[4-9]|20)\d\d(?!\d)/;
const dayMs = 86_400_000;

/** How a column writes 03/04/2019, told from those of its dates that have only one reading. */
export function dateOrderOf(column: readonly string[]): DateOrder {
  const found = column.map((cell) => yearLast.exec(cell)).filter((match) => match !== null);
  const isDayFirst = found.some(([, first, mark]) => Number(first) > 12 || mark === '.');
  const isMonthFirst = found.some(([, , , second]) => Number(second) > 12);
  return isDayFirst === isMonthFirst ? 'unknown' : isDayFirst ? 'day-first' : 'month-first';
}

export function needsDateOrder(cell: string): boolean {
  return yearLast.test(cell);
}

export function readDate(cell: string, order: DateOrder = 'unknown'): DateParts {
  // A year that was formatted as a number: "2,019", "2019.00".
  const text = cell.normalize('NFKC').replace(/^([12])[,.' ’]?(\d{3})(?:[.,]0+)?$/, '$1$2');
  if (/^[1-5]\d{4}(?:[.,]\d+)?$/.test(text)) return readDate(serialDate(Number.parseInt(text, 10)));
  const yearFirst =
    /^(\d{4})(\d\d)(\d\d)(?!\d)/.exec(text) ?? /^(\d{4})[./年-](\d\d?)(?:[./月-](\d\d?))?(?!\d)/.exec(text);
  if (yearFirst !== null) return validParts(yearFirst.slice(1));
  const [, first, , second, last] = yearLast.exec(text) ?? [];
  if (last !== undefined && order !== 'unknown')
    return validParts(order === 'day-first' ? [last, second, first] : [last, first, second]);
  const month = months.indexOf(new RegExp(`(?<![a-z])(?:${months.join('|')})`).exec(text.toLowerCase())?.[0] ?? '');
  return validParts([anyYear.exec(text)?.[0], month + 1, /(?<![\d:])\d\d?(?![\d:])/.exec(text)?.[0]]);
}

/** Spreadsheets count days from 30 December 1899. */
export function serialDate(days: number): string {
  return new Date(Date.UTC(1899, 11, 30) + Math.floor(days) * dayMs).toISOString().slice(0, 10);
}

function validParts(written: readonly (string | number | undefined)[]): DateParts {
  const [year = 0, month = 0, day = 0] = written.map((part) => Number(part ?? 0));
  if (!anyYear.test(String(year))) return [];
  if (month < 1 || month > 12) return [year];
  return day < 1 || day > 31 ? [year, month] : [year, month, day];
}
