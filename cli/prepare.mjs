/**
 * npm's `prepare`: builds the package when another project installs it from a git URL or a folder, where npm does not run
 * `prepack`. Work in the checkout itself (`npm ci`, `npx stemma`) needs no build here: the first command makes one.
 */
import { execSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';

const { INIT_CWD: caller = '.', npm_config_local_prefix: project = caller } = process.env;
const isOwnWork = [caller, project].some((folder) => existsSync(folder) && realpathSync(folder) === realpathSync('.'));

if (!isOwnWork && existsSync('tsconfig.json')) {
  const run = (line) => execSync(line, { stdio: ['ignore', 2, 2] });
  // npm installs no build tools for a folder, nor for a global install from git.
  if (!existsSync('node_modules/rolldown')) run('npm ci --include=dev --global=false --prefix=. --no-audit --no-fund');
  run('npm run --silent prepack');
}
