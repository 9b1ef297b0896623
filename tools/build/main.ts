// `npm run build:command`: bundles the command, and runs it, which fills its code caches. `--cold`
// leaves them to the command's first use.

import { spawnSync } from 'node:child_process';
import { buildCommand } from './command.ts';
import { buildPlanting } from './planting.ts';

buildCommand('dist/command');
buildPlanting('dist/planting');
if (!process.argv.includes('--cold')) {
  spawnSync(process.execPath, ['bin/whitewater.js', '--help']);
  spawnSync(process.execPath, ['bin/whitewater.js', 'run', 'scenarios/clients']);
}
