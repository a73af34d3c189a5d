/** A corpus from works in OpenAlex's format, such as the folders under `fields/` of `STEMMA_CORPUS`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { Corpus, type StandinPaper, toPaper } from './corpus.ts';

/** Reads every `*.json.gz` of the folders, each an array of works. Of two records of one work, the fuller one wins. */
export function readWorks(...folders: string[]) {
  const files = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  const all = files
    .filter((file) => file.endsWith('.json.gz'))
    .flatMap((file) => JSON.parse(gunzipSync(readFileSync(file)).toString()))
    .sort((a, b) => Object.keys(a).length - Object.keys(b).length);
  const works = new Map();
  for (const work of all) {
    const cited = new Set([...(works.get(work.id)?.referenced_works ?? []), ...(work.referenced_works ?? [])]);
    works.set(work.id, { ...work, referenced_works: [...cited] });
  }
  return [...works.values()];
}

/**
 * OpenAlex serves each work as given, without references that leave the set; the other services derive theirs.
 * A work may have `contexts`: citing sentences by the cited work's id.
 */
export function fieldCorpus(works): Corpus {
  const places = new Map<string, number>(works.map(({ id }, index) => [id, index]));
  const entries = works.map(entryOf);
  return new Corpus(
    works.map((work, index): StandinPaper => {
      const paper = toPaper(entries[index], index);
      const cited = (work.referenced_works ?? []).flatMap((id) => places.get(id) ?? []);
      return {
        ...paper,
        ids: { ...paper.ids, openalex: work.id.split('/').at(-1) },
        references: cited.map((place) => ({
          ...entries[place],
          cited: place,
          contexts: work.contexts?.[works[place].id],
        })),
        full: true,
        work,
      };
    }),
  );
}

function entryOf(work) {
  return {
    title: work.display_name ?? work.title ?? '',
    // One name serves all hosts, and only OpenAlex's profiles have Cyrillic ones for papers in English.
    authors: (work.authorships ?? []).flatMap(
      ({ author, raw_author_name }) =>
        (/\p{Script=Cyrillic}/u.test(author?.display_name) && raw_author_name) || (author?.display_name ?? []),
    ),
    year: work.publication_year ?? null,
    venue: work.primary_location?.source?.display_name ?? null,
    type: work.type === 'book' ? 'book' : 'article-journal',
    filing: {
      ...(work.ids?.pmid && { pmid: work.ids.pmid.split('/').at(-1) }),
      ...(work.type === 'review' && { isReview: true }),
    },
    ...(work.abstract_inverted_index && { abstract: abstractOf(work.abstract_inverted_index) }),
    ...(work.doi ? { doi: work.doi.replace('https://doi.org/', '') } : {}),
  };
}

function abstractOf(index: Record<string, number[]>): string {
  const words: string[] = [];
  for (const [word, places] of Object.entries(index)) for (const place of places) words[place] = word;
  return words.filter(Boolean).join(' ');
}
