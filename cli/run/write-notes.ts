/**
 * Notes in a folder of somebody's own: what a person changed is never written over. Each note says in its properties which text was
 * written; where text and note still agree, the note may be renewed. Ticked boxes are no change, and stay ticked.
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../ingest/index.ts';

export interface WrittenNotes {
  readonly written: readonly string[];
  /** Notes that a person changed. */
  readonly kept: readonly string[];
}

const mark = /^stemma: "([0-9a-f]{12})"\n/m;
const ticked = /^(\s*- \[)[xX](\] (\[\[[^\]]+\]\]).*)$/gm;

/** @param notes texts with properties, by file name */
export async function writeNotes(folder: string, notes: ReadonlyMap<string, string>): Promise<WrittenNotes> {
  const written: string[] = [];
  const kept: string[] = [];
  for (const [name, text] of notes) {
    const path = join(folder, name);
    const former = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
    if (former !== null && !isOurs(former)) kept.push(name);
    else {
      await writeWhole(path, renewed(text, former ?? ''));
      written.push(name);
    }
  }
  return { written, kept };
}

function isOurs(note: string): boolean {
  return mark.exec(note)?.[1] === fingerprint(note);
}

function fingerprint(note: string): string {
  return createHash('sha256').update(note.replace(mark, '').replace(ticked, '$1 $2')).digest('hex').slice(0, 12);
}

/** The new text, with the boxes ticked that were, and links to further plans that the paper is part of. */
function renewed(text: string, former: string): string {
  const done = new Set([...former.matchAll(ticked)].map(([, , , link]) => link));
  const plans = /^- part of (.*)$/m;
  const [, own = ''] = plans.exec(text) ?? [];
  const others = (plans.exec(former)?.[1] ?? '').split(', ').filter((link) => link !== '' && link !== own);
  const whole = text.replace(plans, (line) => [line, ...others].join(', '));
  const marked = whole.replace(/\n---\n/, () => `\nstemma: "${fingerprint(whole)}"\n---\n`);
  return marked.replace(/^(\s*- \[) (\] (\[\[[^\]]+\]\]).*)$/gm, (line, open: string, rest: string, link: string) =>
    done.has(link) ? `${open}x${rest}` : line,
  );
}
