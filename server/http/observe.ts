/** Gives every request an id, and notes how it went: a line in the log, and the metrics. */
import { randomUUID } from 'node:crypto';
import type { RequestHandler, Response } from 'express';
import type { Config } from '../../app/config.ts';
import type { Metrics } from './metrics.ts';

/** A pino logger fits. */
export interface Log {
  info(details: object, message: string): void;
  error(details: object, message: string): void;
}

/** Methods beyond these are counted as one, since a client can invent as many as it likes. */
const methods = new Set(['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS']);

export function observe(
  log: Log | undefined,
  metrics: Metrics,
  { trustedProxies }: Pick<Config, 'trustedProxies'>,
): RequestHandler {
  return (request, response, next) => {
    const given = trustedProxies.length > 0 ? request.get('X-Request-Id') : undefined;
    const id = given !== undefined && /^[\w.-]{1,64}$/.test(given) ? given : randomUUID();
    response.locals.requestId = id;
    response.set('X-Request-Id', id);
    const begin = performance.now();
    const end = metrics.begin();
    response.once('close', () => {
      const ms = performance.now() - begin;
      const method = methods.has(request.method) ? request.method : 'other';
      const route = (response.locals.route as string | undefined) ?? 'other';
      // As nginx does it: nobody was there any more to get an answer.
      const status = response.writableFinished ? response.statusCode : 499;
      end({ method, route, status }, ms / 1000);
      const url = request.originalUrl.slice(0, 500);
      log?.info({ id, method: request.method, url, route, status, ms: Math.round(ms), ip: request.ip }, 'request');
    });
    next();
  };
}

/** Names the route for log and metrics. */
export function noteRoute(response: Response, route: string): void {
  response.locals.route = route;
}

export function requestIdOf(response: Response): string | undefined {
  return response.locals.requestId as string | undefined;
}
