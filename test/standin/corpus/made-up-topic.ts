/** The literature of a made-up topic: foundations that do not use its words, papers that do, a survey, and recent work. */
import { chanceOf, hexOf } from '../seeded.ts';
import type { Entry } from './corpus.ts';

const surnames = 'Abel Brandt Castro Dumas Endo Falk Gupta Haas Ito Jonas Kaya Lund Moreau Novak Okafor Petit'.split(
  ' ',
);
const adjectives = 'Convex Stable Sparse Discrete Robust Adaptive Random Local Minimal Smooth Dual'.split(' ');
const nouns =
  'maps flows bounds measures kernels lattices couplings barriers spectra networks limits moments fields'.split(' ');

/** The foundations come first, the most cited first. Every second hit has the words only in its abstract. */
export function madeUpTopic(words: string, { hits = 40, foundations = 12, cites = 6 } = {}): Entry[] {
  let count = 0;
  const paper = (title: (name: string) => string, year: number, more: Partial<Entry> = {}): Entry => {
    const at = count++;
    const tag = hexOf(words, at).slice(0, 8);
    return {
      title: title(`${adjectives[at % adjectives.length]} ${nouns[at % nouns.length]} of type ${tag}`),
      authors: [`Ada ${surnames[at % surnames.length]}`],
      year,
      venue: 'Journal of Examples',
      type: 'article-journal',
      doi: `10.9999/${tag}`,
      ...more,
    };
  };
  const classics = Array.from({ length: foundations }, (_, at) => paper((name) => name, 1980 + (at % 20)));
  const cited = (by: number): Entry[] =>
    classics.filter(
      (_, at) => at < 2 || chanceOf(words, by, at) < ((2 * cites) / foundations) * (1.1 - at / foundations),
    );
  const speaking = Array.from({ length: hits }, (_, at) =>
    at % 2 === 0
      ? paper((name) => `${name} in ${words}`, 2001 + (at % 15), { references: cited(at) })
      : paper((name) => name, 2001 + (at % 15), { references: cited(at), abstract: `We study ${words}.` }),
  );
  const survey = paper(() => `A survey of ${words}`, 2016, { references: classics, filing: { isReview: true } });
  const recent = [4, 5, 1].map((some) =>
    paper((name) => name, new Date().getUTCFullYear() - 1, { references: classics.slice(0, some) }),
  );
  return [...classics, ...speaking, survey, ...recent];
}

export const transport = madeUpTopic('optimal transport');
