/** For `node --import`: kills the process just before it commits for the time that KILL_AT_COMMIT names. */
import { createRequire } from 'node:module';

const { prototype } = createRequire(import.meta.url)('libsql');
const { exec } = prototype;
let left = Number(process.env.KILL_AT_COMMIT);

prototype.exec = function (sql) {
  if (sql === 'COMMIT' && --left === 0) process.kill(process.pid, 'SIGKILL');
  return exec.call(this, sql);
};
