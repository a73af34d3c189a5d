/**
 * A route as a value: what it takes, what it gives, and how it answers. Express, OpenAPI and the tests all read the same
 * list, so that what is served is what is described.
 */
import { z } from 'zod';
import type { Config } from '../../app/config.ts';
import type { Answer } from '../../graph/answers/answer.ts';
import type { Engine } from '../../graph/index.ts';
import type { Library } from '../../ingest/index.ts';
import type { Jobs } from '../jobs/jobs.ts';
import type { OpenWorkspaces } from '../open-workspaces.ts';
import type { EventsReply } from './events.ts';
import type { Metrics } from './metrics.ts';
import type { TextReply } from './send-text.ts';

/** OpenAPI 3.1. */
export type ApiDescription = Readonly<Record<string, unknown>> & { readonly openapi: string };

export interface ServerContext {
  readonly engine: Engine;
  /** null on a machine that only serves a graph. */
  readonly library: Library | null;
  readonly config: Config;
  readonly jobs: Jobs;
  readonly workspaces: OpenWorkspaces;
  readonly metrics: Metrics;
  readonly routes: readonly AnyRoute[];
  /** Of the routes, in OpenAPI. */
  readonly description: () => ApiDescription;
}

export interface RouteContext extends ServerContext {
  /** Aborted when the client leaves or the time limit is reached; for the engine. */
  readonly signal: AbortSignal;
  /** The request has the token, or none is set. */
  readonly isOwner: boolean;
}

type Input<S extends z.ZodType | undefined> = S extends z.ZodType ? z.output<S> : undefined;
type Reply<S extends z.ZodType | undefined> = S extends z.ZodType ? Answer<S> | TextReply : TextReply | EventsReply;

export interface AnyRoute {
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete';
  /** With parameters in braces. `{id}` may span slashes, so that `/api/papers/10.1145/1.2` works unencoded. */
  readonly path: string;
  readonly summary: string;
  /** One request that answers on a graph with the bundled collection, for the documentation. */
  readonly example: string;
  readonly params?: z.ZodObject | undefined;
  readonly query: z.ZodObject;
  readonly body?: z.ZodObject | undefined;
  /** In bytes; one megabyte unless given. */
  readonly longestBody?: number;
  /** The schema of the JSON answer; none for files. */
  readonly response?: z.ZodType | undefined;
  /** Media types of a file answer; with `response` too, the request says which of the two it wants. */
  readonly files?: readonly string[];
  /** A few of these run at once, and some more wait: each route has a limit of its own, so that none holds up another. */
  readonly heavy?: boolean;
  /** The answer follows from the address, the graph and the day: it is kept until one of them changes. */
  readonly isKept?: boolean;
  /** Changes something: needs the token wherever one is set. */
  readonly writes?: boolean;
  /** Needs the token wherever one is set, even if reading is open. */
  readonly isPrivate?: boolean;
  handle(input: { params: never; query: never; body: never }, context: RouteContext): Promise<unknown>;
}

const noQuery = z.strictObject({});

/** Gives the handler the types of the route's schemas. By default a route takes no query, and its path is its example. */
export function route<
  P extends z.ZodObject | undefined = undefined,
  Q extends z.ZodObject = z.ZodObject,
  B extends z.ZodObject | undefined = undefined,
  R extends z.ZodType | undefined = undefined,
>(
  definition: Omit<AnyRoute, 'example' | 'params' | 'query' | 'body' | 'response' | 'handle'> & {
    readonly example?: string;
    readonly params?: P;
    readonly query?: Q;
    readonly body?: B;
    readonly response?: R;
    handle(input: { params: Input<P>; query: z.output<Q>; body: Input<B> }, context: RouteContext): Promise<Reply<R>>;
  },
): AnyRoute {
  return { example: definition.path, query: noQuery, ...definition };
}

/** Express's spelling of a path. */
export function expressPath(path: string): string {
  return path.replaceAll('{id}', '*id').replace(/\{(\w+)\}/g, ':$1');
}
