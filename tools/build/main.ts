// `npm run build:command`: bundles the command, and runs it, which fills its code caches.

import { spawnSync } from 'node:child_process';
import { buildCommand } from './command.ts';

buildCommand('dist/command');
spawnSync(process.execPath, ['bin/whitewater.js', '--help']);
spawnSync(process.execPath, ['bin/whitewater.js', 'run', 'scenarios/clients']);
