/** A list as the checks see it: each entry with what was read in it, the papers that it means, and its place in the text. */

import type { Edit } from '../../../graph/model/finding.ts';
import type { ReferenceString, StoredPaper } from '../../../graph/model/paper.ts';
import type { ReadingList, StoredEntry } from '../../../graph/model/reading-list.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { listSource } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import { itemsOfStored } from '../review/stored-items.ts';
import { type Witness, witnessesOf } from './witnesses.ts';

export interface CheckedEntry {
  readonly entry: StoredEntry;
  readonly item: ReadItem;
  /** Known papers that it means. */
  readonly papers: readonly StoredPaper[];
  /** The one paper that it names, with what it prints of it; null for none or several. */
  readonly named: { readonly paper: StoredPaper; readonly mention: PaperMention } | null;
}

/** A few words in the ways in which a list may be written. */
export interface Remark {
  readonly markdown: string;
  readonly html: string;
  readonly text: string;
}

export class CheckedList {
  readonly list: ReadingList;
  readonly library: Library;
  /** In the order of the text. */
  readonly entries: readonly CheckedEntry[];
  readonly #lines: readonly string[];
  /** Read at once, because a check rolls the library back before it has ended. */
  readonly #records: ReadonlyMap<string, readonly Witness[]>;

  constructor(library: Library, id: string) {
    const { list, entries } = library.lists.find(id)!;
    const items = itemsOfStored(list);
    const papers = library.papers.find([...new Set(entries.flatMap((entry) => entry.papers))]);
    this.list = list;
    this.library = library;
    this.#lines = list.text.split(/\r?\n/);
    this.#records = new Map([...papers.values()].map((paper) => [paper.id, witnessesOf(library, paper)]));
    this.entries = entries.flatMap((entry) => {
      const item = items.get(entry.key);
      if (item === undefined) return [];
      const meant = [...new Set(entry.papers.flatMap((paper) => papers.get(paper) ?? []))];
      const [paper, mention] = [meant[0], item.mentions[0]];
      const isOne = meant.length === 1 && item.mentions.length === 1 && paper !== undefined && mention !== undefined;
      return [{ entry, item, papers: meant, named: isOne ? { paper, mention } : null }];
    });
  }

  /** @param paper one that an entry means */
  recordsOf(paper: string): readonly Witness[] {
    return this.#records.get(paper) ?? [];
  }

  /** How the reference lists of papers print it, at most so many. */
  stringsTo(paper: string, limit: number): ReferenceString[] {
    return this.library.papers
      .referencesTo(paper, { limit })
      .filter(({ record }) => !record.startsWith(`${listSource}:`));
  }

  /** The change of one place in an entry's lines; none when the words stand there never or more than once. */
  edit({ entry }: CheckedEntry, find: string, put: string): Edit[] {
    const places = this.#linesOf(entry).filter((line) => this.#lines[line - 1]!.includes(find));
    const [line] = places;
    if (line === undefined || places.length > 1) return [];
    const text = this.#lines[line - 1]!;
    return text.indexOf(find) === text.lastIndexOf(find) ? [{ line, find, put }] : [];
  }

  /** The same for all places of an address, which may also stand below the list, where Markdown defines it. */
  editAddress(address: string, put: string): Edit[] {
    return this.#lines.flatMap((text, at) => {
      const places = text.split(address);
      // Not the beginning of a longer address.
      const isWhole = places.length === 2 && !/^[\w/?#&=%.-]*[\w/]/.test(places[1]!);
      return isWhole ? [{ line: at + 1, find: address, put }] : [];
    });
  }

  /** A remark in brackets behind the first link of an entry, or else at the end of its first line. */
  editAfterTitle(checked: CheckedEntry, remark: Remark): Edit[] {
    if (this.list.format !== 'markdown' && this.list.format !== 'text') return [];
    for (const { url } of checked.item.links) {
      const link = `](${url})`;
      const edits = this.edit(checked, link, `${link} (${remark.markdown})`);
      if (edits.length > 0) return edits;
    }
    const text = this.#lines[checked.entry.line - 1]!.trimEnd();
    if (text === '') return [];
    const [, before = '', after = ''] = /^(.*?<\/a>)(.*)$/.exec(text) ?? [];
    if (before !== '') return [{ line: checked.entry.line, find: text, put: `${before} (${remark.html})${after}` }];
    // Markdown inside HTML is shown as it stands.
    if (/^\s*</.test(text)) return [];
    const written = this.list.format === 'text' ? remark.text : remark.markdown;
    return [{ line: checked.entry.line, find: text, put: `${text} (${written})` }];
  }

  /** A field more in an entry of BibTeX that does not have it. */
  editField(checked: CheckedEntry, field: string, value: string): Edit[] {
    if (this.list.format !== 'bibtex') return [];
    const lines = this.#linesOf(checked.entry).map((line) => this.#lines[line - 1]!);
    const head = /@\w+\s*[{(][^,]*,/.exec(lines[0] ?? '')?.[0];
    const hasField = lines.some((text) => new RegExp(`(?:^|[,\\s])${field}\\s*=`, 'i').test(text));
    return head === undefined || hasField ? [] : this.edit(checked, head, `${head} ${field} = {${value}},`);
  }

  /** Replaces the value of a BibTeX field, which may take several lines; null removes the field. Abbreviations are left alone. */
  editValue({ entry, item }: CheckedEntry, field: string, latex: string | null): Edit[] {
    const raw = this.list.format === 'bibtex' ? (item.mentions[0]?.raw ?? '') : '';
    const braced = String.raw`\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}`;
    const value = String.raw`${braced}|"(?:[^"{}]|${braced})*"|\d+`;
    const found = new RegExp(String.raw`(?<=,\s*)(${field}\s*=\s*)(?:${value})(\s*,|(?=\s*[})]))`, 'i').exec(raw);
    if (found === null) return [];
    const first = entry.line + raw.slice(0, found.index).split('\n').length - 1;
    const put = latex === null ? '' : `${found[1]!.replace(/\s*\n\s*/g, ' ')}{${latex}}${found[2]!.trim()}`;
    const edits = found[0].split(/\r?\n/).map((find, at) => ({ line: first + at, find, put: at === 0 ? put : '' }));
    return edits.every(({ line, find }) => this.#lines[line - 1]?.split(find).length === 2) ? edits : [];
  }

  /** All lines of an entry that has nothing below it go, neither items nor an explanation; of HTML only an item on one line. */
  removal({ entry }: CheckedEntry): Edit[] {
    if (this.entries.some((other) => other.entry.parent === entry.key)) return [];
    const text = this.#lines[entry.line - 1]!.trim();
    if (text.startsWith('<')) {
      const isWhole = /^<(li|tr)[\s>].*<\/\1>$/.test(text) && text.split(/<(?:li|tr)[\s>]/).length === 2;
      return isWhole ? [{ line: entry.line, find: this.#lines[entry.line - 1]!, put: '' }] : [];
    }
    const lines = this.#linesOf(entry);
    const next = this.#lines.slice(lines.at(-1)).find((line) => line.trim() !== '') ?? '';
    const isExplained = next !== '' && !/^\s*(?:[-*+]\s|\d+[.)]\s|[#<|]|-{3,}|={3,})/.test(next);
    return isExplained ? [] : lines.map((line) => ({ line, find: this.#lines[line - 1]!, put: '' }));
  }

  /** From the entry's first line to the next empty one, or the next entry. */
  #linesOf({ line }: StoredEntry): number[] {
    const next = this.entries.find(({ entry }) => entry.line > line)?.entry.line ?? this.#lines.length + 1;
    const lines = [line];
    for (let at = line + 1; at < next && this.#lines[at - 1]?.trim() !== ''; at++) lines.push(at);
    return lines;
  }
}

export function titleOf({ entry, papers: [paper] }: CheckedEntry): string {
  return shorten(paper === undefined || paper.title === '' ? entry.text : paper.title);
}
