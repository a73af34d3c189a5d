/** The ways in which a mention can be read, likeliest first: each is looked up until one gives a work. */
import type { LookUpTry } from '../../../graph/model/reading-list.ts';
import type { CitationReading, PaperMention } from '../../read/entry/read-item.ts';
import { normalizeTitle } from '../../titles.ts';

export interface TriedReading {
  readonly by: LookUpTry['by'];
  readonly reading: CitationReading;
}

/** More are hardly ever right, and each costs a search at every source. */
const mostAlternatives = 3;
const quoted = /[“"„«]([^“”"„«»]{8,300})[”"»]/gu;

/** A longer line is a citation with more than a title. */
const longestTitle = 200;

/** Readings with a title, each title once. */
export function titledReadings(mention: PaperMention): TriedReading[] {
  const { text = '', alternatives = [] } = mention;
  if (text === '' && alternatives.length === 0)
    return normalizeTitle(mention.title) === '' ? [] : [{ by: 'title', reading: mention }];
  const nothingElse = { ...mention, authors: [], year: null, venue: null };
  const inQuotes = [...text.matchAll(quoted)].map(([, title]) => ({
    ...mention,
    title: title!.replace(/[\s.,;]+$/, ''),
  }));
  const all: TriedReading[] = [
    { by: 'title', reading: mention },
    ...alternatives.slice(0, mostAlternatives).map((reading) => ({ by: 'other-reading' as const, reading })),
    ...inQuotes.map((reading) => ({ by: 'quoted' as const, reading })),
    // "Flexible Paxos: Quorum Intersection Revisited" begins like a name, and all of it is the title.
    { by: 'whole-line', reading: { ...nothingElse, title: text.length <= longestTitle ? text : '' } },
  ];
  const titles = new Set(['']);
  return all.filter(({ reading }) => {
    const title = normalizeTitle(reading.title);
    const isNew = !titles.has(title);
    titles.add(title);
    return isNew;
  });
}
