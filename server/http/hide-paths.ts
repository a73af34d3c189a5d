/** Keeps the folders of this machine out of answers that others read; to its own user they say where things are. */
import { hash } from 'node:crypto';
import { dirname, isAbsolute, sep } from 'node:path';
import type { Config } from '../../app/config.ts';
import type { Library } from '../../ingest/index.ts';
import { builtPageFolder } from '../page.ts';
import { type Exposure, isExposed } from './safety.ts';

export type HidePaths = (json: string) => string;

const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);

export function pathHider(config: Exposure & Pick<Config, 'root'>): HidePaths {
  if (!isExposed(config)) return (json) => json;
  const [home, program] = [inJson(config.root.home), inJson(dirname(dirname(builtPageFolder())))];
  return (json) => json.replaceAll(home, 'STEMMA_HOME').replaceAll(program, 'stemma');
}

/** For readers without the token: also hides the folders of the owner's files, which ids of jobs and records contain. */
export function strictPathHider(config: Exposure & Pick<Config, 'root'>, library: Library | null): HidePaths {
  const hideOwn = pathHider(config);
  if (library === null || !isExposed(config) || !config.openReading) return hideOwn;
  return (json) => {
    const folders = new Set(library.origins().flatMap((origin) => (isAbsolute(origin) ? dirname(origin) : [])));
    const patterns = [...folders]
      .filter((folder) => folder !== dirname(folder))
      .sort((a, b) => b.length - a.length)
      .map((folder) => inJson(folder).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
    if (patterns.length === 0) return hideOwn(json);
    // Not the path of a URL. The hash keeps the ids of two files of one name apart.
    const known = new RegExp(`(?<![\\w./-])(?:${patterns.join('|')})(?=${sep === '/' ? '/' : '\\\\'})`, 'g');
    return hideOwn(json.replace(known, (folder) => `folder-${hash('sha256', folder).slice(0, 6)}`));
  };
}
