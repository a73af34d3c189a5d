/** Reads the references of one bibliography in order, with what their context says: repeated authors and italics. */
import type { CitationReading } from '../entry/read-item.ts';
import { withByline } from './byline.ts';
import { readNames } from './names.ts';
import { yearPattern } from './publication.ts';
import { type ReadCitation, readCitation } from './read-citation.ts';
import { bareTitle } from './title-end.ts';

const rule = String.raw`(?:[—―–_─-](?: ?[—―–_─-])+|[⸺⸻]|[—―](?=[.,:]| ?\(?\d{4}[a-z]?[.,):]))`;
/** A rule, several rules for several people, or a word for "the same", in place of the authors. */
export const repeatedAuthors = new RegExp(
  String.raw`^(?:${rule}(?:,? (?:and |& )?${rule})*|(?:Idem|Eadem|IDEM)(?=[.,:]| \()|(?:Ders|Dies|Id)\.(?=[,:]| \(\d))`,
);
/** Stands for the repeated authors while the rest is read. */
const placeholder = { printed: 'Idem, I.', name: 'I. Idem' };
const label = /^(?:\[[^\]]{1,15}\],? ?|\(?\d{1,4}[.)],? ?(?=\D)|\d{1,4},? (?=\p{Lu})|[•·▪◦*] ?)/u;
const dated = new RegExp(
  String.raw`(?<![\w/.=-])${yearPattern}(?!\d)|\bn\. ?d\.|\b(?:in press|forthcoming|to appear|im Druck)\b`,
  'i',
);

export class ReferenceReader {
  #previous: Pick<CitationReading, 'authors' | 'hasMoreAuthors'> = { authors: [] };

  /** @param italics the parts of `raw` that are set in italics */
  read(raw: string, italics: readonly string[] = []): ReadCitation {
    const dash = repeatedAuthors.exec(raw)?.[0];
    const rest = raw.slice(dash?.length).replace(/^\./, '');
    const read = readCitation(dash === undefined ? raw : placeholder.printed + rest, { kind: 'unknown' });
    const [first, ...others] = read.readings.map((reading) => (dash === undefined ? reading : this.#repeat(reading)));
    this.#previous = first!;
    const text = dash === undefined ? read.text : read.text.replace(placeholder.printed, first!.authors.join(', '));
    return { ...read, text, readings: [italics.length === 0 ? first! : withItalics(first!, text, italics), ...others] };
  }

  #repeat(reading: CitationReading): CitationReading {
    const { authors, hasMoreAuthors } = this.#previous;
    const added = reading.authors.filter((name) => name !== placeholder.name);
    return { ...reading, authors: [...authors, ...added], ...(hasMoreAuthors && { hasMoreAuthors }) };
  }
}

/** Without its number or bullet: "[12]", "3.", also where no space follows. */
export function withoutLabel(text: string): string {
  return text.replace(label, '');
}

export function hasDate(text: string): boolean {
  return dated.test(text);
}

/** Whether a text without label opens with authors, and they are not the subject of a sentence. */
export function opensWithAuthors(text: string): boolean {
  if (repeatedAuthors.test(text)) return true;
  const names = withByline(text, readNames(text));
  if (names === null || names.evidence < (/^\p{Script=Han}/u.test(text) ? 0.3 : 1)) return false;
  const rest = text.slice(names.end);
  const isSentence = /^,? (?:\(\d{4}[^()]{0,12}\),? )?\p{Ll}{2,} \p{Ll}/u.test(rest);
  return !isSentence && /\p{L}{2}/u.test(rest) && /[.,:(]|\d{4}/.test(text.slice(names.end - 1, names.end + 5));
}

/** Italics at the title's start are the title of a book. Behind the title, or before a volume, they are the venue. */
function withItalics(reading: CitationReading, text: string, italics: readonly string[]): CitationReading {
  const { title } = reading;
  const start = title === '' ? -1 : text.indexOf(title);
  if (start < 0) return reading;
  const isQuoted = /[“"„«‘'] ?$/.test(text.slice(0, start));
  for (const italic of italics.map(bareTitle).filter((part) => /\p{L}{2}/u.test(part))) {
    const at = text.startsWith(italic, start) ? start : text.lastIndexOf(italic);
    if (at < start) continue;
    const [before, after] = [text.slice(start, at), text.slice(at + italic.length)];
    const isClosed = /^(?:[.,;]| [([\d]|$)/.test(after) || /[?!]$/.test(italic);
    if (at === start) {
      // The name of a species can open a title.
      if (!isQuoted && isClosed)
        return { ...reading, title: italic, venue: italic.length > title.length ? null : reading.venue };
    } else if (at >= start + title.length) {
      const isNext = /^[^\p{L}\d]*(?:[Ii]n:? (?:.{0,200}\b[Ee]ds?\.\)?[,:]? )?)?$/u.test(before.slice(title.length));
      return isNext ? { ...reading, venue: journalOf(italic, after) } : reading;
    } else if (!isQuoted && /^\.?,? ?[A-Z]?\d/.test(after) && (/[.,?!] ?$/.test(before) || !title.includes(italic))) {
      return { ...reading, title: bareTitle(before), venue: journalOf(italic, after) };
    }
  }
  return reading;
}

/** APA style sets the volume in italics too. The last full stop stays if other words are abbreviated. */
function journalOf(italic: string, after: string): string {
  const name = italic.replace(/,? (?:[Vv]ol\. ?)?\d+$/, '');
  return name.includes('. ') && name === italic && after.startsWith('.') ? `${name}.` : name;
}
