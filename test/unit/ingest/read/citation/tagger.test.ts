import { statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readCitation } from '../../../../../ingest/read/citation/read-citation.ts';
import { restyled } from '../../../../bench/tagger/restyle.ts';

it.each([
  [
    'Berg, Anna/Vik, Jens (2003): Gezeiten im Hafen. Zur Soziologie der Küste. In: Noor, Sara (Hrsg.): Handbuch der Häfen. Opladen: Leske, S. 11-38.',
    'Gezeiten im Hafen. Zur Soziologie der Küste',
    'Handbuch der Häfen',
  ],
  [
    'Berg, A., 1998: Ebbe und Flut. In: Zeitschrift für Meereskunde, Jg. 12, Heft 3, S. 201-220.',
    'Ebbe und Flut',
    'Zeitschrift für Meereskunde',
  ],
  ['Ministry of Harbors, 2001. Report on the silting of estuaries. Oslo.', 'Report on the silting of estuaries', null],
  [
    'A. Berg, J. Vik, Mixing in shallow estuaries, Coastal Engineering 32 (2014) 584-598.',
    'Mixing in shallow estuaries',
    'Coastal Engineering',
  ],
  [
    'Berg A, Vik J. Salt and sleep: a cohort study. J Sleep Res. 2010;19(2):79-83.',
    'Salt and sleep: a cohort study',
    'J Sleep Res',
  ],
  ['L. Lamport. Fast Paxos. Distributed Computing, 19(2):79–103, 2006.', 'Fast Paxos', 'Distributed Computing'],
  ['Berg, E. A.The Origins of Tide Tables. Toronto: Harbor Press, 1976.', 'The Origins of Tide Tables', null],
])('finds title and venue in %s', (text, title, venue) => {
  expect(readCitation(text).readings[0]).toMatchObject({ title, venue });
});

it.each([
  'Berg, A. (1990). Harbor trouble. London: Routledge.',
  'Berg, Anna. Harbor trouble. Cambridge, MA: MIT Press, 1990.',
  'A. Berg, Harbor trouble (Oxford University Press, Oxford, 1990).',
  'Berg A. Harbor trouble. 2nd ed. New York: Wiley; 1990.',
])('gives a book no venue: %s', (text) => {
  expect(readCitation(text).readings[0]).toMatchObject({ title: 'Harbor trouble', year: 1990, venue: null });
});

it.each([
  'On-the-Fly Tide Tables. Anna Berg, Jens Vik. Sea Letters 21(11) 1978',
  'On-the-Fly Tide Tables (1978)',
  'On-the-Fly Tide Tables',
])('keeps the title at the start of a line of unknown kind: %s', (text) => {
  expect(readCitation(text, { kind: 'unknown' }).readings[0]!.title).toBe('On-the-Fly Tide Tables');
});

it('prints a training reference in German style with its labels', () => {
  const [copy] = restyled(
    [
      ['Berg, A. ', 'author', 'author'],
      ['Tides: a history. ', 'title', 'title'],
      ['London: ', 'imprint', 'location'],
      ['Routledge, ', 'imprint', 'publisher'],
      ['1990. ', 'date', 'date'],
    ],
    0,
  );
  expect(copy!.map(([text]) => text).join('')).toBe('Berg, A. (1990): Tides. A history. London: Routledge. ');
  expect(copy!.map(([, field]) => field)).toEqual(['author', 'date', 'title', 'imprint', 'imprint']);
});

it('has weights of at most 2 MB', () => {
  expect(statSync('data/reference-tagger/weights.bin').size).toBeLessThan(2_000_000);
});
