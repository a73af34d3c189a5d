/** Tells the text of a list from the name of one. Without this check, the whole text would be looked up as one title. */
import { existsSync } from 'node:fs';
import { StemmaError } from '../graph/index.ts';

/** BibTeX, RIS, JSON or XML. */
const bibliography = /^\s*(?:@\w+\s*[{(]|TY {2}- |\[?\s*\{\s*"|<\?xml)/m;
/** A bullet, number, heading, link or DOI. */
const listLine = /^\s*(?:[-*+#]+|\d+[.)]|\[\d+\])\s|https?:\/\/|\b10\.\d{4,}\//;

/** @throws StemmaError `bad-input`; a title that wraps onto a second line passes */
export function refuseListText(name: string): void {
  const lines = name.split('\n').filter((line) => line.trim() !== '');
  const isText =
    bibliography.test(name) || lines.length > 2 || (lines.length === 2 && lines.some((line) => listLine.test(line)));
  if (!isText || /^(?:title|topic):/i.test(name) || existsSync(name)) return;
  throw new StemmaError(
    'bad-input',
    `"${lines[0]!.trim().slice(0, 40)}…" is the text of a list, not its name or a title.`,
    {
      hint: 'In a program, pass { name, text }. On the command line, name its file, or pipe it to: stemma ingest -',
    },
  );
}
