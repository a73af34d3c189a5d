/** Turns the tagger's spans into a reading. The grammar splits the names and reads volume and pages. */
import type { CitationReading } from '../../entry/read-item.ts';
import { withByline } from '../byline.ts';
import { isWord } from '../name-forms.ts';
import { readNames } from '../names.ts';
import { authorsOf, type Opening } from '../opening.ts';
import { isVenue, printIn, yearIn } from '../publication.ts';
import { bareTitle, lengthBeforeVenue, venueIn } from '../title-end.ts';
import { type Field, type Span, tag } from './model.ts';

/**
 * Null if the tagger finds neither a title nor a journal with a volume or page.
 * @param mayBeByline authors and a venue are enough: in a list, their title may stand on the line above
 */
export function taggedReading(text: string, opening: Opening | null, mayBeByline: boolean): CitationReading | null {
  const spans = withWholeJournal(text, tag(text, opening));
  const first = (field: Field) => spans.find((span) => span.field === field);
  const [title, container, date] = [titleSpan(text, spans), first('container'), first('date')];
  const body = title ?? container ?? (mayBeByline ? first('note') : undefined);
  if (body === undefined) return null;
  const byline = spans.find(({ field, end }) => ['author', 'editor', 'imprint'].includes(field) && end < body.start);
  const rest = text.slice(title?.end ?? body.start);
  const print = printIn(rest);
  const isPlaced = print !== undefined && (first('volume') ?? first('page')) !== undefined;
  const isWhole = byline === undefined ? isPlaced && date !== undefined : isPlaced || mayBeByline;
  if (title === undefined && (!isWhole || opensWithSentence(rest))) return null;
  const isOpened = opening !== null && opening.end <= body.start && opening.people.end >= (byline?.end ?? 0);
  const year =
    date === undefined || date.start > body.start
      ? null
      : yearIn(text.slice(date.start, date.end).replace(/\D+/g, ' '));
  return {
    title: title === undefined ? '' : bareTitle(closed(text, title)),
    ...(isOpened ? authorsOf(opening.people) : peopleOf(text, byline, opening)),
    year: opening?.year ?? year ?? yearIn(rest, text),
    venue: venueOf(text, spans, title?.end ?? body.start),
    ...(print && { print }),
    certainty: 'likely',
  };
}

/** "A. Berg, Thermochim. Acta 426": a style that puts a comma before the title puts no full stop behind it. */
function withWholeJournal(text: string, spans: Span[]): Span[] {
  const at = spans.findIndex(({ field }) => field === 'title');
  const [title, next] = [spans[at], spans[at + 1]];
  if (title === undefined || next?.field !== 'container' || spans[at - 1]?.field !== 'author') return spans;
  const isAbbreviated = /^, \p{Lu}\p{Ll}+\. $/u.test(text.slice(title.start - 2, next.start));
  return isAbbreviated ? spans.toSpliced(at, 2, { ...next, start: title.start }) : spans;
}

/** A title in sentence case, then a series or journal in title case. */
const seriesBehindTitle = /^(\p{Lu}[^\p{Lu}]{20,})\. \p{Lu}(?!.* \p{Ll}{4}).* \p{Lu}/u;
const lastSentence = /^(.*\p{Ll}{3})\. \p{Lu}[^.]*$/u;

/** The tagger's title, corrected where it stops within a phrase or runs on into the venue. */
function titleSpan(text: string, spans: readonly Span[]): Span | undefined {
  const at = spans.findIndex(({ field }) => field === 'title');
  if (at < 0) return undefined;
  const [{ start, end }, next] = [spans[at]!, spans[at + 1]];
  const [title, rest] = [text.slice(start, end), text.slice(end)];
  const has = (...fields: Field[]) => spans.some(({ field }) => fields.includes(field));
  // Pages belong to a journal or a collection.
  const lacksVenue = has('page') && !has('container', 'editor');
  const shorter = seriesBehindTitle.exec(title) ?? (lacksVenue ? lastSentence.exec(title) : null);
  const isCut =
    (/^:? \p{L}/u.test(rest) && (next?.field !== 'container' || rest.startsWith(':'))) ||
    (/[([][^)\]]*$/.test(title) && /^[^\d]{1,80}?[)\]]/.test(rest));
  const longer = isCut
    ? /^[^.]*?(?=[.?!]|, [\p{Lu}\d][^)\]]*$|$)/u.exec(rest)
    : /^ \(\p{L}[\p{Ll} ]+\)(?=\.)/u.exec(rest);
  const length = shorter?.[1]?.length ?? title.length + (longer?.[0].length ?? 0);
  return { field: 'title', start, end: start + Math.min(length, lengthBeforeVenue(text.slice(start))) };
}

/** "Fast Paxos. Distributed Computing" is a title and a journal, "Nucl. Instrum. Methods" a journal alone. */
function opensWithSentence(text: string): boolean {
  const [, first = ''] = /^([^\d,]+?)\. \p{Lu}/u.exec(text) ?? [];
  return first.split(' ').some((word) => word.length > 12 || (word.length > 3 && isWord(word)));
}

const pairs = ['()', '[]', '“”', '„“', '‘’', '»«', '«»'];

/** A span ends with a letter or digit. This adds the rest of its last word, and the brackets and quotes that belong to it. */
function closed(text: string, { start, end }: Span): string {
  let span = text.slice(start, end) + /^(?:-\p{L}+|\.\d+\b|[+#*%]\p{L}*)*/u.exec(text.slice(end))![0];
  span = span.replace(/[\s([]+$/, '');
  for (const [open = '', close = ''] of pairs) {
    const closing = /^[.?!]? ?(.)/.exec(text.slice(start + span.length));
    if (closing?.[1] === close && span.lastIndexOf(open) > span.lastIndexOf(close)) span += closing[0];
  }
  if (span.split('"').length % 2 === 0 && text[start - 1] !== '"')
    span += /^[.?!]?"|/.exec(text.slice(start + span.length))![0];
  span += /^ ?[?!]|/.exec(text.slice(start + span.length))![0];
  // A bracket that stays open holds a venue or a note.
  span = span.replace(/ [([][^()[\]]*$/, '');
  const before = text[start - 1] ?? '';
  return /^[(["“„‘»«]$/.test(before) && /^[^([„]*[)\]"”“’«»]./.test(span) ? before + span : span;
}

/** "In: Berg, A. (Hrsg.): ", "In A. Berg (Eds.), " */
const editors = /^\W*[Ii]n:? .{3,250}?\((?:[Ee]ds?|Hr?sg|Hgg?)\.?\)[.,:]? (?=[„“"]?\p{Lu})/u;

/**
 * The journal, proceedings or collection. A book has none: its publisher is no venue.
 * @param from the end of the title
 */
function venueOf(text: string, spans: readonly Span[], from: number): string | null {
  const rest = text.slice(from);
  const edited = editors.exec(rest)?.[0].length;
  const span = spans.find(({ field, end }) => field === 'container' && end > from + (edited ?? 0));
  if (span === undefined) {
    const named = venueIn(rest.slice(edited));
    const isAnnounced = /^\W*[Ii]n\b/.test(rest) || printIn(rest)?.volume !== undefined;
    return named !== null && (isAnnounced || (/^\p{Lu}{3,}\b/u.test(named) && isVenue(named) && !/Press/.test(named)))
      ? named
      : null;
  }
  const start =
    edited === undefined ? Math.max(span.start, from + /^\W*(?:[Ii]n:? )?/.exec(rest)![0].length) : from + edited;
  const name = bareTitle(
    closed(text, { ...span, start }).replace(/[.,]? (?:Bd|Band|Vol)\b.*|(?<=\p{Ll})\.?\d+$| [–—-]$/u, ''),
  );
  if (text[start + name.length] !== '.') return name;
  // "Proc. SIGMOD" goes on behind its full stop, and "Phys. Rev. Lett." keeps its last.
  if (/^Procs?$/.test(name)) return venueIn(text.slice(start));
  return /\p{L}\. (?:.* )?\p{Lu}\p{Ll}{0,7}$/u.test(name) ? `${name}.` : name;
}

/** Reads the names again, with a year behind them that tells the grammar where they end. */
function peopleOf(text: string, span: Span | undefined, opening: Opening | null): ReturnType<typeof authorsOf> {
  if (span === undefined) return { authors: [] };
  const written = text.slice(span.start, span.end);
  const dated = `${written}${text[span.end] === '.' && /\b\p{Lu}$|\bal$/u.test(written) ? '.' : ''} (2000). Title`;
  const names = withByline(dated, readNames(dated, 0, true));
  if (names !== null && names.evidence > 0 && (names.end >= written.length || !names.isSurnames))
    return authorsOf({ ...names, hasMore: names.hasMore || names.end < written.length });
  return opening !== null && written.includes(',') ? authorsOf(opening.people) : { authors: [closed(text, span)] };
}
