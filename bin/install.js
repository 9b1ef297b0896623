// `npm start` and `npm test` run this first. In a clone, it installs what is missing, and builds
// the command. `--current` also replaces a command that is older than its sources. It can use no
// package.
'use strict';

const { spawnSync } = require('node:child_process');
const { existsSync, readFileSync } = require('node:fs');
const { checkNodeVersion } = require('./node-version.js');

/** The script `prepare` would build the whole package, and no dependency needs its own script. */
const INSTALL = 'npm ci --include=dev --ignore-scripts --no-audit --no-fund';
/** A build writes its stamp last. */
const BUILT = ['dist/command/main.js', 'dist/build.stamp'];

/** npm writes its own lock file after all packages, so an interrupted install has none. */
function isInstalled() {
  const installed = packagesIn('node_modules/.package-lock.json');
  return Object.entries(packagesIn('package-lock.json')).every(([path, { version, optional }]) =>
    path in installed
      ? installed[path].version === version && existsSync(`${path}/package.json`)
      : path === '' || optional === true,
  );
}

/** @param {string} lock */
function packagesIn(lock) {
  try {
    return { ...JSON.parse(readFileSync(lock, 'utf8')).packages };
  } catch {
    return {};
  }
}

/** @returns {number} the exit status */
function install() {
  const stdio = ['ignore', 2, 2];
  if (!checkNodeVersion()) return 2;
  if (!isInstalled()) {
    process.stderr.write(`installing Whitewater’s dependencies, once: ${INSTALL}\n`);
    // On Windows, npm is a script.
    if (spawnSync(INSTALL, { stdio, shell: true }).status !== 0) return 2;
  }
  if (BUILT.every(existsSync) && !process.argv.includes('--current')) return 0;
  return spawnSync(process.execPath, ['bin/prepare.js', '--command'], { stdio }).status === 0
    ? 0
    : 2;
}

// An installed copy has no sources.
if (existsSync('tools/build/prepare.ts')) process.exitCode = install();
