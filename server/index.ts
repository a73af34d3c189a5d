/** The server's entry point for the command line. */
export { type Environment, readConfig } from '../app/config.ts';
export { createApp } from './app.ts';
export { type IngestTask, Jobs, type RunTask } from './jobs/jobs.ts';
export { resumeJobs } from './jobs/resume.ts';
export { startServer } from './listen.ts';
export { OpenWorkspaces, type ServedWorkspace } from './open-workspaces.ts';
