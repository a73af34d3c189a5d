/** Extracts text with PDFium, compiled to WebAssembly. Its calls are synchronous: run them in a worker thread. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { type Glyph, type Page, type TextStyle, toLines } from './lines.ts';
import { isPdf, maxPdfPages, type PdfFault } from './pdf-paper.ts';

export interface PdfText {
  /** From the file's metadata, which is often wrong. */
  readonly statedTitle: string;
  /** When the file was made. */
  readonly createdYear: number | null;
  readonly pages: readonly Page[];
}

type FunctionName =
  | 'malloc'
  | 'free'
  | `FPDFPage_${'CountObjects' | 'GetObject'}`
  | `FPDF_${'LoadMemDocument' | 'CloseDocument' | 'GetLastError' | 'GetMetaText' | 'GetPageCount'}`
  | `FPDF_${'LoadPage' | 'ClosePage' | 'GetPageBoundingBox' | 'GetPageWidthF' | 'GetPageHeightF'}`
  | `FPDFText_${'LoadPage' | 'ClosePage' | 'CountChars' | 'GetUnicode' | 'GetTextObject'}`
  | `FPDFText_${'GetCharOrigin' | 'GetLooseCharBox' | 'GetMatrix' | 'GetFontSize'}`;

/** The module's own exports: the package's wrappers check their arguments, which costs more than the calls do. */
type Exports = Record<FunctionName, (...values: number[]) => number> & { memory: { buffer: ArrayBuffer } };

const passwordError = 4;
const scratchBytes = 1024;

export class Pdfium {
  readonly #api: Exports;
  /** Where PDFium writes the results of calls. */
  readonly #scratch: number;

  private constructor(api: Exports) {
    this.#api = api;
    this.#scratch = api.malloc(scratchBytes);
  }

  static async load(): Promise<Pdfium> {
    const { init } = await import('@embedpdf/pdfium');
    const wasmBinary = await readFile(createRequire(import.meta.url).resolve('@embedpdf/pdfium/pdfium.wasm'));
    const module = await init({ wasmBinary, print() {}, printErr() {} });
    module.PDFiumExt_Init();
    return new Pdfium(module.pdfium.wasmExports as unknown as Exports);
  }

  /** WebAssembly memory grows and never shrinks. */
  get memoryBytes(): number {
    return this.#api.memory.buffer.byteLength;
  }

  extract(bytes: Uint8Array): PdfText | PdfFault {
    const fault = faultOfBytes(bytes);
    if (fault !== null) return fault;
    const api = this.#api;
    const copy = api.malloc(bytes.length);
    new Uint8Array(api.memory.buffer).set(bytes, copy);
    const document = api.FPDF_LoadMemDocument(copy, bytes.length, 0);
    try {
      if (document === 0) return api.FPDF_GetLastError() === passwordError ? 'password' : 'damaged';
      const length = api.FPDF_GetPageCount(document);
      if (length > maxPdfPages) return 'too-long';
      const pages = Array.from({ length }, (_, index) => this.#page(document, index)).filter((page) => page !== null);
      if (pages.length === 0 || pages.length < length) return 'damaged';
      const createdYear = Number(/\d{4}/.exec(this.#metadata(document, 'CreationDate'))) || null;
      return { statedTitle: this.#metadata(document, 'Title'), createdYear, pages };
    } finally {
      api.FPDF_CloseDocument(document);
      api.free(copy);
    }
  }

  #metadata(document: number, name: string): string {
    const [key, value, room] = [this.#scratch, this.#scratch + 16, scratchBytes - 16];
    Buffer.from(this.#api.memory.buffer).write(`${name}\0`, key);
    const length = this.#api.FPDF_GetMetaText(document, key, value, room);
    return length > room ? '' : Buffer.from(this.#api.memory.buffer).toString('utf16le', value, value + length - 2);
  }

  #page(document: number, index: number): Page | null {
    const api = this.#api;
    const page = api.FPDF_LoadPage(document, index);
    if (page === 0) return null;
    const text = api.FPDFText_LoadPage(page);
    api.FPDF_GetPageBoundingBox(page, this.#scratch);
    const bounds = new Float32Array(api.memory.buffer, this.#scratch, 4).slice();
    const [width, height] = [api.FPDF_GetPageWidthF(page), api.FPDF_GetPageHeightF(page)];
    const objects = new Set<number>();
    for (let at = api.FPDFPage_CountObjects(page); at-- > 0; ) objects.add(api.FPDFPage_GetObject(page, at));
    const lines = toLines(this.#glyphs(text, bounds, objects), index + 1, width);
    api.FPDFText_ClosePage(text);
    api.FPDF_ClosePage(page);
    return { width, height, lines };
  }

  /** In the order of the content stream, each measured along its own writing direction. */
  #glyphs(text: number, bounds: Float32Array, pageObjects: ReadonlySet<number>): Glyph[] {
    const api = this.#api;
    const glyphs: Glyph[] = [];
    let box = new Float32Array(0);
    let style: TextStyle | undefined;
    let object = 0;
    let isSpaced = false;
    for (let at = 0, count = api.FPDFText_CountChars(text); at < count; at++) {
      const code = api.FPDFText_GetUnicode(text, at);
      const owner = code === 32 || code === 160 ? 0 : api.FPDFText_GetTextObject(text, at);
      if (owner === 0) {
        // PDFium also inserts line breaks, around superscripts too. Positions decide those.
        isSpaced ||= code >= 32;
        continue;
      }
      if (owner !== object || style === undefined) style = this.#style(text, at, bounds, !pageObjects.has(owner));
      object = owner;
      api.FPDFText_GetLooseCharBox(text, at, this.#scratch);
      // A view is emptied when the memory grows.
      if (box.length === 0) box = new Float32Array(api.memory.buffer, this.#scratch, 4);
      const side = (4 - style.turns) % 4;
      const sign = style.turns < 2 ? 1 : -1;
      const left = sign * (box[side]! - bounds[side]!);
      glyphs.push({ code, left, right: sign * (box[(side + 2) % 4]! - bounds[side]!), style, isSpaced });
      isSpaced = false;
    }
    return glyphs;
  }

  /** @param bounds left, top, right and bottom of the page */
  #style(text: number, at: number, bounds: Float32Array, isEmbedded: boolean): TextStyle {
    const api = this.#api;
    api.FPDFText_GetMatrix(text, at, this.#scratch);
    api.FPDFText_GetCharOrigin(text, at, this.#scratch + 24, this.#scratch + 32);
    const view = new DataView(api.memory.buffer, this.#scratch);
    const fontSize = api.FPDFText_GetFontSize(text, at);
    const angle = Math.atan2(view.getFloat32(4, true) * fontSize, view.getFloat32(0, true) * fontSize);
    const turns = Math.round(angle / (Math.PI / 2)) & 3;
    const isUpright = turns % 2 === 0;
    return {
      turns,
      isEmbedded,
      size: Math.abs(fontSize * view.getFloat32(isUpright ? 12 : 8, true)),
      baseline: Math.abs(bounds[(5 - turns) % 4]! - view.getFloat64(isUpright ? 32 : 24, true)),
      isDiagonal: Math.abs(Math.sin(2 * angle)) > 0.3,
    };
  }
}

function faultOfBytes(bytes: Uint8Array): PdfFault | null {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (buffer.length === 0) return 'empty';
  if (!isPdf(buffer))
    return /<(?:!doctype html|html|head|body)\b/i.test(buffer.toString('latin1', 0, 4096)) ? 'html' : 'not-pdf';
  // PDFium opens half of a linearized file without complaint. In a whole file, no object follows the last trailer.
  const trailer = Math.max(buffer.lastIndexOf('%%EOF'), buffer.lastIndexOf('startxref'));
  return trailer < 0 || buffer.includes(' 0 obj', trailer) ? 'truncated' : null;
}
