/** Lists that were sent to a server, in files until they are ingested: a server that was stopped goes on with them. */
import { randomUUID } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';

export interface PostedList {
  /** As the sender gave it: the same name later is the same list, edited. */
  readonly name: string;
  readonly text?: string | undefined;
  /** A file's content in base64, instead of a text. */
  readonly bytes?: string | undefined;
  /** Several PDFs in base64, instead of a text. */
  readonly pdfs?: readonly { readonly name: string; readonly bytes: string }[] | undefined;
  /** Several files in base64, each a list of its own; instead of a text. */
  readonly files?: PostedList['pdfs'];
  /** Where the list, or a paper, is to be fetched; instead of a text. */
  readonly url?: string | undefined;
  readonly format?: string | undefined;
  /** Its lines come to those that the list of this name has already. */
  readonly adds?: boolean | undefined;
}

const folderIn = (home: string) => join(home, 'posted');

/** @returns the path of its file */
export async function keepPosted(home: string, list: PostedList): Promise<string> {
  const path = join(folderIn(home), `${new Date().toISOString().replaceAll(':', '-')}-${randomUUID()}.json`);
  await writeWhole(path, JSON.stringify(list));
  return path;
}

export async function readPosted(path: string): Promise<PostedList> {
  return JSON.parse(await readFile(path, 'utf8')) as PostedList;
}

/** Files of lists that are still to be ingested, in the order in which they came. */
export async function postedFiles(home: string): Promise<string[]> {
  const names = await readdir(folderIn(home)).catch(() => []);
  return names
    .filter((name) => /^\d.*\.json$/.test(name))
    .sort()
    .map((name) => join(folderIn(home), name));
}

export async function removePosted(path: string): Promise<void> {
  await rm(path, { force: true });
}
