/** The Express application. It never listens, so that tests and other servers can hold it; see `listen.ts`. */
import { join } from 'node:path';
import { parse } from 'node:querystring';
import express, { type Express, type RequestHandler } from 'express';
import { rateLimit } from 'express-rate-limit';
import helmet from 'helmet';
import type { Config } from '../app/config.ts';
import type { Engine } from '../graph/index.ts';
import type { Library } from '../ingest/index.ts';
import { errorHandler, notFound } from './http/error-handler.ts';
import { pathHider } from './http/hide-paths.ts';
import { Metrics } from './http/metrics.ts';
import { type Log, observe } from './http/observe.ts';
import { HttpProblem } from './http/problem.ts';
import type { AnyRoute, ApiDescription } from './http/route.ts';
import { checkHostAndOrigin, isForWatchers, isReadingClosed, requireToken } from './http/safety.ts';
import { serveRoutes } from './http/serve-routes.ts';
import { routeToWorkspace, takeWorkspacePrefix } from './http/workspace-prefix.ts';
import { isEnded, Jobs } from './jobs/jobs.ts';
import { OpenWorkspaces } from './open-workspaces.ts';
import { describeApi } from './openapi.ts';
import { builtPageFolder, serveDocumentation, servePage } from './page.ts';
import { allRoutes } from './routes/all-routes.ts';

export interface AppDependencies {
  readonly engine: Engine;
  /** Default: this machine has none. */
  readonly library?: Library | null;
  readonly config: Config;
  /** Receives a line for each request, and unexpected errors; a pino logger fits. */
  readonly log?: Log;
  /** Folder of the built page; default `dist/web` of this package. */
  readonly page?: string;
  /** Runs ingests for the server; by default it takes none. */
  readonly jobs?: Jobs;
  /** Opens the other workspaces of the home; by default none is served. */
  readonly workspaces?: OpenWorkspaces;
  /** For one question; default two minutes. */
  readonly timeLimitMs?: number;
  /** Default all. */
  readonly routes?: readonly AnyRoute[];
}

export function createApp({
  engine,
  library = null,
  config,
  log,
  page = builtPageFolder(),
  jobs = new Jobs(undefined),
  workspaces = new OpenWorkspaces(config),
  routes = allRoutes,
  timeLimitMs,
}: AppDependencies): Express {
  const app = express();
  const metrics = new Metrics(() => jobs.all().filter(({ status }) => !isEnded(status)).length);
  app.disable('x-powered-by');
  // Express's own parser drops the parameters after the thousandth without a word.
  app.set('query parser', (text: string) => parse(text, '&', '=', { maxKeys: 0 }));
  app.set('trust proxy', config.trustedProxies.length > 0 && [...config.trustedProxies]);
  app.use(observe(log, metrics, config));
  app.use(withoutPrefix(config.basePath));
  app.use(headers());
  app.use(checkHostAndOrigin(config));
  app.use(takeWorkspacePrefix);
  app.use('/api', limitRate(config));
  if (isReadingClosed(config)) app.use(guardReading(config));
  let described: ApiDescription | undefined;
  const description = () => {
    described ??= describeApi(routes, config);
    return described;
  };
  const shared = { workspaces, routes, metrics, description };
  app.use(
    routeToWorkspace(workspaces, (workspace) => {
      const router = express.Router();
      serveRoutes(router, { ...workspace, ...shared }, timeLimitMs);
      return router;
    }),
  );
  serveRoutes(app, { engine, library, config, jobs, ...shared }, timeLimitMs);
  servePage(app, page);
  serveDocumentation(app, join(page, '..', 'docs'));
  app.use(notFound);
  app.use(errorHandler(log, pathHider(config)));
  return app;
}

/** Takes requests with the prefix and without: some proxies remove it, and a health check beside the server knows none. */
function withoutPrefix(prefix: string): RequestHandler {
  return (request, response, next) => {
    const { url } = request;
    // The page asks for its parts relative to its own address, which therefore ends with a slash.
    if (prefix !== '' && url === prefix) return response.redirect(308, `${prefix}/`);
    if (prefix !== '' && url.startsWith(`${prefix}/`)) request.url = url.slice(prefix.length);
    next();
  };
}

function guardReading(config: Config): RequestHandler {
  const guard = requireToken(config);
  return (request, response, next) => (isForWatchers(request.path) ? next() : guard(request, response, next));
}

function headers() {
  return helmet({
    contentSecurityPolicy: {
      useDefaults: false,
      directives: {
        defaultSrc: ["'none'"],
        scriptSrc: ["'self'"],
        styleSrc: ["'self'"],
        imgSrc: ["'self'", 'data:'],
        fontSrc: ["'self'"],
        connectSrc: ["'self'"],
        baseUri: ["'none'"],
        formAction: ["'self'"],
        frameAncestors: ["'none'"],
      },
    },
    // Plain HTTP on this machine: nothing to upgrade to.
    strictTransportSecurity: false,
    referrerPolicy: { policy: 'no-referrer' },
  });
}

function limitRate({ rateLimit: limit }: Config) {
  return rateLimit({
    windowMs: 60_000,
    limit,
    standardHeaders: 'draft-8',
    legacyHeaders: false,
    // The address of a client is what `trust proxy` makes of it: other forwarded ones need no warning.
    validate: { xForwardedForHeader: false, forwardedHeader: false },
    handler: (_request, _response, next) => {
      next(
        new HttpProblem('too-many-requests', `More than ${limit} requests in a minute.`, {
          hint: 'Wait as long as Retry-After says.',
        }),
      );
    },
  });
}
