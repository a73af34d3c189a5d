/** The form in which a question is defined. Its command, route, OpenAPI entry, MCP tool and library call follow from it. */
import { z } from 'zod';
import type { Answer } from '../answers/answer.ts';
import type { Subject } from '../answers/study.ts';
import type { Engine, QueryContext } from '../engine/engine.ts';
import type { Need } from '../engine/memory/graph-holder.ts';
import type { LoadedGraph } from '../engine/memory/loaded-graph.ts';
import type { GraphStore } from '../store/graph-store.ts';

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

/** Answers a query from the graph. The query has subjects or ids in place of names. */
export interface QueryDefinition<Query, Defaults, Output> {
  readonly defaults: Defaults;
  run(store: GraphStore, loaded: LoadedGraph, query: Query, context: QueryContext): Promise<Output>;
  /** What to load of a graph that is too large for memory, or why the query is refused there. */
  needs(query: NoInfer<Query>): Need;
}

/** A query that may leave out what has a default. */
export type Given<Query, Defaults> = Omit<Query, keyof Defaults> & Partial<Query>;

export async function runQuery<Query, Defaults, Output>(
  engine: Engine,
  { defaults, needs, run }: QueryDefinition<Query, Defaults, Output>,
  given: NoInfer<Given<Query, Defaults>>,
  signal?: AbortSignal,
): Promise<Output> {
  const query = { ...defaults, ...given } as Query;
  return engine.onGraph(needs(query), (loaded, context) => run(engine.store, loaded, query, context), signal);
}

/** A paper of an answer: its id, itself, or an item that has it. */
export type NamedPaper = string | { readonly id: string } | { readonly paper: { readonly id: string } };

export interface QuestionDefinition<Input = Record<string, unknown>, Output = object> {
  readonly summary: string;
  readonly parameters: Shape;
  /** Reports parameters that are valid alone, but not together. */
  conflict?(input: Input): { readonly parameter: string; readonly message: string } | null;
  readonly answer: z.ZodType;
  handle(input: Input, context: QuestionContext): Promise<Output>;
  /** The papers that an export of the answer has. Papers that appear only in its explanations are left out. */
  papers(answer: Output): readonly NamedPaper[];
  /** The papers asked about, for answers that list their descendants, prerequisites or similar papers. */
  roots?(answer: Output): readonly NamedPaper[];
  /** The question in words. @param subjects as `handle` resolved them, in order */
  say(input: Input, ...subjects: Subject[]): string;
  /** A request that has an answer in the demo; its path is the route. */
  readonly http: string;
  /** `arguments` are the parameters that are given by position. */
  readonly command: Dialect & { readonly arguments: readonly string[]; readonly examples: readonly string[] };
  readonly tool?: Dialect;
}

type WithDefaults<P extends Shape, Defaults> = {
  [K in keyof P]: K extends keyof Defaults ? z.ZodDefault<P[K]> : P[K];
};
type Described<P extends Shape, A extends z.ZodType> = Omit<
  QuestionDefinition<z.output<z.ZodObject<P>>, Answer<A>>,
  'parameters'
>;

/**
 * Infers the types from the schemas and from `run`, and gives each parameter the default of its name.
 * `resolve` turns the parameters into the query: names become subjects or ids.
 */
export function defineQuestion<P extends Shape, A extends z.ZodType, Query, const Defaults extends object>(
  definition: { readonly parameters: P; readonly answer: A } & QueryDefinition<Query, Defaults, NoInfer<Answer<A>>> &
    NoInfer<
      Omit<Described<P, A>, 'answer' | 'handle'> & {
        resolve(input: z.output<z.ZodObject<P>>, context: QuestionContext): Promise<Given<Query, Defaults>>;
      }
    >,
): Described<P, A> & QueryDefinition<Query, Defaults, Answer<A>> & { readonly parameters: WithDefaults<P, Defaults> } {
  return {
    ...definition,
    parameters: withDefaults(definition.parameters, definition.defaults) as WithDefaults<P, Defaults>,
    handle: async (input, context) =>
      runQuery<Query, Defaults, Answer<A>>(
        context.engine,
        definition,
        await definition.resolve(input, context),
        context.signal,
      ),
  };
}

function withDefaults(parameters: Shape, defaults: object): Shape {
  const given = Object.entries(defaults).flatMap(([name, value]) => {
    const field = parameters[name];
    return field === undefined ? [] : [[name, field.default(value).describe(field.description ?? '')]];
  });
  return { ...parameters, ...Object.fromEntries(given) };
}

/** The schema of a question's input, in the names and with the defaults of a dialect. */
export function inputSchema(
  { parameters, conflict }: Pick<QuestionDefinition, 'parameters' | 'conflict'>,
  { names = {}, defaults = {} }: Dialect = {},
): z.ZodObject {
  const fields = Object.entries(withDefaults(parameters, defaults)).map(([name, field]) => [
    names[name] ?? name,
    field,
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
