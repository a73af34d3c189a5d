/** Bundles the program for the tests that run it as its user does, unless the bundle is up to date. */
import { bundle } from '../../bundle.mjs';
import { isStale } from '../../cli/build-if-stale.mjs';

export default async function buildProgram(): Promise<void> {
  if (isStale(undefined, 'cli/main.js')) await bundle();
}
