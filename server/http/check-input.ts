/** Checks requests against their schemas, and reports all invalid parameters together. */
import type { z } from 'zod';
import { fromText } from '../../graph/catalog/from-text.ts';
import { shorten } from '../../graph/index.ts';
import { HttpProblem } from './problem.ts';

export type InputPlace = 'path' | 'query' | 'body';

/** Faults that an answer names; of thousands the first ones are enough to see what is wrong. */
const mostFaults = 20;

/** The checked value. @throws HttpProblem `bad-input` with one line for each misfit */
export function checkInput<S extends z.ZodObject>(schema: S, value: object, place: InputPlace): z.output<S> {
  const result = schema.safeParse(place === 'query' ? fromText(schema.shape, value) : value);
  if (result.success) return result.data;
  const faults = result.error.issues.flatMap((issue) => describeIssue(issue, schema, place));
  const errors = faults.slice(0, mostFaults);
  const more = faults.length > mostFaults ? `; and ${faults.length - mostFaults} more` : '';
  const detail = errors.map(({ where, message }) => `${where}: ${message}`).join('; ');
  throw new HttpProblem('bad-input', `${detail}${more}.`, { errors });
}

function describeIssue(
  issue: z.core.$ZodIssue,
  schema: z.ZodObject,
  place: InputPlace,
): { where: string; message: string }[] {
  if (issue.code === 'unrecognized_keys') {
    const known = Object.keys(schema.shape);
    const message = known.length === 0 ? 'unknown; none is accepted' : `unknown; accepted: ${known.join(', ')}`;
    return issue.keys.map((key) => ({ where: `${place} ${shorten(key, 60)}`, message }));
  }
  const path = issue.path.map(String).join('.');
  return [{ where: path === '' ? place : `${place} ${shorten(path, 60)}`, message: issue.message }];
}
