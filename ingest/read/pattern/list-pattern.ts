/**
 * Infers where the titles of a list are. Every slot of a record is scored as a title by itself; then the records vote, and a
 * position that holds the best slot in most records wins in the doubtful ones too. Text that repeats is a label.
 */
import { citedIn } from '../citation/tail.ts';
import { linkLabel } from '../links/link-label.ts';
import { hasWords, textOf, tidy } from './content.ts';
import { isOpenEnded, wordsOf } from './phrases.ts';
import { otherField, pieceEnds, type SlotTitle, slotTitle, titleField } from './slot-title.ts';
import { leadsToPaper, type Slot } from './slots.ts';

export interface SlotRecord {
  readonly slots: readonly Slot[];
  /** Records of one shape vote together: items of one depth, paragraphs, rows under the same header. */
  readonly shape: string;
  /** The header of its table. */
  readonly columns?: readonly string[];
}

export interface TitleCandidate extends SlotTitle {
  /** Index of its slot. */
  readonly at: number;
  /** Its place in the pattern: shape, column, and the markup of and before the slot. */
  readonly position: string;
  /** The score of its text with that of its markup and place. */
  readonly weight: number;
}

const minRepeats = 3;
const maxLabelWords = 4;
/** Later slots of a record are not considered. */
const maxSlots = 400;
const markWeights = { link: 1.5, quote: 1.5, bold: 1.2, italic: 0.3, plain: 0, code: -1, gap: 0 } as const;
/** What a position gains when it wins every vote. */
const voteWeight = 2;

export class ListPattern {
  readonly #repeated: ReadonlySet<string>;
  readonly #titles = new Map<string, SlotTitle | null>();
  readonly #candidates = new WeakMap<readonly Slot[], TitleCandidate[]>();
  readonly #votes = new Map<string, { seen: number; won: number }>();

  constructor(records: readonly SlotRecord[]) {
    this.#repeated = repeatedTexts(records);
    for (const record of records) {
      const candidates = this.candidates(record);
      const winner = best(candidates, ({ weight }) => weight);
      for (const position of new Set(candidates.map((each) => each.position))) {
        const { seen, won } = this.#votes.get(position) ?? { seen: 0, won: 0 };
        this.#votes.set(position, { seen: seen + 1, won: won + Number(position === winner?.position) });
      }
    }
  }

  readonly isRepeated = (text: string): boolean => this.#repeated.has(labelForm(text));

  /** The slot that is most likely the record's title; null when none can be one. */
  title(record: SlotRecord): TitleCandidate | null {
    return best(this.candidates(record), ({ weight, position }) => {
      const { seen, won } = this.#votes.get(position) ?? { seen: 0, won: 0 };
      return weight + (voteWeight * won) / (seen + minRepeats);
    });
  }

  /** Whether a slot says what a link is, rather than what it is called: "[pdf]", "Code:", a URL. */
  isLabel(slots: readonly Slot[], at: number): boolean {
    const { mark, text: written } = slots[at]!;
    const text = tidy(written);
    if (/^(?:https?:\/\/|www\.)\S+$/i.test(text) || linkLabel(text) !== null || this.isRepeated(text)) return true;
    const isBracketed =
      /^[[(（【][^\])]*[\])）】]$/.test(text) || /[[(（【]\s?$/.test(slots[at - 1]?.text.slice(-2) ?? '');
    return mark !== 'plain' && mark !== 'quote' && isBracketed && wordsOf(text).length <= maxLabelWords;
  }

  candidates(record: SlotRecord): TitleCandidate[] {
    const known = this.#candidates.get(record.slots);
    if (known !== undefined) return known;
    const { slots, shape } = record;
    const found: TitleCandidate[] = [];
    this.#candidates.set(slots, found);
    let previous: Slot | undefined;
    slots.slice(0, maxSlots).forEach((slot, at) => {
      if (!hasWords(slot.text)) return;
      const title = this.isLabel(slots, at) ? null : this.#titleIn(slot);
      if (title !== null && title.reading.title !== '' && linkLabel(title.reading.title) === null) {
        const isLater = found.some(
          (each) => each.weight >= 1 && (each.score >= 1 || slots[each.at]!.column === slot.column),
        );
        const weight = title.score + placeWeight(record, at, previous, title, isLater);
        const position = [shape, slot.column, previous?.mark, slot.mark].join();
        // An item that opens with a link is called as that link is, unless another slot does better.
        const isName =
          previous === undefined && slot.link !== null && !leadsToPaper(slot.link) && wordsOf(slot.text).length > 4;
        if (weight > -0.5 || isName)
          found.push({ ...title, at, position, weight: isName ? Math.max(weight, 1) : weight });
      }
      previous = slot;
    });
    return found;
  }

  #titleIn({ text, mark }: Slot): SlotTitle | null {
    const key = `${mark} ${text}`;
    if (!this.#titles.has(key)) this.#titles.set(key, slotTitle(text, mark !== 'plain', this.isRepeated));
    return this.#titles.get(key)!;
  }
}

function placeWeight(
  { slots, columns }: SlotRecord,
  at: number,
  previous: Slot | undefined,
  title: SlotTitle,
  isLater: boolean,
): number {
  const { mark, link, text, column } = slots[at]!;
  const key = previous !== undefined && previous.mark !== 'link' && /[:：]/.test(previous.text + text.slice(0, 2));
  const field = columns?.[column] ?? (key ? previous.text.slice(0, 40) : '');
  const isCitedBy = mark === 'link' && previous !== undefined && citedIn(tidy(text)) !== null;
  return (
    markWeights[mark] +
    (leadsToPaper(link) ? 0.5 : 0) +
    (title.isCitation && title.reading.authors.length > 0 && !(isLater && title.score < 2.4)
      ? title.reading.year === null
        ? 1
        : 2
      : 0) +
    (titleField.test(field) ? 1 : otherField.test(field) && link === null ? -3 : 0) -
    (isLater ? 1.4 : 0) -
    (isCitedBy ? 5 : 0) -
    (mark === 'plain' && title.after === '' && !title.isCitation && isOpenEnded(text) ? 2 : 0) -
    (mark === 'plain' &&
    slots[at + 1]?.mark === 'quote' &&
    wordsOf(slots[at + 1]!.text).length > 1 &&
    !/[.?!]\s*$/.test(text)
      ? 2.5
      : 0)
  );
}

function best<T>(items: readonly T[], value: (item: T) => number): T | null {
  return items.reduce<T | null>((top, item) => (top === null || value(item) > value(top) ? item : top), null);
}

/** Short slots, and pieces of slots, that appear in several records. A paper that is listed twice is one record. */
function repeatedTexts(records: readonly SlotRecord[]): Set<string> {
  const places = new Map<string, Map<string, number>>();
  for (const { slots } of records) {
    const record = slots.find(({ link }) => link !== null)?.link?.url ?? textOf(slots);
    const lead = slots.find(({ text }) => hasWords(text));
    for (const { text, link } of slots) {
      for (const piece of [
        text,
        link === null ? (/^[^:：]{2,25}[:：]/.exec(text)?.[0] ?? '') : '',
        ...text.slice(0, 500).split(pieceEnds).slice(1),
      ]) {
        const form = labelForm(piece);
        // A few records may well begin with the same short title: the paper, its talk, its code.
        const count = piece === lead?.text && form.includes(' ') && !/[:[]/.test(piece) ? 0.5 : 1;
        if (form !== '') places.set(form, (places.get(form) ?? new Map()).set(link?.url ?? record, count));
      }
    }
  }
  const total = (counts: ReadonlyMap<string, number>) => [...counts.values()].reduce((sum, count) => sum + count);
  return new Set([...places].filter(([, counts]) => total(counts) >= minRepeats).map(([form]) => form));
}

/** The words of a text in lower case, without years; empty when they are too many for a label. */
function labelForm(text: string): string {
  const words =
    text.length > 60
      ? null
      : text
          .toLowerCase()
          .replace(/(?:19|20|['’])\d\d[\d./-]*/g, '')
          .match(/[\p{L}\d]+/gu);
  return words === null || words.length > maxLabelWords ? '' : words.join(' ');
}
