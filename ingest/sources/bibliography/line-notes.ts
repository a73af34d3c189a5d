/** What a bibliography line says beyond the bibliographic record: notes for readers, and how a paper uses its references. */
import { citationKinds, type Influence, type MentionPlace, mentionPlaces } from '../../../graph/model/citation.ts';
import { asObject, type JsonObject, withoutEmpty } from '../../../graph/model/objects.ts';
import type { PrintDetails, ReaderNotes } from '../../../graph/model/paper.ts';
import { count, text, texts } from './line-values.ts';

export function readNotes(line: JsonObject): { notes?: ReaderNotes } {
  const { level } = line;
  const notes = withoutEmpty({
    adds: text(line.adds),
    addsSource: text(line.addsSource),
    topics: texts(line.topics),
    level: ([1, 2, 3] as const).find((known) => known === level),
    pages: count(line.pages, 1),
    words: count(line.words, 1),
    read: texts(line.read).filter((address) => /^https?:\/\//i.test(address)),
  });
  return Object.keys(notes).length === 0 ? {} : { notes };
}

/** The venue, and where in it the paper was printed: as `print` says, or as the venue does ("VLDB Journal 4(4)"). */
export function readVenue(line: JsonObject): { venue: string | null; print?: PrintDetails } {
  const printed = text(line.venue);
  const numbers = /\s+(\d{1,4})\((\d+(?:[-–/]\d+)?)\)(?=$|\s*\(|,)/.exec(printed ?? '');
  const venue = numbers === null ? printed : printed!.replace(numbers[0], '');
  const given = asObject(line.print);
  const print = withoutEmpty({
    volume: text(given.volume) ?? numbers?.[1],
    issue: text(given.issue) ?? numbers?.[2],
    pages: text(given.pages),
    publisher: text(given.publisher),
    place: text(given.place),
    series: text(given.series),
    edition: text(given.edition),
    editors: texts(given.editors),
    isbn: text(given.isbn),
    genre: text(given.genre),
  });
  return { venue, ...(Object.keys(print).length === 0 ? {} : { print }) };
}

/** `mentions` is a number with `where` beside it, or both in one object: `{ "n": 2, "where": { "design": 2 } }`. */
export function readInfluence(reference: JsonObject): { influence?: Influence } {
  const { mentions, how } = reference;
  const counted = asObject(mentions);
  const influence = withoutEmpty({
    mentions: count(counted.n ?? mentions, 0),
    where: readPlaces(counted.where ?? reference.where),
    intents: texts(reference.intents),
    influential: typeof reference.influential === 'boolean' ? reference.influential : null,
    how: citationKinds.find((kind) => kind === how),
    takes: text(reference.takes),
  });
  return Object.keys(influence).length === 0 ? {} : { influence };
}

/** One place for each mention, in the order of `mentionPlaces` when only their numbers are given. */
function readPlaces(value: unknown): MentionPlace[] {
  if (Array.isArray(value))
    return texts(value).map((place) => mentionPlaces.find((known) => known === place) ?? 'other');
  const counts = asObject(value);
  return mentionPlaces.flatMap((place) =>
    Array.from({ length: Math.min(count(counts[place], 1) ?? 0, 1_000) }, () => place),
  );
}
