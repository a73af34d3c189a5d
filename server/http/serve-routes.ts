/** Routes on Express: check what comes, answer, send. Other methods of a known address are a 405 that names the right ones. */
import express, { type IRouter, type NextFunction, type Request, type RequestHandler, type Response } from 'express';
import { checkInput } from './check-input.ts';
import { EventsReply, sendEvents } from './events.ts';
import { Gate } from './gate.ts';
import { pathHider, strictPathHider } from './hide-paths.ts';
import { KeptAnswers } from './kept-answers.ts';
import { noteRoute } from './observe.ts';
import { HttpProblem } from './problem.ts';
import { requestSignal } from './request-signal.ts';
import { type AnyRoute, expressPath, type ServerContext } from './route.ts';
import { hasToken, requireToken } from './safety.ts';
import { sendText, TextReply } from './send-text.ts';

/** In bytes: 5,000 ids of ordinary length fit. */
const longestBody = 1_000_000;
const heavyQuestions = { running: 4, waiting: 64 };
/** Of one question, with its time in the queue. */
const defaultTimeLimitMs = 120_000;

export function serveRoutes(app: IRouter, context: ServerContext, timeLimitMs = defaultTimeLimitMs): void {
  const kept = new KeptAnswers(context.engine.store);
  for (const path of new Set(context.routes.map((route) => route.path))) {
    const here = context.routes.filter((route) => route.path === path);
    app.all(expressPath(path), (_request, response, next) => {
      noteRoute(response, path);
      next();
    });
    for (const route of here) {
      app[route.method](expressPath(path), ...guards(route, context), answer(route, context, kept, timeLimitMs));
    }
    app.all(expressPath(path), otherMethod(here));
  }
}

function guards(route: AnyRoute, { config }: ServerContext): RequestHandler[] {
  return [
    ...(route.writes === true || route.isPrivate === true ? [requireToken(config)] : []),
    ...(route.body === undefined ? [] : [requireJson, express.json({ limit: route.longestBody ?? longestBody })]),
  ];
}

function requireJson(request: Request, _response: Response, next: NextFunction): void {
  if (request.is('application/json') === false && request.get('content-length') !== '0') {
    throw new HttpProblem('unsupported-media-type', 'The body must be application/json.');
  }
  next();
}

function answer(route: AnyRoute, context: ServerContext, kept: KeptAnswers, timeLimitMs: number): RequestHandler {
  const gate = route.heavy === true ? new Gate(heavyQuestions) : undefined;
  const [forOwner, forAnybody] = [pathHider(context.config), strictPathHider(context.config, context.library)];
  return async (request, response) => {
    const isOwner = hasToken(request, context.config);
    // A kept answer may go to anybody.
    const hidePaths = route.isKept !== true && isOwner ? forOwner : forAnybody;
    response.locals.hidePaths = hidePaths;
    const input = readInput(route, request);
    const ask = async (signal: AbortSignal) => {
      const work = () => route.handle(input, { ...context, signal, isOwner });
      const reply = await (gate === undefined ? work() : gate.run(work, signal));
      if (reply instanceof EventsReply || reply instanceof TextReply) return reply;
      return new TextReply(hidePaths(JSON.stringify(reply)), 'json', null);
    };
    const signal = requestSignal(response, timeLimitMs);
    // Never cache an answer that depends on a list: it may be a collection, whose changes do not raise the graph's version.
    const isKept = route.isKept === true && !('list' in request.query || 'notIn' in request.query);
    const reply = await (isKept ? kept.get(request.url, ask, signal) : ask(signal));
    if (reply instanceof EventsReply) return sendEvents(reply, request, response, hidePaths);
    // Answers change with the graph, so browsers revalidate them; mostly they get a 304.
    response.set('Cache-Control', 'no-cache');
    await sendText(request, response, reply);
  };
}

function readInput(route: AnyRoute, request: Request): { params: never; query: never; body: never } {
  const params = route.params === undefined ? undefined : checkInput(route.params, joinedParams(request), 'path');
  const query = checkInput(route.query, { ...request.query }, 'query');
  const body = route.body === undefined ? undefined : checkInput(route.body, request.body ?? {}, 'body');
  return { params, query, body } as { params: never; query: never; body: never };
}

/** A parameter that spans slashes comes in pieces. */
function joinedParams(request: Request): Record<string, string> {
  const params: Readonly<Record<string, string | string[]>> = request.params;
  return Object.fromEntries(
    Object.entries(params).map(([name, value]) => [name, Array.isArray(value) ? value.join('/') : value]),
  );
}

function otherMethod(routes: readonly AnyRoute[]): RequestHandler {
  const methods = routes.flatMap(({ method }) => (method === 'get' ? ['GET', 'HEAD'] : [method.toUpperCase()]));
  const allow = [...methods, 'OPTIONS'].join(', ');
  return (request, response) => {
    if (request.method === 'OPTIONS') {
      response.set('Allow', allow).status(204).end();
      return;
    }
    throw new HttpProblem('method-not-allowed', `${request.method} is not allowed here. Allowed: ${allow}.`, {
      headers: { Allow: allow },
    });
  };
}
