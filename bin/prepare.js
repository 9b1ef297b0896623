// npm runs this in a clone, and also in an installed copy that is packed again, which has nothing to build.
'use strict';

const { spawnSync } = require('node:child_process');
const { existsSync } = require('node:fs');

const BUILDER = 'tools/build/prepare.ts';

if (existsSync(BUILDER)) {
  if (existsSync('node_modules/esbuild')) {
    const words = [BUILDER, ...process.argv.slice(2)];
    process.exitCode = spawnSync(process.execPath, words, { stdio: 'inherit' }).status ?? 1;
  } else {
    process.stderr.write(
      'whitewater: cannot build, because npm has not installed the tools for that\n' +
        'hint: in a clone, type npm ci --include=dev\n' +
        'npm cannot install from Git with --global, so type npm pack URL, and install that file\n',
    );
    process.exitCode = 2;
  }
}
