/** Records to print citations from: entries of real bibliographies, some with the surnames that parsers stumble over. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../../ingest/read/entry/decode-text.ts';
import { readListText } from '../../../ingest/read/read-list-text.ts';
import type { Person, PrintedWork } from './styles.ts';

const files = [
  'raft-dissertation.bib',
  'sysconf.bib',
  'top100papers.bib',
  'epodd.bib',
  'litstudy-example.ris',
  join('better-bibtex', '1436-1.bib'),
];
const oddPeople: readonly Person[] = [
  { given: 'Hector', family: 'Garcia Molina' },
  { given: 'Robbert', family: 'van Renesse' },
  { given: 'Guy L.', family: 'Steele', suffix: 'Jr.' },
  { given: 'Claire', family: 'Le Goues' },
  { given: 'Jean-Philippe', family: 'Martin' },
  { given: 'Patrick', family: "O'Neil" },
  { given: 'Edsger W.', family: 'Dijkstra' },
  { given: 'Xiaoqiang', family: 'Li' },
  { given: 'Maria', family: 'da Silva' },
  { given: 'Søren', family: 'Østergård-Nielsen' },
];
const particles = /\s((?:(?:van|von|de|den|der|del|della|di|da|dos|du|la|le|el|al|bin|ten|ter)\s)*\S+)$/i;

/** A generator of numbers in [0, 1), the same for the same seed. */
export function seeded(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

export function printedWorks(corpus: string, most: number, seed: number): PrintedWork[] {
  const random = seeded(seed);
  const all = files.flatMap((name) => {
    const { text } = decodeText(readFileSync(join(corpus, 'bib', name)), name);
    return readListText(text, { name }).items.flatMap(({ kind, mentions }) => {
      const work = mentions[0]?.record;
      if (kind !== 'paper' || work === undefined || work.year === null || work.venue === null) return [];
      const authors = work.authors.map(({ name: written }) => toPerson(written)).filter((each) => each !== null);
      if (authors.length === 0 || authors.length !== work.authors.length || !/\s/.test(work.title)) return [];
      const { volume, issue, pages } = work.print ?? {};
      return [
        {
          title: work.title,
          authors,
          year: work.year,
          venue: work.venue,
          isConference: work.type === 'paper-conference',
          ...(volume === undefined ? {} : { volume }),
          ...(issue === undefined ? {} : { issue }),
          ...(pages === undefined ? {} : { pages }),
          ...(work.identifiers.doi === undefined ? {} : { doi: work.identifiers.doi }),
        },
      ];
    });
  });
  const drawn = all
    .map((work) => ({ work, place: random() }))
    .sort((a, b) => a.place - b.place)
    .slice(0, most)
    .map(({ work }) => work);
  return drawn.map((work) => (random() < 0.15 ? withOddPerson(work, random) : work));
}

/** Null for what is no name of a person, or one word. */
export function toPerson(name: string): Person | null {
  const suffix = /,?\s(Jr\.?|Sr\.?|III?)$/.exec(name);
  const bare = suffix === null ? name : name.slice(0, suffix.index);
  const found = particles.exec(bare);
  if (found === null || /[(){}&\d]/.test(name)) return null;
  const person = { given: bare.slice(0, found.index), family: found[1]! };
  return suffix === null ? person : { ...person, suffix: suffix[1]! };
}

function withOddPerson(work: PrintedWork, random: () => number): PrintedWork {
  const authors = [...work.authors];
  authors[Math.floor(random() * authors.length)] = oddPeople[Math.floor(random() * oddPeople.length)]!;
  return { ...work, authors };
}

/** One of the places that the pattern finds, changed: a mark lost or swapped, as typing and scanning do. */
function atOnePlace(line: string, pattern: RegExp, change: string, random: () => number): string {
  const places = [...line.matchAll(pattern)];
  const place = places[Math.floor(random() * places.length)];
  return place === undefined ? line : line.slice(0, place.index) + change + line.slice(place.index + place[0].length);
}

/** What typing and scanning do, and what no reader can undo beforehand: marks between the parts lost, swapped or run together. */
export function damaged(text: string, random: () => number): string {
  const changes: readonly ((line: string) => string)[] = [
    (line) => atOnePlace(line, /[.,;:](?= )/g, '', random),
    (line) => atOnePlace(line, /\. (?=\p{Lu}\p{Ll})/gu, ', ', random),
    (line) => atOnePlace(line, /, (?=\p{Lu})/gu, '. ', random),
    (line) => atOnePlace(line, /(?<=[.,]) (?=\p{Lu}\p{Ll})/gu, '', random),
    (line) => line.replace(/^\p{L}{4,}/u, (word) => word.toUpperCase()),
  ];
  return changes[Math.floor(random() * changes.length)]!(text);
}

/** What copying does to a citation: numbers, lost or doubled signs, other dashes, small letters, an address at the end. */
export function withNoise(text: string, random: () => number): string {
  const changes: readonly ((line: string) => string)[] = [
    (line) => `[${Math.floor(random() * 90) + 1}] ${line}`,
    (line) => line.replaceAll('–', '-'),
    (line) => line.replaceAll('“', '"').replaceAll('”', '"'),
    (line) => line.replace(/ (?=\S+$)/, '  '),
    (line) => line.replace(/\.$/, ''),
    (line) => `${line} Accessed 3 May 2021.`,
    (line) => `${line} http://example.org/~user/paper_${Math.floor(random() * 99)}.pdf`,
    (line) => line.replace(/\bet al\./, 'et al'),
    (line) => line.normalize('NFD'),
  ];
  const first = changes[Math.floor(random() * changes.length)]!;
  const second = changes[Math.floor(random() * changes.length)]!;
  return first(first === second ? text : second(text));
}
