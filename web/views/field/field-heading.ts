/** The heading of the whole field. Pure. */
import { capitalized } from '../../../graph/model/phrasing.ts';

/** "savedrecs", "mcda_scopus", "Export2024", "export (3)"; not "Consensus". */
const fileName = /^(?:\p{Ll}\S*|\S*[\d_]\S*|\S+ \(\d+\))$/u;

/**
 * Returns the title of the only reading list, unless it is that of a file; else the workspace's name; else "The whole field".
 * @param path of the page, which names any workspace but the default
 */
export function fieldHeading(titles: readonly string[], path: string): string {
  const workspace = /\/w\/(?!default\/)([^/]+)\/$/.exec(path)?.[1];
  const own = titles.length === 1 && !fileName.test(titles[0]!) ? titles[0] : undefined;
  if (workspace === undefined || own?.includes(' ')) return own ?? 'The whole field';
  return capitalized(decodeURIComponent(workspace).replaceAll('-', ' '));
}
