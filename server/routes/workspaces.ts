/** Lists, creates, renames and removes workspaces. */
import { isUnrelated } from '../../app/unrelated-list.ts';
import {
  createWorkspace,
  defaultWorkspace,
  listWorkspaces,
  movableWorkspace,
  removeWorkspace,
  renameWorkspace,
} from '../../app/workspaces.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { listParams } from '../schemas/parameters.ts';
import { listFit, workspace, workspaceBody, workspacePage, workspaceParams } from '../schemas/workspaces.ts';

function described(name: string, { config, workspaces }: RouteContext) {
  return {
    name,
    path: `${config.basePath}/w/${encodeURIComponent(name)}/`,
    current: name === (config.workspace ?? defaultWorkspace),
    fixed: name === defaultWorkspace || name === workspaces.first,
  };
}

function all(context: RouteContext) {
  return { items: listWorkspaces(context.config).map((name) => described(name, context)), next: null };
}

export const workspaceRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/workspaces',
    summary: 'The workspaces of this home; each has all routes under `/w/NAME`',
    response: workspacePage,
    handle: async (_, context) => all(context),
  }),
  route({
    method: 'post',
    path: '/api/workspaces',
    summary: 'Create an empty workspace: `{ "name" }`',
    writes: true,
    body: workspaceBody,
    response: workspace,
    handle: async ({ body }, context) => described(await createWorkspace(context.config, body.name), context),
  }),
  route({
    method: 'post',
    path: '/api/workspaces/{workspace}/rename',
    summary: 'Rename a workspace: `{ "name" }`',
    example: '/api/workspaces/crispr/rename',
    writes: true,
    params: workspaceParams,
    body: workspaceBody,
    response: workspace,
    handle: async ({ params, body }, context) => {
      await context.workspaces.release(movableWorkspace(context.config, params.workspace));
      return described(await renameWorkspace(context.config, params.workspace, body.name), context);
    },
  }),
  route({
    method: 'delete',
    path: '/api/workspaces/{workspace}',
    summary: 'Delete a workspace with its lists, decisions and read marks; the answer is those that remain',
    example: '/api/workspaces/gene-editing',
    writes: true,
    params: workspaceParams,
    response: workspacePage,
    handle: async ({ params }, context) => {
      await context.workspaces.release(movableWorkspace(context.config, params.workspace));
      await removeWorkspace(context.config, params.workspace);
      return all(context);
    },
  }),
  route({
    method: 'get',
    path: '/api/lists/{list}/fit',
    summary: 'Whether a list has nothing to do with the other lists of its workspace',
    example: '/api/lists/distributed-systems/fit',
    params: listParams,
    response: listFit,
    handle: async ({ params }, { engine }) => ({ unrelated: await isUnrelated(engine.store, params.list) }),
  }),
];
