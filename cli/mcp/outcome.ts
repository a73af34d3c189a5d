/**
 * The form of every result. An assistant must not take "this graph does not know" for "there is none": the two have different
 * words, and both say why.
 */
import { z } from 'zod';
import { isStemmaError } from '../../graph/index.ts';
import { citersHere } from '../../graph/model/coverage.ts';
import { splitFetchAdvice } from '../../graph/model/topic.ts';
import type { AnyAnswer } from '../text/answer-text.ts';
import { rootsToward } from '../text/completeness-note.ts';

const statuses = ['answered', 'none-in-this-graph', 'not-known'] as const;

export function outcome(answer: z.ZodType) {
  return z.strictObject({
    status: z
      .enum(statuses)
      .describe(
        '`none-in-this-graph`: looked for, and this graph has none, though others may exist. `not-known`: this graph cannot tell',
      ),
    said: z.string().describe('The question as it was understood').exactOptional(),
    why: z.string().describe('What is missing from the graph').exactOptional(),
    answer: answer.exactOptional(),
  });
}

export interface Outcome {
  readonly status: (typeof statuses)[number];
  readonly said?: string;
  readonly why?: string;
  readonly answer?: unknown;
}

/**
 * @param papers those that the answer found, as its definition in the catalog lists them
 * @param notes what the answer leaves out
 */
export function outcomeOf(said: string, answer: AnyAnswer, papers: readonly unknown[], notes: string | null): Outcome {
  // Many systems have no paper, so they are counted themselves.
  const isFound = 'system' in answer ? answer.system !== null || answer.items.length > 0 : papers.length > 0;
  if (isFound) return { status: 'answered', said, ...(notes === null ? {} : { why: notes }), answer };
  const unread = rootsToward('ancestors', answer)
    .filter(({ referencesStatus }) => referencesStatus !== 'known')
    .map(({ title }) => `"${title}"`);
  if (unread.length > 0) {
    const why = `The reference list of ${unread.join(', ')} is not known here, so what it builds on cannot be told.`;
    return { status: 'not-known', said, why };
  }
  const unfetched = rootsToward('descendants', answer).find(({ counts }) => (counts.worldwide ?? 0) > counts.citations);
  if (unfetched !== undefined)
    return { status: 'not-known', said, why: `${citersHere(unfetched)} \`expand\` fetches more.` };
  return {
    status: 'none-in-this-graph',
    said,
    why: 'Nothing was found here. This graph holds a selection of papers and systems, so it does not follow that there is none.',
    answer,
  };
}

/** A name that means nothing here, or a question that is not understood. Other errors are none of the assistant's. */
function notKnown(error: unknown): Outcome | null {
  if (!isStemmaError(error) || error.code === 'internal') return null;
  const [hint, topic] = splitFetchAdvice(error.hint ?? '');
  const tool = topic === undefined ? '' : `The tool \`fetch_topic\` fetches "${topic}" as a topic.`;
  return { status: 'not-known', why: [error.message, hint, tool].filter((part) => part !== '').join(' ') };
}

export interface Told {
  /** For clients that show text alone. */
  readonly text: string;
  readonly outcome: Outcome;
}

/** What is not known is an answer too, not an error. */
export async function replied(work: () => Promise<Told>) {
  const { text, outcome: result } = await work().catch((error: unknown): Told => {
    const known = notKnown(error);
    if (known === null) throw error;
    return { text: `${known.status}: ${known.why}`, outcome: known };
  });
  return { content: [{ type: 'text' as const, text }], structuredContent: result as never };
}
