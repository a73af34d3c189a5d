/** The form in which a question is defined. Its command, route, OpenAPI entry, MCP tool and library call follow from it. */
import { z } from 'zod';
import type { Answer } from '../answers/answer.ts';
import type { Subject } from '../answers/study.ts';
import type { Engine } from '../engine/engine.ts';

export type Shape = Readonly<Record<string, z.ZodType>>;

export interface QuestionContext {
  readonly engine: Engine;
  readonly signal: AbortSignal | undefined;
  /** The likeliest meaning of a name; a typed question gives its subjects as they are. @throws StemmaError `not-found` */
  subject(name: string | Subject): Promise<Subject>;
}

/** Where one interface was released with other names or defaults than the question's own. */
export interface Dialect {
  readonly names?: Readonly<Record<string, string>>;
  readonly defaults?: Readonly<Record<string, unknown>>;
}

export interface QuestionDefinition<Input = Record<string, unknown>, Output = object> {
  readonly summary: string;
  readonly parameters: Shape;
  /** Reports parameters that are valid alone, but not together. */
  conflict?(input: Input): { readonly parameter: string; readonly message: string } | null;
  readonly answer: z.ZodType;
  handle(input: Input, context: QuestionContext): Promise<Output>;
  /** The question in words. @param subjects as `handle` resolved them, in order */
  say(input: Input, ...subjects: Subject[]): string;
  /** A request that has an answer in the demo; its path is the route. */
  readonly http: string;
  /** `arguments` are the parameters that are given by position. */
  readonly command: Dialect & { readonly arguments: readonly string[]; readonly examples: readonly string[] };
  readonly tool?: Dialect;
}

/** Infers the types of the handler from the schemas. */
export function defineQuestion<P extends Shape, A extends z.ZodType>(
  definition: { readonly parameters: P; readonly answer: A } & NoInfer<
    Omit<QuestionDefinition<z.output<z.ZodObject<P>>, Answer<A>>, 'parameters' | 'answer'>
  >,
): Omit<QuestionDefinition<z.output<z.ZodObject<P>>, Answer<A>>, 'parameters'> & { readonly parameters: P } {
  return definition;
}

/** The schema of a question's input, in the names and with the defaults of a dialect. */
export function inputSchema(
  { parameters, conflict }: Pick<QuestionDefinition, 'parameters' | 'conflict'>,
  { names = {}, defaults = {} }: Dialect = {},
): z.ZodObject {
  const fields = Object.entries(parameters).map(([name, field]) => [
    names[name] ?? name,
    name in defaults ? field.default(defaults[name]).describe(field.description ?? '') : field,
  ]);
  return z.strictObject(Object.fromEntries(fields)).superRefine((input, context) => {
    const found = conflict?.(withOwnNames(input, { names }));
    if (found) context.addIssue({ code: 'custom', path: [found.parameter], message: found.message });
  });
}

/** Translates input from a dialect's names to those that the handler takes. */
export function withOwnNames(input: object, { names = {} }: Dialect = {}): Record<string, unknown> {
  const own = new Map(Object.entries(names).map(([name, spoken]) => [spoken, name]));
  return Object.fromEntries(Object.entries(input).map(([name, value]) => [own.get(name) ?? name, value]));
}

/** @param onName receives each name with all its meanings, the likeliest first */
export function questionContext(
  engine: Engine,
  signal?: AbortSignal,
  onName?: (name: string, meanings: readonly [Subject, ...Subject[]]) => void,
): QuestionContext {
  const subject = async (name: string | Subject) => {
    if (typeof name !== 'string') return name;
    const meanings = await engine.subjects(name, signal);
    onName?.(name, meanings);
    return meanings[0];
  };
  return { engine, signal, subject };
}

/** Says how a name with several meanings was taken. */
export function sayMeanings(name: string, taken: Subject, others: readonly Subject[]): string {
  const also = others.slice(0, 3).map(({ kind, text }) => `the ${kind} "${text}"`);
  return `"${name}" is taken as ${taken.kind === 'author' ? 'an' : 'a'} ${taken.kind}; it may also mean ${also.join(', ')}.`;
}
