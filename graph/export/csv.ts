/** Tables for spreadsheets and scripts, one of papers and one of citations. `stemma import` reads them back. */
import { citationFields, citationValues, type Exported, paperFields, paperValues, type Values } from './exported.ts';
import { plainLine } from './latex.ts';

export function toCsv({ papers }: Exported): string {
  return table(
    ['id', ...paperFields],
    papers.map((paper) => ({ id: paper.id, ...paperValues(paper) })),
  );
}

export function toCitationsCsv({ citations }: Exported): string {
  return table(
    ['citing', 'cited', ...citationFields],
    citations.map((citation) => ({ ...citationValues(citation), citing: citation.citing, cited: citation.cited })),
  );
}

function table(columns: readonly string[], rows: readonly Values[]): string {
  const lines = [columns, ...rows.map((row) => columns.map((column) => cell(row[column] ?? '')))];
  return lines.map((line) => `${line.join(',')}\r\n`).join('');
}

/** Spreadsheets run text that begins like a formula; an apostrophe before it keeps it text. Reading removes one apostrophe there. */
function cell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = plainLine(value).replace(/^(?='*[=+@-])/, "'");
  return /[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
