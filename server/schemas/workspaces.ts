/** Workspaces, as the routes take and give them. */
import { z } from 'zod';

const name = z.string().min(1).max(100).describe('Up to 50 letters, digits, hyphens and underscores');

export const workspaceParams = z.strictObject({ workspace: name });
export const workspaceBody = z.strictObject({ name }).meta({ id: 'WorkspaceName' });

export const workspace = z
  .strictObject({
    name,
    path: z.string().describe('Where its page is; its routes are below that'),
    current: z.boolean().describe('Whether the request addressed it'),
    fixed: z
      .boolean()
      .describe('Whether it cannot be renamed or removed: the default, and the one the server started with'),
  })
  .meta({ id: 'Workspace' });

export const workspacePage = z
  .strictObject({ items: z.array(workspace), next: z.null() })
  .meta({ id: 'WorkspacePage' });

export const listFit = z
  .strictObject({
    unrelated: z.boolean().describe('False too when there is no other list, or no citation to judge by'),
  })
  .meta({ id: 'ListFit' });
