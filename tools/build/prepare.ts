// Builds what is missing or older than its sources. `--always` builds the command anyway, `--page` adds
// the page, and `--no-page` never does. npm runs this on `npm ci`, on `npx` in a clone, before it packs,
// and twice when it installs from Git.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import { builtPage } from '../../apps/system/page/built.ts';
import { isCurrent, stampOf } from '../../apps/system/page/stamp.ts';

const CONFIG = 'tsconfig.build.json';
const STAMP = 'dist/build.stamp';

function build(): void {
  const { include } = JSON.parse(readFileSync(CONFIG, 'utf8')) as { include: string[] };
  const sources = globSync([...include, 'apps/web/data'], { ignore: ['**/node_modules'] });
  const settings = globSync(['package{,-lock}.json', 'tsconfig*.json']);
  const stamp = stampOf('.', [...sources, ...settings]);
  // What a deleted source was compiled to must not be packed.
  const folders = new Set(sources.map((path) => dirname(path).split('/')[0]));
  for (const folder of folders) {
    if (folder !== '.') rmSync(`dist/${folder}`, { recursive: true, force: true });
  }
  rmSync(STAMP, { force: true });
  // `npm run typecheck` checks the types.
  node('node_modules/typescript/bin/tsc', '-p', CONFIG, '--noCheck');
  node('--import', 'tsx', 'tools/build/main.ts');
  writeFileSync(STAMP, stamp);
}

function node(...words: string[]): void {
  const { status } = spawnSync(process.execPath, words, { stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

/** An install from Git runs no `prepack`. It is known by the folder in which npm was started. */
function isForAnotherProject(): boolean {
  return relative('.', process.env.INIT_CWD ?? '.').startsWith('..');
}

const isBuilt = isCurrent('.', STAMP) && existsSync('dist/command/main.js');
if (process.argv.includes('--always') || !isBuilt) build();
if (process.argv.includes('--page') || (process.argv.length === 2 && isForAnotherProject())) {
  await builtPage('playground');
  await builtPage('viewer');
}
