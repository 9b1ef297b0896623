// Builds what is missing or older than its sources: the command, and the package's declarations.
// `--always` builds both anyway, `--page` adds the page, and `--command` builds only the command.
// npm runs this on `npm ci`, on `npx` in a clone, before it packs, and twice when it installs from
// Git.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import { loadOrBuildPage } from '../../apps/system/page/built.ts';
import {
  areModificationTimesUnchanged,
  modificationTimesJson,
} from '../../apps/system/page/stamp.ts';

const CONFIG = 'tsconfig.build.json';
const flags = process.argv.slice(2);
const { include } = JSON.parse(readFileSync(CONFIG, 'utf8')) as { include: string[] };

/** The stamp is written last, so an interrupted build has none. */
function keepCurrent(product: string, stampFile: string, build: () => void): void {
  if (
    !flags.includes('--always') &&
    areModificationTimesUnchanged('.', stampFile) &&
    existsSync(product)
  )
    return;
  const sources = globSync(include, { ignore: ['**/node_modules'] });
  const settings = globSync(['package{,-lock}.json', 'tsconfig*.json']);
  const stamp = modificationTimesJson('.', [...sources, ...settings]);
  rmSync(stampFile, { force: true });
  build();
  writeFileSync(stampFile, stamp);
}

function buildCommand(): void {
  process.stderr.write('building the command …\n');
  // `npm start` runs the command next, which fills the code cache too.
  node('tools/build/main.ts', ...(flags.includes('--command') ? ['--cold'] : []));
}

function buildDeclarations(): void {
  process.stderr.write('building the type declarations …\n');
  // What a deleted source was compiled to must not be packed.
  for (const path of include)
    rmSync(`dist/${path.split('/')[0]}`, { recursive: true, force: true });
  // `npm run typecheck` checks the types.
  node('node_modules/typescript-7/bin/tsc', '-p', CONFIG, '--noCheck', '--checkers', '1');
}

function node(...words: string[]): void {
  const { status } = spawnSync(process.execPath, words, { stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

/** An install from Git runs no `prepack`. It is known by the folder in which npm was started. */
function isForAnotherProject(): boolean {
  const way = relative('.', process.env.INIT_CWD ?? '.');
  // On Windows, no relative path leads to another drive.
  return way.startsWith('..') || isAbsolute(way);
}

keepCurrent('dist/command/main.js', 'dist/build.stamp', buildCommand);
if (!flags.includes('--command'))
  keepCurrent('dist/index.d.ts', 'dist/types.stamp', buildDeclarations);
if (flags.includes('--page') || (flags.length === 0 && isForAnotherProject())) {
  await loadOrBuildPage('playground');
  await loadOrBuildPage('viewer');
}
