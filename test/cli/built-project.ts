// A project with a build, whose compiler does what its one source says.

import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { folderWith } from './surroundings.ts';

export const PROJECT = {
  adapter: 'node out/main.js',
  build: 'node build.mjs',
  sources: ['src/**/*.txt'],
};

const COMPILER = `
import fs from 'node:fs';
const source = fs.readFileSync('src/raft.txt', 'utf8');
fs.mkdirSync('out', { recursive: true });
fs.writeFileSync('out/main.js', source);
fs.appendFileSync('builds.log', '.');
console.log('compiling');
if (source === 'wrong') {
  console.log('src/raft.txt:1:\\t\\x1b[31merror\\x1b[0m');
  process.exitCode = 1;
}
if (source === 'noted') console.error('simgo: note: another Go');
if (source === 'endless') setInterval(() => {}, 1000);
if (source === 'generated' || (source === 'stashed' && fs.statSync('builds.log').size === 1))
  fs.writeFileSync('src/raft.txt', source);
if (source === 'edited meanwhile') {
  fs.writeFileSync('src/raft.txt', 'new');
  fs.utimesSync('src/raft.txt', 1, 1);
}
`;

/** `over` replaces keys of the project file. */
export function builtProject(over: object = {}): string {
  return folderWith({
    [PROJECT_FILE_NAME]: JSON.stringify({ ...PROJECT, ...over }, null, 2),
    'build.mjs': COMPILER,
    'src/raft.txt': 'good',
    'a.raft': 'cluster of 1\ntick 1\n',
  });
}

export function buildsIn(folder: string): number {
  const log = join(folder, 'builds.log');
  return existsSync(log) ? readFileSync(log).length : 0;
}

/**
 * Writes a file until its date is after the time of this call. The file system's clock lags by some
 * milliseconds, so an edit just after a build could otherwise look like one during that build.
 */
export function edit(folder: string, file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  const calledMs = Date.now();
  do writeFileSync(join(folder, file), text);
  while (statSync(join(folder, file)).mtimeMs <= calledMs);
}
