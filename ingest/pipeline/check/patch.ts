/** Edits of a text as a unified diff, which `git apply` and `patch` take. Every byte that no edit names stays as it is. */
import { createPatch, OMIT_HEADERS } from 'diff';
import type { Edit } from '../../../graph/model/finding.ts';
import { groupBy } from '../../../graph/model/group-by.ts';

/**
 * @param text the file as it is, byte order mark and line ends included
 * @param path as the patch names it, relative to where it is applied
 * @returns an empty text when nothing changes
 */
export function patchOf(text: string, path: string, edits: readonly Edit[]): string {
  const edited = editedLines(text, edits).join('');
  if (edited === text) return '';
  const hunks = createPatch(path, text, edited, undefined, undefined, { context: 3, headerOptions: OMIT_HEADERS });
  // A tab ends a name with spaces.
  const name = path.includes(' ') ? `${path}\t` : path;
  return `--- a/${name}\n+++ b/${name}\n${hunks}`;
}

/** Lines with their ends. A line that its edits leave blank is removed. */
function editedLines(text: string, edits: readonly Edit[]): string[] {
  const byLine = groupBy(edits, (edit) => edit.line);
  return text.split(/(?<=\n)/).map((before, at) => {
    const [content = '', end = ''] = before.split(/(\r?\n$)/);
    const after = (byLine.get(at + 1) ?? []).reduce((line, { find, put }) => line.replace(find, () => put), content);
    return after.trim() === '' && content.trim() !== '' ? '' : after + end;
  });
}
