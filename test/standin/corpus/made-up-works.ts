/** Made-up works in OpenAlex's format, for `fieldCorpus`. */
import { madeTitle, person } from '../../bench/data/made-words.ts';
import { chanceOf } from '../seeded.ts';

export const workUrl = (number: number) => `https://openalex.org/W${number}`;

/** Its DOI is `10.9999/NUMBER`. */
export function madeUpWork(number: number, year: number, cites: readonly number[] = [], more = {}) {
  let drawn = 0;
  const random = () => chanceOf('work', number, drawn++);
  return {
    id: workUrl(number),
    doi: `https://doi.org/10.9999/${number}`,
    display_name: madeTitle(random),
    publication_year: year,
    type: 'article',
    authorships: [{ author: { display_name: person(random) } }],
    referenced_works: cites.map(workUrl),
    ...more,
  };
}

export const madeUpQuote = 'We build on the method of [1] to reach larger samples.';

/** Works 1000, 1001 … of 2015 to 2020, each less cited than the one before. The first has a sentence worth quoting. */
export function madeUpCiters(cited: number, count: number) {
  return Array.from({ length: count }, (_, at) =>
    madeUpWork(1000 + at, 2015 + (at % 6), [cited], {
      cited_by_count: count - at,
      contexts: { [workUrl(cited)]: [at === 0 ? madeUpQuote : 'See [1].'] },
    }),
  );
}
