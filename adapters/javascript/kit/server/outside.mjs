// `fs` while no node runs: as the adapter and shared packages load, or in the callback of a real timer.
// Only the adapter's own lines may change real files then. What others write goes to the scratch folder.

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deepError, foreignFramesOf } from '../stacks.mjs';
import { before, isLoading, isOfPackage, placeOf, refuse, shown } from './running.mjs';
import {
  enterScratch,
  hasStandIn,
  isBelow,
  isScratch,
  prepareStandIn,
  standInFor,
} from './scratch.mjs';

/**
 * `write` needs no old content, `update` does, and `change` moves, removes or alters what is there.
 * @typedef {'examine' | 'read' | 'write' | 'update' | 'mkdir' | 'change'} Use
 */

/** What functions do with their first arguments. @type {Record<string, (Use | 'open')[]>} */
const USES = {
  'access exists stat lstat statfs readdir opendir readlink realpath watch watchFile unwatchFile': [
    'examine',
  ],
  'open readFile openAsBlob': ['open'],
  'writeFile appendFile mkdtemp mkdtempDisposable': ['write'],
  mkdir: ['mkdir'],
  'rm rmdir unlink truncate chmod lchmod chown lchown utimes lutimes': ['change'],
  'copyFile cp': ['read', 'write'],
  'rename link symlink': ['change', 'write'],
};
const STREAMS = /^(\/dev\/(null|stdout|stderr|tty)|\\\\\.\\nul)$/i;
const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = fs.constants;
const { existsSync, statSync } = fs;

/** The real files that were read outside a node, each with the line. @type {Map<string, string>} */
export const readOutside = new Map();
/** The files that the adapter itself has written or removed. @type {Set<string>} */
const owned = new Set();
let adapterFiles = mainFiles();
let isConnected = false;

/** @param {string[]} files Those of the adapter. */
export function guardRealFiles(files) {
  adapterFiles = [...adapterFiles, ...files];
  isConnected = true;
  enterScratch();
}

for (const [names, uses] of Object.entries(USES)) {
  for (const name of names.split(' ')) {
    wrap(fs, `${name}Sync`, uses);
    wrap(fs.promises, name, uses);
    wrap(fs, name, uses);
  }
}
wrap(fs.realpath, 'native', ['examine']);
wrap(fs.realpathSync, 'native', ['examine']);
// A stream opens its file later, when no stack shows whose it is.
before(fs, 'createWriteStream', (values) => {
  const path = wholePathOf(values[0]);
  if (!isConnected && path !== undefined && isInAdapter()) owned.add(path);
});
before(process, 'loadEnvFile', (values) => {
  const path = wholePathOf(values[0] ?? '.env');
  if (path !== undefined) values[0] = path;
});
syncBuiltinESMExports();

/**
 * @param {any} owner
 * @param {string} name
 * @param {(Use | 'open')[]} uses
 */
function wrap(owner, name, uses) {
  before(owner, name, (values) => {
    for (const [at, use] of uses.entries()) {
      const path = wholePathOf(values[at]);
      if (path === undefined) continue;
      const flags = name.startsWith('readFile') ? values[1]?.flag : values[1];
      const found = locate(path, use === 'open' ? useOf(flags) : use);
      // Node removes a tree with further calls, whose stacks no longer show the adapter.
      if (name === 'rm' && found === path) owned.add(path);
      if (isConnected || found !== path) values[at] = found;
    }
  });
}

/**
 * Undefined for a descriptor, a device, or what Node will reject.
 * @param {unknown} name
 */
function wholePathOf(name) {
  if (name instanceof URL) return fileURLToPath(name);
  if (typeof name !== 'string' && !Buffer.isBuffer(name)) return undefined;
  return name.length === 0 || STREAMS.test(String(name)) ? undefined : resolve(String(name));
}

/**
 * @param {unknown} flags
 * @returns {Use}
 */
function useOf(flags) {
  if (typeof flags === 'number') {
    if (flags & O_CREAT && flags & (O_TRUNC | O_APPEND | O_EXCL)) return 'write';
    return flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC) ? 'update' : 'read';
  }
  if (typeof flags !== 'string') return 'read';
  if (/[wa]/.test(flags)) return 'write';
  return flags.includes('+') ? 'update' : 'read';
}

/**
 * The path that Node gets instead.
 * @param {string} path
 * @param {Use} use
 */
function locate(path, use) {
  if (isScratch(path) || [...owned].some((one) => isBelow(path, one))) return path;
  const visible = hasStandIn(path) && !isRealFolder(path) ? standInFor(path) : path;
  if (visible === path && (use === 'read' || use === 'update')) noteRead(path);
  if (use === 'examine' || use === 'read') return visible;
  if (use === 'mkdir' && existsSync(path)) return path;
  const isInScratchFolder = hasStandIn(dirname(path)) && !existsSync(dirname(path));
  if (visible === path && !isInScratchFolder && isInAdapter()) {
    if (use === 'write') owned.add(path);
    return path;
  }
  const what = `a change of the real ${shown(path)} outside a node`;
  if (use === 'change' && visible === path && existsSync(path))
    refuse(what, 'move it away, or let a node load this module');
  if (isConnected && callerFile() !== '' && !isOfPackage(callerFile()) && !isLoading())
    refuse(what, 'a timer or an event that the kit does not simulate has led here');
  return prepareStandIn(path, use === 'update');
}

/** @param {string} path */
function noteRead(path) {
  // Once it is connected, the kit itself reads real files for the nodes, which keep their own record.
  if ((isConnected && !isLoading()) || isOfPackage(path) || !existsSync(path)) return;
  if (/(\.[cm]?[jt]s|\.map|package\.json)$/.test(path)) return;
  if (!['', ...adapterFiles].includes(callerFile())) readOutside.set(path, placeOf());
}

/** @param {string} path */
function isRealFolder(path) {
  return existsSync(path) && statSync(path).isDirectory();
}

export function isInAdapter() {
  return adapterFiles.includes(callerFile());
}

function callerFile() {
  return foreignFramesOf(deepError()).at(0)?.file ?? '';
}

function mainFiles() {
  try {
    return [createRequire(import.meta.url).resolve(process.argv[1])];
  } catch {
    return []; // As with `node --eval`.
  }
}
