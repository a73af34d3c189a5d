/** Runs before each test file. */
import { afterAll, afterEach, expect } from 'vitest';
import { refusedHosts } from './loopback-only.mjs';

const expectLoopbackOnly = () => expect(refusedHosts.splice(0), 'hosts beyond loopback').toEqual([]);
afterEach(expectLoopbackOnly);
afterAll(expectLoopbackOnly);
