/**
 * Papers as a list: a cluster, a reading list, everything, or the answer to a question in words that has no view of its own.
 */
import type { SaidQuestion } from '../api/client.ts';
import type { Query } from '../api/request.ts';
import { numberIn } from '../state/address.ts';
import type { Kind, Question } from '../state/question.ts';
import { type FieldQuestion, fieldKind, fieldOf } from './field.ts';
import type { ListAnswer, ListSource } from './load-list.ts';

export interface ListQuestion {
  readonly ask: 'list';
  readonly of: ListSource;
  /** Papers of the field drawn at most: the picture stays the field. */
  readonly drawn: number;
}

export function listOf(of: ListSource, drawn: number = fieldOf().papers): ListQuestion {
  return { ask: 'list', of, drawn };
}

/** How many papers of the field a question draws, so that the next one draws the same. */
export function drawnOf(question: Question): number {
  const { drawn, papers } = question as Partial<ListQuestion & FieldQuestion>;
  return drawn ?? papers ?? fieldOf().papers;
}

/** Whether it lists what the reader keeps: collections, notes or read marks. */
export function isSavedList(question: Question): question is ListQuestion {
  const { of } = question as ListQuestion;
  return question.ask === 'list' && (typeof of === 'string' ? of !== 'everything' : 'saved' in of);
}

const mostSubjects = 1_000_000;

export const listKind: Kind<ListQuestion, ListAnswer> = {
  ask: 'list',
  opensAs: ({ kind, cluster }) => (kind === 'stemma' || cluster !== undefined ? 'picture' : 'list'),
  fromAddress(query) {
    const drawn = fieldKind.fromAddress(query)!.papers;
    const subject = numberIn(query, 'subject', 0, mostSubjects);
    const [readingList, words] = [query.get('list'), query.get('ask')];
    if (subject !== null) return listOf({ subject }, drawn);
    if (words !== null && words !== '') return listOf({ words }, drawn);
    if (query.has('files')) return listOf({ files: query.get('files')! }, drawn);
    if (query.has('saved')) return listOf({ saved: query.get('saved')! }, drawn);
    if (query.get('search')) return listOf({ search: query.get('search')! }, drawn);
    if (query.has('notes')) return listOf('notes', drawn);
    if (query.has('read')) return listOf('read', drawn);
    if (readingList === null) return null;
    const beside = query.get('beside') ?? '';
    if (readingList !== '' && beside !== '') return listOf({ readingList, beside }, drawn);
    return listOf(readingList === '' ? 'everything' : { readingList }, drawn);
  },
  toAddress: ({ of, drawn }) => ({ ...partsOf(of), ...fieldKind.toAddress(fieldOf(drawn)) }),
  async load(api, { of, drawn }, abort) {
    const [{ loadList }, { listPicture }] = await Promise.all([import('./load-list.ts'), import('./list-picture.ts')]);
    const list = await loadList(api, of, abort);
    const field = { drawn, withMore: (papers: number) => listOf(of, papers), isHighlighted: of !== 'everything' };
    return { ...(await listPicture(api, list, field, abort)), ...list };
  },
  title: (_, { name }) => name,
  papers: ({ kind, papers, groups }) =>
    (kind === 'stemma' ? papers : groups.flatMap((group) => group.papers)).map(({ paper }) => paper),
  // What was said is read again as the same question.
  fromAsked: ({ said }: SaidQuestion) => listOf({ words: said }),
};

function partsOf(of: ListSource): Query {
  if (typeof of === 'string') return { [of === 'everything' ? 'list' : of]: '' };
  if ('words' in of) return { ask: of.words };
  return 'readingList' in of ? { list: of.readingList, beside: of.beside } : of;
}
