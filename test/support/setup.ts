/** Runs before each test file. */

import fc from 'fast-check';
import { afterAll, afterEach, expect } from 'vitest';
import { refusedHosts } from './loopback-only.mjs';
import { seed } from './seed.ts';

fc.configureGlobal({ seed });

const expectLoopbackOnly = () => expect(refusedHosts.splice(0), 'hosts beyond loopback').toEqual([]);
afterEach(expectLoopbackOnly);
afterAll(expectLoopbackOnly);
