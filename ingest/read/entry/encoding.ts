/** The one decoder for text files that people bring: lists, tables, graphs, `--known` and `.env`. */
import { isUtf8 } from 'node:buffer';
import { createRequire } from 'node:module';

// JabRef writes the first, Emacs and LaTeX users the next two.
const declared =
  /%\s*encoding:\s*([\w-]+)|-\*-.*\bcoding:\s*([\w-]+)|\\usepackage\[(\w+)\]\{inputenc\}|^<\?xml[^>]*encoding=.([\w-]+)/i;
const multiByte = /^(?:gb|big5|euc|shift)/;
const newline = 10;

/**
 * Decodes one file, whole or in pieces that end with a line. It reads UTF-8, and UTF-16 with or without byte order mark.
 * Other bytes are read in the encoding that the file declares, else that its server stated, else that fits them best.
 */
export class FileDecoder {
  /** As far as the pieces so far show. */
  encoding = 'utf-8';
  readonly #stated: string | undefined;
  readonly #unicode: InstanceType<typeof TextDecoder>;

  /** @param start the first bytes of the file */
  constructor(start: Buffer, charset: string | null = null) {
    const head = start.toString('latin1', 0, 1000);
    if (/^(?:\xff\xfe|(?:[\t\n\r -\xff]\0){3})/.test(head)) this.encoding = 'utf-16le';
    if (/^(?:\xfe\xff|(?:\0[\t\n\r -\xff]){3})/.test(head)) this.encoding = 'utf-16be';
    this.#unicode = new TextDecoder(this.encoding);
    this.#stated = legacyLabel(declared.exec(head)?.slice(1).find(Boolean) ?? charset ?? '');
  }

  decode(bytes: Buffer): string {
    if (this.encoding.startsWith('utf-16')) return this.#unicode.decode(bytes, { stream: true });
    if (isUtf8(bytes)) return bytes.toString('utf8', bytes.toString('hex', 0, 3) === 'efbbbf' ? 3 : 0);
    if (this.encoding === 'utf-8') this.encoding = this.#stated ?? guessEncoding(bytes);
    const legacy = legacyDecoder(this.encoding);
    if (multiByte.test(this.encoding)) return legacy(bytes);
    // Line by line: files that were joined or appended to can mix UTF-8 with an older encoding.
    return bytes
      .toString('latin1')
      .replace(/^\xef\xbb\xbf/, '')
      .replace(/[\x80-\xff][^\r\n]*/g, (rest) => {
        const line = Buffer.from(rest, 'latin1');
        return isUtf8(line) ? line.toString() : legacy(line);
      });
  }
}

export function decodeBytes(bytes: Buffer): string {
  return new FileDecoder(bytes).decode(bytes);
}

/** @param onLegacy called at the end if the file was not Unicode */
export async function* decodeStream(
  chunks: AsyncIterable<Buffer>,
  onLegacy?: (encoding: string) => void,
): AsyncGenerator<string> {
  let decoder: FileDecoder | undefined;
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    decoder ??= new FileDecoder(bytes);
    // A very long line is cut before the first byte of a character.
    const end = bytes.lastIndexOf(newline) + 1 || bytes.findLastIndex((byte) => byte >> 6 !== 2) || bytes.length;
    yield decoder.decode(bytes.subarray(0, end));
    rest = bytes.subarray(end);
  }
  if (decoder === undefined) return;
  yield decoder.decode(rest);
  if (!decoder.encoding.startsWith('utf-')) onLegacy?.(decoder.encoding);
}

/** Without `stream`, Node 20 reads Windows-1252 as Latin-1, which turns curly quotes and dashes into control characters. */
function legacyDecoder(encoding: string): (bytes: Buffer) => string {
  const decoder = new TextDecoder(encoding);
  return (bytes) => decoder.decode(bytes, { stream: true });
}

/** Statistics need whole words of another script. Among single accents, the encoding that breaks the fewest words wins. */
function guessEncoding(bytes: Buffer): string {
  const words: string[] = [];
  for (const [word] of bytes.toString('latin1').matchAll(/[A-Za-z]?[\x80-\xff][@-\xff]{0,200}/g)) {
    if (!isUtf8(Buffer.from(word, 'latin1')) && words.push(word) === 2000) break;
  }
  const sample = Buffer.from(words.join(' '), 'latin1');
  if (words.filter((word) => /[\x80-\xff]{3}/.test(word)).length > words.length / 3) {
    const chardet: typeof import('chardet') = createRequire(import.meta.url)('chardet');
    const found = chardet
      .analyse(sample)
      .map(({ name }) => legacyLabel(name))
      .find(Boolean);
    if (found !== undefined) return found;
  }
  const broken = /\p{Cc}|\p{Ll}(?![A-Z])\p{Lu}|\p{Lu}(?![A-Z])\p{Lu}\p{Ll}|\p{L}[‡†‰ƒˆ˜¡-³¶¸-¿]\p{Ll}/gu;
  const faults = (encoding: string) => legacyDecoder(encoding)(sample).match(broken)?.length ?? 0;
  return ['windows-1252', 'windows-1250', 'macintosh'].sort((a, b) => faults(a) - faults(b))[0]!;
}

/** The standard name of an encoding other than Unicode; undefined if Node has none. */
function legacyLabel(name: string): string | undefined {
  const label = name
    .replace(/^iso8859_/i, 'iso-8859-')
    .replace(/^ansinew$/, 'windows-1252')
    .replace(/^applemac$/, 'macintosh');
  try {
    return /^(?:utf|$)/i.test(label) ? undefined : new TextDecoder(label).encoding;
  } catch {
    return undefined;
  }
}
