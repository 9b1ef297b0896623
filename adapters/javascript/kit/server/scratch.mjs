// The process works in a scratch folder, so that a relative path that escapes the kit finds no real
// file. `process.cwd()` still names the project, and the kit resolves all paths that it sees from there.

import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';

// The kit replaces these later.
const { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } = fs;
const { chdir } = process;

/** @type {string | undefined} */
let root;

/** @type {(path: string, folder: string) => boolean} */
export const isBelow = (path, folder) => (path + sep).startsWith(folder + sep);

/** @param {string} path */
export const isScratch = (path) => root !== undefined && isBelow(path, root);

/**
 * The file of the scratch folder that stands in for a real one.
 * @param {string} path It is absolute, as in the functions below.
 */
export const standInFor = (path) => join((root ??= makeRoot()), 'files', path.replace(/[:?]/g, ''));

/** @param {string} path */
export const hasStandIn = (path) => root !== undefined && existsSync(standInFor(path));

/**
 * Returns the path of the stand-in, whose folder then exists.
 * @param {string} path
 * @param {boolean} needsContent
 */
export function prepareStandIn(path, needsContent) {
  const standIn = standInFor(path);
  mkdirSync(dirname(standIn), { recursive: true });
  if (needsContent && existsSync(path) && !existsSync(standIn)) copyFileSync(path, standIn);
  return standIn;
}

export function enterScratch() {
  const project = process.cwd();
  // It is as deep as the project, so that `../data` stays inside too.
  const folder = join((root ??= makeRoot()), ...project.split(sep).map(() => '_'));
  mkdirSync(folder, { recursive: true });
  chdir(folder);
  process.cwd = () => project;
}

function makeRoot() {
  // Whitewater removes the folder of this name, even if it has to kill the adapter.
  let folder = process.env.WHITEWATER_SCRATCH ?? '';
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch {
    folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
  }
  folder = resolve(folder);
  process.on('exit', () => {
    try {
      chdir(dirname(folder));
      rmSync(folder, { recursive: true });
    } catch {
      // Windows keeps a file that is still open.
    }
  });
  return folder;
}
