/** From what a person pasted or dropped to the lists that are sent. */

import { parsePaperIdentifier } from '../../../graph/model/identifiers.ts';
import { checkListSize, maxListBytes } from '../../../graph/model/input-limits.ts';
import type { NewList } from '../../api/adding-client.ts';

/** The list to which papers come that are added one by one. */
export const ownList = 'My papers';
/** So many lines are papers for `ownList`; more are a list of their own. */
const fewLines = 3;
/** Text in which a line alone says nothing: BibTeX, JSON, HTML, RIS, Markdown. */
const structured = /^\s*(?:@\w+\s*[{(]|[[{]\s*["{]|<|TY {2}-|#{1,6} |[-*+] )/;

/** One address is a list or a paper that the server fetches; a few lines are papers; the rest is a list with a name. */
export function givenList(pasted: string, name: string): NewList {
  const text = pasted.trim();
  // The server knows the addresses of papers from those of lists, which keep their own name.
  if (/^https?:\/\/\S+$/i.test(text)) return { name: ownList, url: text, adds: true };
  if (/^\d+$/.test(text)) return { name: ownList, text: parsePaperIdentifier(text) ?? text, adds: true };
  return isFew(text) ? { name: ownList, text, adds: true } : { name, text };
}

/** An identifier leaves nothing to check before it is looked up. A bare number may be a year. */
export function namesOnePaper(text: string): boolean {
  return !/^\d{1,6}$/.test(text) && parsePaperIdentifier(text) !== null;
}

/** Whether the text will be a list of its own, and so needs a name. */
export function needsName(pasted: string): boolean {
  const text = pasted.trim();
  return text !== '' && !/^https?:\/\/\S+$/i.test(text) && !isFew(text);
}

/** Its first heading, else the day and the time: no earlier list is called so. */
export function proposedName(pasted: string, now: Date): string {
  const heading = /^#{1,6} +(.+?)#*\s*$/m.exec(pasted)?.[1];
  const day = now.toLocaleDateString('en', { day: 'numeric', month: 'long' });
  const time = now.toLocaleTimeString('en', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  return heading?.trim().slice(0, 100) ?? `Added on ${day}, ${time}`;
}

function isFew(text: string): boolean {
  return !structured.test(text) && text.split('\n').filter((line) => line.trim() !== '').length <= fewLines;
}

/** What one request can carry beside the names of its files. */
const maxUploadBytes = 0.98 * maxListBytes;

/** Each file is a list, except for PDFs: they go together, in as few requests as their size allows. */
export async function* fileLists(files: readonly File[]): AsyncGenerator<NewList[]> {
  const isPdf = ({ name, size }: File) => /\.pdf$/i.test(name) && size <= maxUploadBytes;
  const batches: File[][] = [];
  let room = -1;
  for (const file of files.filter(isPdf)) {
    if (file.size > room) {
      batches.push([]);
      room = maxUploadBytes;
    }
    batches.at(-1)!.push(file);
    room -= file.size;
  }
  yield Promise.all(files.filter((file) => !isPdf(file)).map(fileList));
  for (const batch of batches) yield [{ name: 'My PDFs', adds: true, pdfs: await Promise.all(batch.map(fileList)) }];
}

/** A file as it is: the server tells its encoding. */
function fileList(file: File): Promise<{ name: string; bytes: string }> {
  return new Promise((resolve, reject) => {
    checkListSize(file.name, file.size);
    const reader = new FileReader();
    reader.onload = () => resolve({ name: file.name, bytes: String(reader.result).replace(/^[^,]*,/, '') });
    reader.onerror = () => reject(new Error(`${file.name} cannot be read.`));
    reader.readAsDataURL(file);
  });
}
