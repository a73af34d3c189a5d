/** Finds PDFs without opening them: in folders, and among the attachments that a reference manager's export names. */
import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { StemmaError } from '../../../graph/model/errors.ts';
import type { PaperFile } from '../../../graph/model/paper.ts';
import type { PdfPaper } from '../../read/pdf/pdf-paper.ts';

export interface LocalPdf {
  /** For messages. In a folder, the path below it, with slashes. */
  readonly name: string;
  readonly path: string;
  readonly size: number;
  /** Changes when the file does; null when the file cannot be reached. */
  readonly stamp: string | null;
}

/** Uploaded, piped or downloaded. */
export interface SentPdf {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export type PdfFile = LocalPdf | SentPdf;

export interface ReadPdf {
  /** Of its record. */
  readonly key: string;
  /** For messages. */
  readonly name: string;
  readonly file: PaperFile;
  readonly paper: PdfPaper;
  /** Where it was downloaded. */
  readonly url?: string;
}

const maxFolderPdfs = 10_000;

export function hasPdfEnding(name: string): boolean {
  return /\.pdf$/i.test(name);
}

export async function localPdf(path: string, name = basename(path)): Promise<LocalPdf> {
  const info = await stat(path).catch(() => null);
  const stamp = info?.isFile() ? `${info.size} ${info.mtimeMs} ${info.ctimeMs}` : null;
  return { name, path: resolve(path), size: info?.size ?? 0, stamp };
}

/**
 * The PDFs of a folder by name, then those of its subfolders. Hidden files and folders are skipped; links are followed once.
 * @throws StemmaError `too-large`
 */
export async function folderPdfs(root: string): Promise<LocalPdf[]> {
  const found: LocalPdf[] = [];
  const visited = new Set<string>();
  async function visit(below: string): Promise<void> {
    const folder = await realpath(join(root, below));
    if (visited.has(folder)) return;
    visited.add(folder);
    const names = (await readdir(folder)).filter((name) => !name.startsWith('.') && name !== 'node_modules').sort();
    const subfolders: string[] = [];
    for (const name of names) {
      const info = await stat(join(folder, name)).catch(() => null);
      if (info?.isDirectory()) subfolders.push(`${below}${name}/`);
      // A link whose target is away may lead to PDFs.
      else if (info === null || hasPdfEnding(name)) found.push(await localPdf(join(root, below, name), below + name));
    }
    for (const subfolder of subfolders) if (found.length <= maxFolderPdfs) await visitOrReport(subfolder);
  }
  // A folder that cannot be listed is reported as a file that cannot be read.
  const visitOrReport = (below: string) =>
    visit(below).catch(async () => found.push(await localPdf(join(root, below), below || root)));
  await visitOrReport('');
  if (found.length <= maxFolderPdfs) return found;
  throw new StemmaError('too-large', `${root} has more than ${maxFolderPdfs} PDFs.`, { hint: 'Name its subfolders.' });
}

/** Each format's way of naming a file, and how to get paths from it. */
const attachmentForms: readonly (readonly [RegExp, (value: string) => string[]])[] = [
  [/\bfile\s*=\s*[{"]([^\n]{1,4000}?)[}"]\s*(?:,|\}?\s*$)/gim, bibtexPaths],
  [/^L[14] {2}- (.+)$/gm, (value) => [value]],
  // Zotero RDF, Better BibTeX JSON and Zotero CSV.
  [/rdf:resource="([^"\n]+)"/g, (value) => [value.replaceAll('&amp;', '&').replaceAll('&apos;', "'")]],
  [/"(?:path|localPath)":\s*"([^"\n]+)"/g, (value) => [value.replace(/\\(.)/g, '$1')]],
  [/,"(?:; )?((?:\/|[A-Z]:\\)[^"\n]+)"/g, (value) => value.split('; ')],
];

/** "path;path", or JabRef's and Zotero's "description:path:type;…". */
function bibtexPaths(value: string): string[] {
  return value.split(/(?<!\\);/).map((link) => {
    const parts = link.split(/(?<!\\|(?:^|:)[A-Z]|https?):/);
    return (parts.length >= 3 ? parts[1]! : link).replace(/\{\\([_&])\}|\\([:;\\_&])/g, '$1$2');
  });
}

/**
 * The PDFs that a bibliography on this machine names. Never call it for text that was sent or fetched.
 * @param path of the bibliography. Relative paths start from its folder, or from JabRef's file directory.
 */
export async function attachedPdfs(text: string, path: string): Promise<LocalPdf[]> {
  if (!/\.pdf/i.test(text)) return [];
  const directory = /jabref-meta: fileDirectory[^:]*:([^;\n]+);/.exec(text)?.[1] ?? '';
  const named = attachmentForms
    .flatMap(([form, toPaths]) => [...text.matchAll(form)].flatMap(([, value]) => toPaths(value!)))
    .map((each) => each.trim().replace(/^file:\/\/(?:\/(?=[A-Z]:))?(.*)/, (_, rest) => percentDecoded(rest)))
    // URLs and network shares are not local files.
    .filter((each) => hasPdfEnding(each) && !/^(?:[a-z-]{2,}:)?[/\\]{2}/i.test(each));
  const found: LocalPdf[] = [];
  for (const each of new Set(named)) {
    const file = await localPdf(resolve(dirname(path), directory, each));
    found.push(file.stamp === null ? await localPdf(resolve(dirname(path), each)) : file);
  }
  return found;
}
