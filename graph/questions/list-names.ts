/** Finds where a clause names a whole reading list: by its repository, or as "my list". */
import type { Lookups } from './lookups.ts';
import type { Meaning } from './names.ts';
import { foldedText, type Word } from './words.ts';

export interface NamedList {
  readonly text: string;
  /** None if the graph lacks the list. */
  readonly meanings: readonly Meaning[];
}

const repository = /^\(?(?:https?:\/\/)?(?:www\.)?(github\.com\/)?([\w.-]+\/)?([\w.-]*\w)(?:[/#]\S*)?\W*$/i;
const ownList =
  /^(?:(?:my|our|the|this|that) (?:(?:reading|paper|whole|entire) )?(?:list|repo|repository|readme)|(?:my|these) papers)$/;
const maxWords = 3;

/** Returns the words with `L` in place of each list, and the first list. */
export async function takeLists(
  words: readonly Word[],
  lookups: Lookups,
): Promise<{ readonly words: readonly Word[]; readonly list: NamedList | undefined }> {
  const rest = [...words];
  let first: NamedList | undefined;
  for (let start = 0; start < rest.length; start++) {
    for (let end = Math.min(rest.length, start + maxWords); end > start; end--) {
      const list = await listIn(rest.slice(start, end), rest[end], lookups);
      if (list === undefined) continue;
      first ??= list;
      rest.splice(start, end - start, { text: rest[end - 1]!.text, folded: 'L' });
      break;
    }
  }
  return { words: rest, list: first };
}

async function listIn(
  words: readonly Word[],
  next: Word | undefined,
  lookups: Lookups,
): Promise<NamedList | undefined> {
  const text = foldedText(words);
  const [, host, owner = '', name = ''] = (words.length === 1 && repository.exec(words[0]!.text)) || [];
  const isRepository = host !== undefined || /^awesome-/i.test(name);
  const typed = isRepository || owner !== '' ? [owner + name, name] : text.startsWith('awesome ') ? [text] : [];
  // "The list of papers on X" and "the reading list for X" are what is asked for.
  const isOwn = ownList.test(text) && !/^(?:of|for|on|about)$/.test(next?.folded ?? '');
  for (const each of isOwn ? ['my list'] : typed.flatMap((one) => [one, one.replace(/^awesome\W/i, '')])) {
    const meanings = (await lookups.names.named(each)).filter(({ isList }) => isList);
    if (meanings.length > 0) return { text: each, meanings };
  }
  return isRepository ? { text: owner + name, meanings: [] } : undefined;
}
