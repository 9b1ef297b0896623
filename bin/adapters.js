// `npm run adapters`: starts adapters/build.sh, or says what that needs.
'use strict';

const { spawnSync } = require('node:child_process');

/** @param {string} hint */
function refuse(hint) {
  process.stderr.write(
    `whitewater: building the libraries' adapters needs bash on Linux, macOS or WSL\nhint: ${hint}\n`,
  );
  process.exitCode = 2;
}

// Git Bash is not enough: the script makes links and launchers that Windows cannot start.
if (process.platform === 'win32') {
  refuse("etcd's adapter needs only Go: go build -C adapters/etcd -o ../bin/etcd-3.7.0.exe");
} else {
  const words = ['adapters/build.sh', ...process.argv.slice(2)];
  const { error, status } = spawnSync('bash', words, { stdio: 'inherit' });
  if (error === undefined) process.exitCode = status ?? 1;
  else refuse('install the package bash');
}
