/** Tells the key by which a user cites an entry from the ids that programs give to entries. */
import { fold } from '../../../graph/model/folding.ts';
import { surname } from '../../../graph/model/name-parts.ts';
import type { CslLike } from './citation-js.ts';

/** A line of Zotero's field "Extra", which CSL-JSON has as the note. */
export const pinnedKey = /^[ \t]*(?:citation[ -]key|bibtex):[ \t]*(\S+)[ \t]*$/im;

/** @param id of the entry in its file; it counts if it is made of the first author's name, as Better BibTeX's are */
export function ownKey(item: CslLike, id = '', firstAuthor = ''): string | undefined {
  const stated = pinnedKey.exec(typeof item.note === 'string' ? item.note : '')?.[1] ?? item['citation-key'];
  if (typeof stated === 'string' && stated.trim() !== '') return stated.trim();
  const words = /\p{Ll}/u.test(id) ? fold(surname(firstAuthor)).split(' ') : [''];
  const starts = (name: string): boolean => name.length > 1 && fold(id).replaceAll(' ', '').startsWith(name);
  return starts(words.join('')) || starts(words.at(-1)!) ? id : undefined;
}
