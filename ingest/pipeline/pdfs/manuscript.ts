/** A manuscript's references as a reading list, so that `check` examines what it cites. */
import { basename } from 'node:path';
import { StemmaError } from '../../../graph/model/errors.ts';
import { referenceLine } from '../../read/pdf/pdf-list.ts';
import type { ListText } from '../list-input.ts';
import { withPdfsRead } from './list-pdfs.ts';

/**
 * Line n of the list is reference n. Folders and other lists are returned unchanged.
 * @throws StemmaError `bad-input` for a file that cannot be read or has no reference list
 */
export async function citedByManuscript(list: ListText): Promise<ListText> {
  if (list.format !== 'pdfs' || list.adds !== true) return list;
  const { paper, name, file } = (await withPdfsRead(list)).pdfs!.read[0]!;
  if (paper.references.length === 0) throw new StemmaError('bad-input', `${name}: no reference list was found.`);
  const text = paper.references.map((reference) => `${referenceLine(reference)}\n`).join('');
  return { origin: file.path, name: `References of ${basename(name)}`, format: 'pdfs', text };
}
