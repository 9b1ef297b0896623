#!/usr/bin/env node
// Starts the compiled command, which is one script (tools/build/command.ts). The first `run` saves
// what V8 has compiled, so that later commands start sooner.
'use strict';

const { Buffer } = require('node:buffer');
const { existsSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { Script } = require('node:vm');
const { crc32 } = require('node:zlib');
const { checkNodeVersion } = require('./node-version.js');

const CHECKSUM_BYTES = 8;
const filename = join(__dirname, '../dist/command/main.js');
// The help needs so little that it gets a cache of its own.
const [, , word] = process.argv;
const purpose = word === '--help' ? word : 'run';

function start() {
  // Of the source, V8 checks only the length.
  const built = Math.trunc(statSync(filename).mtimeMs);
  const cache = `${filename}.${purpose}.${built}.${process.version}.${process.arch}.cache`;
  const cachedData = attempt(() => load(cache));
  const script = new Script(readFileSync(filename, 'ascii'), { filename, cachedData });
  if (script.cachedDataRejected !== false && word === purpose) {
    process.once('exit', () => attempt(() => save(script, cache)));
  }
  script.runInThisContext()(require, pathToFileURL(filename).href, (name) => import(name));
}

/** V8 trusts its cache, and crashes on a damaged one. So the file begins with a checksum. */
function load(cache) {
  const bytes = readFileSync(cache);
  const data = bytes.subarray(CHECKSUM_BYTES);
  return checksumOf(data).equals(bytes.subarray(0, CHECKSUM_BYTES)) ? data : undefined;
}

function checksumOf(data) {
  return Buffer.from(crc32(data).toString(16).padStart(CHECKSUM_BYTES, '0'));
}

/** In two steps, so that another process never reads half a file. */
function save(script, cache) {
  const draft = `${filename}.${process.pid}.cache`;
  const data = script.createCachedData();
  writeFileSync(draft, Buffer.concat([checksumOf(data), data]), { flush: true });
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

if (!checkNodeVersion()) process.exitCode = 2;
else if (existsSync(filename)) start();
else {
  const hint = __dirname.includes('node_modules')
    ? 'install it again, and let npm run its scripts'
    : 'type `npm run build`';
  process.stderr.write(`whitewater: not built yet, so there is nothing to start\nhint: ${hint}\n`);
  process.exitCode = 2;
}
