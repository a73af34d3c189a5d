/** Checks that the installed command serves the page with its script, the manual, and clusters, which need the worker. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';

const server = spawn('node_modules/.bin/stemma', ['serve', '--port', '0'], { stdio: ['ignore', 'pipe', 'inherit'] });
try {
  const [base] = /http:\S+/.exec(await once(server.stdout, 'data'));
  const get = async (path) => {
    const response = await fetch(new URL(path, base));
    assert.equal(response.status, 200, path);
    return response.text();
  };
  await get(/<script[^>]* src="([^"]+)"/.exec(await get('/'))[1]);
  assert.match(await get('/docs/sources.html'), /OpenAlex/);
  await get('/api/clusters');
} finally {
  server.kill();
}
