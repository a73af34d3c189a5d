/** What a bibliography line says beyond the bibliographic record: notes for readers, and how a paper uses its references. */
import {
  type CitationKind,
  citationKinds,
  type Influence,
  type MentionPlace,
  mentionPlaces,
} from '../../../graph/model/citation.ts';
import type { PrintDetails, ReaderNotes } from '../../../graph/model/paper.ts';
import { count, knownOnly, text, texts } from './line-values.ts';

type Fields = Readonly<Record<string, unknown>>;

export function readNotes(line: Fields): { notes?: ReaderNotes } {
  const { level } = line;
  const notes = knownOnly<Required<Omit<ReaderNotes, 'zotero'>>>({
    adds: text(line.adds),
    addsSource: text(line.addsSource),
    topics: texts(line.topics),
    level: level === 1 || level === 2 || level === 3 ? level : null,
    pages: count(line.pages, 1),
    words: count(line.words, 1),
    read: texts(line.read).filter((address) => /^https?:\/\//i.test(address)),
  });
  return notes === undefined ? {} : { notes };
}

/** The venue, and where in it the paper was printed: as `print` says, or as the venue does ("VLDB Journal 4(4)"). */
export function readVenue(line: Fields): { venue: string | null; print?: PrintDetails } {
  const printed = text(line.venue);
  const numbers = /\s+(\d{1,4})\((\d+(?:[-–/]\d+)?)\)(?=$|\s*\(|,)/.exec(printed ?? '');
  const venue = numbers === null ? printed : printed!.replace(numbers[0], '');
  const given = fieldsOf(line.print);
  const print = knownOnly<Required<PrintDetails>>({
    volume: text(given.volume) ?? numbers?.[1] ?? null,
    issue: text(given.issue) ?? numbers?.[2] ?? null,
    pages: text(given.pages),
    publisher: text(given.publisher),
    place: text(given.place),
    series: text(given.series),
    edition: text(given.edition),
    editors: texts(given.editors),
    isbn: text(given.isbn),
    more: null,
    properNames: null,
    genre: text(given.genre),
  });
  return { venue, ...(print === undefined ? {} : { print }) };
}

/** `mentions` is a number with `where` beside it, or both in one object: `{ "n": 2, "where": { "design": 2 } }`. */
export function readInfluence(reference: Fields): { influence?: Influence } {
  const { mentions, how } = reference;
  const counted = fieldsOf(mentions);
  const influence = knownOnly<Required<Omit<Influence, 'quote'>>>({
    mentions: count(counted.n ?? mentions, 0),
    where: readPlaces(counted.where ?? reference.where),
    intents: texts(reference.intents),
    influential: typeof reference.influential === 'boolean' ? reference.influential : null,
    how: citationKinds.find((kind): kind is CitationKind => kind === how) ?? null,
    takes: text(reference.takes),
  });
  return influence === undefined ? {} : { influence };
}

/** One place for each mention, in the order of `mentionPlaces` when only their numbers are given. */
function readPlaces(value: unknown): MentionPlace[] {
  if (Array.isArray(value))
    return texts(value).map((place) => mentionPlaces.find((known) => known === place) ?? 'other');
  const counts = fieldsOf(value);
  return mentionPlaces.flatMap((place) =>
    Array.from({ length: Math.min(count(counts[place], 1) ?? 0, 1_000) }, () => place),
  );
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};
}
