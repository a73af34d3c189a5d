/** Keeps the folders of this machine out of answers that others read; to its own user they say where things are. */
import { dirname } from 'node:path';
import type { Config } from '../../app/config.ts';
import { builtPageFolder } from '../page.ts';
import { type Exposure, isExposed } from './safety.ts';

export function pathHider(config: Exposure & Pick<Config, 'root'>): (text: string) => string {
  if (!isExposed(config)) return (text) => text;
  const program = dirname(dirname(builtPageFolder()));
  return (text) => text.replaceAll(config.root.home, 'STEMMA_HOME').replaceAll(program, 'stemma');
}
