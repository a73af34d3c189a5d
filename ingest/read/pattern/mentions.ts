/** The papers that one record names, given the pattern of its list, and what of its text is the curator's own. */
import type { EntryLink } from '../../../graph/model/reading-list.ts';
import { citationIn } from '../citation/marked-title.ts';
import { yearIn } from '../citation/publication.ts';
import { citedIn } from '../citation/tail.ts';
import type { BareMention } from '../entry/mention-links.ts';
import { linkLabel } from '../links/link-label.ts';
import { hasWords, textOf, tidy } from './content.ts';
import { type Fields, noFields, readFields, withFields } from './fields.ts';
import type { ListPattern, SlotRecord, TitleCandidate } from './list-pattern.ts';
import { isOpenEnded, isTitleCase, wordsOf } from './phrases.ts';
import { leadsToPaper, type Slot } from './slots.ts';

export interface RecordReading {
  readonly title: TitleCandidate | null;
  /** What the record says of its first paper. Without a title it may describe the record above it. */
  readonly first: BareMention;
  readonly others: readonly BareMention[];
  readonly prose: string | null;
}

/** @param title null to read the record as a description of another */
export function readRecord(record: SlotRecord, pattern: ListPattern, title = pattern.title(record)): RecordReading {
  const { slots } = record;
  const titles =
    title === null
      ? [null]
      : pattern.candidates(record).filter((each) => each.at === title.at || isFurtherTitle(slots, each, title));
  const parts = titles.map((each, index) => {
    const from = index === 0 ? 0 : each!.at;
    return readPaper(
      slots.slice(from, titles[index + 1]?.at),
      each === null ? null : { ...each, at: each.at - from },
      pattern,
    );
  });
  const [first, ...others] = parts.map(({ mention }) => mention);
  // Several titles in quotes follow one author.
  const shared =
    title !== null && slots[title.at]!.mark === 'quote' ? { ...noFields, authors: first!.authors } : noFields;
  let prose = '';
  for (const { lead, mention, rest } of parts) {
    prose = /^(?:and|or|with|also|the|\P{L})*$/iu.test(prose + lead) ? '' : `${prose}${lead} `;
    if (prose !== '' && (mention !== first || isOpenEnded(prose))) prose += mention.title;
    prose += rest;
  }
  return { title, first: first!, others: others.map((each) => withFields(each, shared)), prose: cleanProse(prose) };
}

/** Another paper of the record is marked like the first, or is a whole title on a link to a paper. */
function isFurtherTitle(slots: readonly Slot[], { at, score, reading }: TitleCandidate, main: TitleCandidate): boolean {
  const [slot, first] = [slots[at]!, slots[main.at]!];
  if (slot.mark === 'quote')
    return (
      first.mark === 'quote' &&
      Math.abs(at - main.at) < 12 &&
      slots
        .slice(Math.min(at, main.at), Math.max(at, main.at))
        .every(({ mark, text }) => mark === 'quote' || wordsOf(text).length < 2)
    );
  if (
    !leadsToPaper(slot.link) ||
    /\b(?:code|data|dataset)s?:\s?$/i.test(slots[at - 1]?.text ?? '') ||
    slot.link!.url === first.link?.url
  )
    return false;
  if (first.link !== null && slot.column === first.column) return score >= 0;
  return (
    at > main.at &&
    score >= 2.4 &&
    isTitleCase(reading.title) &&
    slots.slice(0, at).some(({ link }) => leadsToPaper(link))
  );
}

function readPaper(
  slots: readonly Slot[],
  title: TitleCandidate | null,
  pattern: ListPattern,
): { mention: BareMention; lead: string; rest: string } {
  const at = title?.at ?? -1;
  const links: EntryLink[] = [];
  let reading = title?.reading ?? { title: '', ...noFields };
  const take = (text: string, mayBeName = false): string => {
    const { fields, rest } = readFields(text);
    // An acronym without a date is a venue, or the name of the method or of its code.
    const isDoubtful =
      fields.year === null &&
      fields.venue !== null &&
      (linkLabel(fields.venue) !== null || (mayBeName && !pattern.isRepeated(fields.venue)));
    reading = withFields(reading, isDoubtful ? { ...fields, venue: null } : fields);
    return rest;
  };
  // Authors may each have a link of their own, so all that precedes the title is first read as one.
  const byline = at > 0 ? readByline(slots, at) : null;
  if (byline !== null) reading = withFields(reading, byline);
  const words = { lead: '', rest: '' };
  let isInProse = false;
  slots.forEach((slot, index) => {
    const isLabel = slot.mark === 'link' && pattern.isLabel(slots, index);
    if (index === at) words.lead += take(title!.before, true).replace(/^[^:]*:\s*$/, '');
    if (slot.mark === 'gap') isInProse = false;
    let left =
      index === at
        ? take(title!.after)
        : index < at && byline !== null
          ? ''
          : isInProse && !isLabel
            ? slot.text
            : take(slot.text, index < at || slot.mark === 'link');
    if (isLabel && !(isInProse && isOpenEnded(words.rest))) left = '';
    const isOwn =
      index === at ||
      isLabel ||
      (leadsToPaper(slot.link) && !links.some(leadsToPaper)) ||
      (index > at && !isInProse && !isOpenEnded(words.rest));
    if (slot.link !== null && isOwn) links.push(asCited(slot.link, index !== at));
    words[index < at ? 'lead' : 'rest'] += left;
    if (index >= at && slot.mark === 'plain' && wordsOf(left).length > 2) isInProse = true;
  });
  const text = textOf(slots.filter(({ mark }) => mark !== 'link'));
  // What follows authors and title in a full citation is its publication, whatever form that has.
  if (byline !== null) reading = withFields(reading, { ...noFields, year: yearIn(words.rest.slice(0, 200)) });
  if (title === null) reading = untitledCitation(text) ?? reading;
  return {
    mention: {
      ...reading,
      links,
      text: slots[at]?.mark === 'link' ? '' : text.replace(/(?<![\s[\](),|])[\s[\](),|]{2,}$/, ''),
    },
    ...words,
  };
}

function readByline(slots: readonly Slot[], at: number): Fields | null {
  if (slots[at]!.column > 0) return null;
  const text = textOf(slots.slice(0, at))
    .replace(/^(?:\[\w{1,4}\]|【[^】]*】|See(?: also)? |[A-Z][\w-]*[A-Z]: )\s*/, '')
    .replace(/ (?=[,.])/g, '');
  const { fields, rest } = readFields(text);
  if (fields.authors.length > 0 && !hasWords(rest)) return fields;
  const isName =
    slots[at]!.mark === 'quote' &&
    /^.\p{Lu}/u.test(slots[at]!.text) &&
    /^(?:\p{Lu}\p{Ll}+ (?:\p{Ll}{2,3} )?){0,2}\p{Lu}\p{Ll}+$/u.test(text);
  return isName ? { ...noFields, authors: [text] } : null;
}

/** Physics and chemistry cite by authors, journal, volume and page. */
function untitledCitation(text: string): ReturnType<typeof citationIn> {
  const cited = /\d/.test(text) ? citationIn(text) : null;
  return cited?.title === '' ? cited : null;
}

/** "[Dijkstra (1972)](…)" leads to the cited paper, whatever its URL. */
function asCited(link: EntryLink, isBesideTitle: boolean): EntryLink {
  return isBesideTitle && link.role === 'other' && citedIn(link.text) !== null ? { ...link, role: 'paper' } : link;
}

function cleanProse(text: string): string | null {
  const prose = tidy(text.replace(/:[a-z][a-z_\d]+:|[[(][\s,|/]*[\])]/g, ''))
    .replace(/\s(?=[,.;:!?)\]])/g, '')
    .replace(/^[\s,.:;!?|–—\-\\\])”]+|[\s,|[(/]{1,20}$/g, '');
  return /\p{L}/u.test(prose) && !/^(?:at|in|by|and)\W*$/i.test(prose) ? prose : null;
}
