/** Under `/w/NAME/` are the page and all routes again, for the workspace of that name. */

import { unescape as decoded } from 'node:querystring';
import type { RequestHandler } from 'express';
import { workspaceName } from '../../app/workspaces.ts';
import type { OpenWorkspaces, ServedWorkspace } from '../open-workspaces.ts';
import { isForWatchers } from './safety.ts';

/** Comes before the guards, so that they see every request without its prefix. */
export const takeWorkspacePrefix: RequestHandler = (request, response, next) => {
  const [, name, rest = ''] = /^\/w\/([^/?]+)(.*)$/.exec(request.url) ?? [];
  if (name === undefined) return next();
  // The page asks for its parts relative to its own URL, which therefore ends with a slash.
  if (!rest.startsWith('/')) return response.redirect(308, `./${name}/${rest}`);
  response.locals.workspace = decoded(name);
  request.url = rest;
  next();
};

/** Comes after the guards, so that only a permitted request opens a workspace or learns whether it exists. */
export function routeToWorkspace(
  workspaces: OpenWorkspaces,
  routerFor: (workspace: ServedWorkspace) => RequestHandler,
): RequestHandler {
  const routers = new WeakMap<ServedWorkspace, RequestHandler>();
  return async (request, response, next) => {
    const name = workspaceName(response.locals.workspace ?? workspaces.first);
    if ((name === workspaces.first && workspaces.isFirstCurrent()) || isForWatchers(request.path)) return next();
    const workspace = await workspaces.get(name);
    const router = routers.get(workspace) ?? routerFor(workspace);
    routers.set(workspace, router);
    router(request, response, next);
  };
}
