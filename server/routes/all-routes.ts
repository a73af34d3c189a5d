/** All routes, in the order in which they are matched. */
import type { AnyRoute } from '../http/route.ts';
import { askRoutes } from './ask.ts';
import { fieldRoute } from './field.ts';
import { graphRoutes } from './graph.ts';
import { growRoutes } from './grow.ts';
import { jobRoutes } from './jobs.ts';
import { listRoutes } from './lists.ts';
import { paperRoute, paperRoutes } from './papers.ts';
import { pdfRoutes } from './pdfs.ts';
import { questionRoutes } from './questions.ts';
import { readRoutes } from './read.ts';
import { readingOrderRoute } from './reading-order.ts';
import { reviewRoutes } from './review.ts';
import { savedRoutes } from './saved.ts';
import { serviceRoutes } from './service.ts';
import { whyMergedRoute } from './why-merged.ts';
import { workspaceRoutes } from './workspaces.ts';
import { zoteroRoutes } from './zotero.ts';

export const allRoutes: readonly AnyRoute[] = [
  ...serviceRoutes,
  ...askRoutes,
  ...jobRoutes,
  ...growRoutes,
  ...pdfRoutes,
  ...reviewRoutes,
  ...listRoutes,
  ...workspaceRoutes,
  ...paperRoutes,
  ...questionRoutes,
  ...readRoutes,
  ...savedRoutes,
  ...zoteroRoutes,
  whyMergedRoute,
  // Last of the papers: its id may contain slashes.
  paperRoute,
  ...graphRoutes,
  fieldRoute,
  readingOrderRoute,
];
