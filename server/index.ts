/** The front door of the server for the command line. */

export {
  type Config,
  type Environment,
  isLoopback,
  loadEnvironmentFile,
  readConfig,
} from '../app/config.ts';
export { type AppDependencies, createApp } from './app.ts';
export { checkExposure } from './http/safety.ts';
export { type IngestTask, Jobs, type JobView, type RunTask } from './jobs/jobs.ts';
export { resumeJobs } from './jobs/resume.ts';
export { defaultPort, type RunningServer, startServer } from './listen.ts';
export { OpenWorkspaces, type ServedWorkspace } from './open-workspaces.ts';
export { describeApi } from './openapi.ts';
export { allRoutes } from './routes/all-routes.ts';
