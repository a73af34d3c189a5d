/** Version 0.1 saved a posted list as `STEMMA_HOME/lists/<slug>.<ending>`, and identified it by that path. */
import { existsSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fold } from '../../../graph/model/folding.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';

interface GivenList {
  readonly origin: string;
  readonly name: string;
  readonly format?: string;
  readonly adds?: boolean;
}

const endings: Readonly<Record<string, string>> = {
  markdown: '.md',
  bibtex: '.bib',
  ris: '.ris',
  'csl-json': '.json',
  html: '.html',
  text: '.txt',
};

/** The origin of the list that was posted to version 0.1 under the same name, if there is one. */
export function postedAsFile(
  given: GivenList,
  known: readonly Pick<ReadingList, 'origin'>[],
  home: string | undefined,
): string | undefined {
  if (home === undefined || !given.origin.startsWith('posted:') || given.adds === true) return undefined;
  const origins = known.map(({ origin }) => origin);
  const file = fileName(given);
  if (file === undefined || origins.includes(given.origin)) return undefined;
  const path = join(home, 'lists', file);
  if (origins.includes(path)) return path;
  // The home folder may have been moved since.
  const moved = origins.filter((origin) => origin.endsWith(join('/lists', file)));
  return moved.length === 1 && existsSync(path) ? moved[0] : undefined;
}

function fileName({ name, format }: GivenList): string | undefined {
  const given = extname(name).toLowerCase();
  const byName = Object.values(endings).includes(given) ? given : '.md';
  const ending = format === undefined ? byName : endings[format];
  const slug = fold(name.slice(0, name.length - given.length))
    .replaceAll(' ', '-')
    .slice(0, 60);
  return ending === undefined ? undefined : `${slug || 'list'}${ending}`;
}
