/**
 * Made-up works in the shape and size of the OpenAlex snapshot, about 7 KB each, with its oddities: works without a title, year, DOI
 * or venue, shared DOIs, hundreds of authors, references to deleted works and to the work itself. Every tenth work is of one field
 * and cites mostly within it.
 */
import { randomNumbers } from './copying-model.ts';
import { madeTitle, madeTopics, person, words } from './made-words.ts';

export const fieldKeyword = 'Distributed computing';

export const doiOfWork = (at: number): string => `10.${5000 + (at % 97)}/made.${at}`;
const idOfWork = (at: number): string => `https://openalex.org/W${2_000_000_000 + 499 * at}`;
const deletedWorks = 'https://openalex.org/W4285719527';

/** Yields one line for each work from `from` up to `to`. @param total works of all parts */
export function* madeWorks(from: number, to: number, total: number): Generator<string> {
  const random = randomNumbers(from + 1);
  const poolOf = (size: number, make: () => string) => {
    const pool = Array.from({ length: Math.min(size, to - from) }, make);
    return () => pool[Math.floor(random() * pool.length)]!;
  };
  const author = poolOf(20_000, () => JSON.stringify(authorship(random)));
  const rest = poolOf(1_000, () => JSON.stringify(furtherFields(random)).slice(1));
  for (let at = from; at < to; at++) {
    const authors = Array.from({ length: at % 5003 === 0 ? 300 : 1 + Math.floor(5 * random()) }, author);
    yield `${JSON.stringify(ownFields(at, total, random)).slice(0, -1)},"authorships":[${authors}],${rest()}\n`;
  }
}

function ownFields(at: number, total: number, random: () => number) {
  const title = at % 199 === 7 ? null : madeTitle(random);
  const year = at % 503 === 9 ? null : 1960 + Math.floor(65 * Math.sqrt(at / total));
  const [topic, ...keywords] = [...madeTopics(random), ...(at % 10 === 0 ? [fieldKeyword] : [])];
  const references = Array.from({ length: random() < 0.4 ? 0 : Math.floor(43 * random()) }, () => {
    const older = Math.floor(at * random() ** 2);
    return random() < 0.001 ? deletedWorks : idOfWork(random() < 0.8 ? older - (older % 10) + (at % 10) : older);
  });
  return {
    id: idOfWork(at),
    doi: at % 3 === 1 ? null : `https://doi.org/${doiOfWork(at % 1009 === 30 ? at - 30 : at)}`,
    title,
    display_name: title,
    publication_year: year,
    publication_date: year === null ? null : `${year}-01-01`,
    type: 'article',
    primary_topic: at % 11 === 3 ? null : { id: 'https://openalex.org/T10001', display_name: topic, score: 0.99 },
    keywords: keywords.map((name) => ({ id: `https://openalex.org/keywords/${name}`, display_name: name, score: 0.5 })),
    referenced_works_count: references.length,
    referenced_works: references,
  };
}

function entity(kind: string, name: string, random: () => number) {
  return { id: `https://openalex.org/${kind}${Math.floor(5e9 * random())}`, display_name: name };
}

function authorship(random: () => number) {
  const [name, place] = [person(random), `Université ${words(random, 3)}`];
  return {
    author_position: 'middle',
    author: { ...entity('A', name, random), orcid: null },
    institutions: [{ ...entity('I', place, random), ror: null, country_code: 'FR', type: 'education' }],
    countries: ['FR'],
    is_corresponding: false,
    raw_author_name: name,
    raw_affiliation_strings: [place],
  };
}

function furtherFields(random: () => number) {
  const source = random() < 0.15 ? null : { ...entity('S', `Journal of ${words(random, 1)}`, random), type: 'journal' };
  const location = { is_oa: false, landing_page_url: 'https://example.org/work', pdf_url: null, source, license: null };
  const abstract = `${words(random, 150)} "quoted" {x} ]} keywords referenced_works`.split(' ');
  return {
    primary_location: location,
    locations: [location, location],
    best_oa_location: null,
    biblio: { volume: '12', issue: null, first_page: '101', last_page: '119' },
    is_retracted: false,
    concepts: Array.from({ length: 12 }, () => ({ ...entity('C', words(random, 2), random), level: 2, score: 0.4321 })),
    related_works: Array.from({ length: 10 }, () => idOfWork(Math.floor(1e7 * random()))),
    abstract_inverted_index: random() < 0.45 ? null : Object.fromEntries(abstract.map((word, at) => [word, [at]])),
    counts_by_year: Array.from({ length: 6 }, (_, at) => ({ year: 2020 + at, cited_by_count: at })),
    updated_date: '2026-10-01T00:00:00',
  };
}
