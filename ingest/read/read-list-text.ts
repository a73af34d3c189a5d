/** The one way from a list's text to its entries, whatever its format. */
import { withoutColors } from './entry/invisible.ts';
import type { ReadListResult } from './entry/read-item.ts';
import { detectFormat, type ListFormat, textFormats } from './formats.ts';
import { readWithinLimits } from './reading-limits.ts';

/**
 * Reads a list in the format given, else in the one that its content and name show.
 * @param options.name file name or address, for messages and for the format
 * @throws StemmaError `bad-input` for what is no text, `too-large` also for what takes too long, `not-supported` for formats that are known and not read
 */
export function readListText(
  written: string,
  options: { readonly name: string; readonly format?: ListFormat },
): ReadListResult & { readonly format: ListFormat } {
  const text = withoutColors(written);
  const format = options.format ?? detectFormat(text, options.name);
  const { name } = options;
  const { load, read } = textFormats[format];
  load?.();
  const list = readWithinLimits(name, text.length, () => read(text, { name }));
  if (format !== 'text' || !/\.(?:rst|adoc|asciidoc|tex)$/i.test(name)) return { ...list, format };
  const warning = `${name} was read as plain text, so its markup can end up in titles. Convert it to Markdown first, for example with pandoc.`;
  return { ...list, format, warnings: [warning, ...list.warnings] };
}
