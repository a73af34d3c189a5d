/** Answers failed requests: one shape for all errors, and a log line for unexpected ones. */
import type { ErrorRequestHandler, RequestHandler } from 'express';
import { type Log, requestIdOf } from './observe.ts';
import { HttpProblem, problemBody, problemKinds, toHttpProblem } from './problem.ts';
import { clientLeft } from './request-signal.ts';

export const notFound: RequestHandler = (request) => {
  throw new HttpProblem('not-found', `There is nothing at ${request.path.slice(0, 200)}.`, {
    hint: 'GET /api/openapi.json describes what is served.',
  });
};

// Express knows an error handler by its four parameters.
export function errorHandler(log: Log | undefined, hidePaths: (text: string) => string): ErrorRequestHandler {
  return (error: unknown, request, response, next) => {
    if (error === clientLeft) return;
    const problem = toHttpProblem(error);
    const { status } = problemKinds[problem.code];
    const isStarting = problem.code === 'store-busy' && request.path === '/readyz';
    if (status >= 500 && !isStarting) log?.error({ id: requestIdOf(response), err: error }, problem.message);
    if (response.headersSent) {
      next(error);
      return;
    }
    response
      .status(status)
      .set({ ...problem.headers, 'Cache-Control': 'no-store' })
      .type('application/problem+json')
      .send(
        (response.locals.hidePaths ?? hidePaths)(
          JSON.stringify(problemBody(problem, request.originalUrl.slice(0, 2000))),
        ),
      );
  };
}
