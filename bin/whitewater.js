#!/usr/bin/env node
// Starts the compiled command, which is one script (tools/build/command.ts). The first `run` saves
// what V8 has compiled, so that later commands start sooner.
'use strict';

const { existsSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { Script } = require('node:vm');

const filename = join(__dirname, '../dist/command/main.js');
// The help needs so little that it gets a cache of its own.
const [, , word] = process.argv;
const purpose = word === '--help' ? word : 'run';

function start() {
  // Of the source, V8 checks only the length.
  const built = Math.trunc(statSync(filename).mtimeMs);
  const cache = `${filename}.${purpose}.${built}.${process.version}.${process.arch}.cache`;
  const cachedData = attempt(() => readFileSync(cache));
  const script = new Script(readFileSync(filename, 'ascii'), { filename, cachedData });
  if (script.cachedDataRejected !== false && word === purpose) {
    process.once('exit', () => attempt(() => save(script, cache)));
  }
  script.runInThisContext()(require, pathToFileURL(filename).href, (name) => import(name));
}

/** In two steps, so that another process never reads half a file. */
function save(script, cache) {
  const draft = `${filename}.${process.pid}.cache`;
  writeFileSync(draft, script.createCachedData(), { flush: true });
  renameSync(draft, cache);
}

/** The command also works without its cache, for instance in a folder that is read-only. */
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}

if (existsSync(filename)) start();
else {
  process.stderr.write(
    'whitewater: not built yet, so there is nothing to start\nhint: type `npm run build`\n',
  );
  process.exitCode = 2;
}
