/**
 * The URL of a view. The question is in the query string. Sets of papers follow `#`, which is never sent to the server,
 * because they can be longer than a server accepts.
 */

import { queryPairs } from '../api/request.ts';
import type { Kind, Question } from './question.ts';

/** What the page shows. The URL holds all of it, so that every view has a link. */
export interface ViewState {
  readonly question: Question;
  /** The paper that is open in the pane. */
  readonly paper: string | null;
  readonly selected: readonly string[];
  /** The reader's choice, for an answer that can be shown either way. */
  readonly show?: 'list' | 'picture';
}

/** The last one answers any address: it is home. */
export type Kinds = readonly Kind[];

const inFragment = new Set(['node', 'expand', 'selected']);

export function printAddress(kinds: Kinds, { question, paper, selected, show }: ViewState): string {
  const [query, fragment] = [new URLSearchParams(), new URLSearchParams()];
  const parts = queryPairs({ ...kindOf(kinds, question.ask).toAddress(question), show, paper, selected });
  for (const [name, value] of parts) (inFragment.has(name) ? fragment : query).append(name, value);
  return `/${prefixed('?', readable(query))}${prefixed('#', readable(fragment))}`;
}

/** Whatever an address says: what does not fit is left out. */
export function parseAddress(kinds: Kinds, address: string): ViewState {
  const [path = '', fragment = ''] = split(address, '#');
  const query = new URLSearchParams(split(path, '?')[1] ?? '');
  for (const [name, value] of new URLSearchParams(fragment)) if (inFragment.has(name)) query.append(name, value);
  const show = query.get('show');
  return {
    question: questionIn(kinds, query),
    paper: query.get('paper') || null,
    selected: idsIn(query, 'selected'),
    ...((show === 'list' || show === 'picture') && { show }),
  };
}

export function questionIn(kinds: Kinds, query: URLSearchParams): Question {
  const question = kinds.map((kind) => kind.fromAddress(query)).find((each) => each !== null);
  if (question === undefined) throw new Error('The last kind of question must accept any address.');
  return question;
}

export function kindOf(kinds: Kinds, ask: string): Kind {
  const kind = kinds.find((each) => each.ask === ask);
  if (kind === undefined) throw new Error(`No kind of question is called "${ask}".`);
  return kind;
}

/** The ids that an address gives under a name, each once. */
export function idsIn(query: URLSearchParams, name: string): readonly string[] {
  return [...new Set(query.getAll(name).filter((id) => id !== ''))];
}

/** A whole number between two others, both included; null for anything else. */
export function numberIn(query: URLSearchParams, name: string, least: number, greatest: number): number | null {
  const text = query.get(name);
  if (text === null || !/^\d{1,7}$/.test(text)) return null;
  const value = Number(text);
  return value >= least && value <= greatest ? value : null;
}

/** The years that `from` and `to` give; an end before the start is left out. */
export function yearsIn(query: URLSearchParams): { from?: number; to?: number } {
  const [from, to] = [numberIn(query, 'from', 0, 9999), numberIn(query, 'to', 0, 9999)];
  return { ...(from !== null && { from }), ...(to !== null && to >= (from ?? 0) && { to }) };
}

/** Null for a default value, which an address leaves out. */
export function unless<T>(value: T, usual: T): T | null {
  return value === usual ? null : value;
}

/** `:` and `/` may stand in queries as they are; DOIs stay readable. */
function readable(query: URLSearchParams): string {
  return query.toString().replaceAll('%3A', ':').replaceAll('%2F', '/');
}

function prefixed(prefix: string, text: string): string {
  return text === '' ? '' : prefix + text;
}

function split(text: string, mark: string): [string, string?] {
  const at = text.indexOf(mark);
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}
