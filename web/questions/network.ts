/** The citation network of another question's answer, or of some papers. */
import { idsIn, type Kinds, kindOf, questionIn } from '../state/address.ts';
import type { Answer } from '../state/answer.ts';
import type { Kind, Question } from '../state/question.ts';

export interface NetworkQuestion {
  readonly ask: 'network';
  /** A question, or the ids of papers. */
  readonly of: Question | readonly string[];
  /** Papers whose strongest references and citing papers are added. */
  readonly expanded: readonly string[];
}

export interface NetworkAnswer extends Answer {
  /** What it is the network of. */
  readonly name: string;
}

type NetworkKind = Kind<NetworkQuestion, NetworkAnswer>;

export function networkOf(of: NetworkQuestion['of'], expanded: readonly string[] = []): NetworkQuestion {
  return { ask: 'network', of, expanded };
}

export function isNetwork(question: Question): question is NetworkQuestion {
  return question.ask === 'network';
}

/** The same network with the neighbours of these papers; null when the question is another one. */
export function withExpanded(question: Question, ids: readonly string[]): NetworkQuestion | null {
  return isNetwork(question) ? { ...question, expanded: [...new Set([...question.expanded, ...ids])] } : null;
}

/** @param kinds all other kinds. Their URLs are part of this one's, so it must be listed before them. */
export function networkKind(kinds: Kinds, load: NetworkKind['load']): NetworkKind {
  return {
    ask: 'network',
    fromAddress(query) {
      if (query.get('view') !== 'network') return null;
      const ids = idsIn(query, 'node');
      return networkOf(ids.length > 0 ? ids : questionIn(kinds, query), idsIn(query, 'expand'));
    },
    toAddress: ({ of, expanded }) => ({
      ...('ask' in of ? kindOf(kinds, of.ask).toAddress(of) : { node: of }),
      view: 'network',
      expand: expanded,
    }),
    load,
    title: (_, { name }) => `Network: ${name}`,
    papers: ({ papers }) => papers.map(({ paper }) => paper),
  };
}
