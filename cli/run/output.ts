/** What commands write: results on standard output, everything else on standard error. */
import { printable } from '../../app/printable.ts';
import { writeWhole } from '../../ingest/index.ts';

export interface JsonOption {
  readonly json?: boolean;
}

/** Writes text for a person on standard output, with a newline. */
export function print(text: string): void {
  process.stdout.write(printable(`${text}\n`));
}

export function printJson(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

/** Writes the value as one line of JSON if `--json` was given, and else the text. */
export function printResult({ json }: JsonOption, value: unknown, text: string): void {
  if (json === true) printJson(value);
  else print(text);
}

/** Writes lines on standard error. */
export function tell(...lines: readonly string[]): void {
  for (const line of lines) process.stderr.write(printable(`${line}\n`));
}

/** Writes a document unchanged: into the file that `--output` names, or else on standard output. */
export async function writeOutput(text: string, file: string | undefined): Promise<void> {
  if (file === undefined) process.stdout.write(text);
  else await writeWhole(file, text);
}
