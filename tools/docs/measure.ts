// `npm run docs:size [COMMIT…]` prints the size of the manual, now and in those commits.

import { execFileSync } from 'node:child_process';
import { PAGES, read } from './pages.ts';
import { isInManual, type Size, sizeOf } from './size.ts';

function git(...words: string[]): string {
  return execFileSync('git', words, { encoding: 'utf8' });
}

function sizeIn(commit: string): Size {
  const paths = git('ls-tree', '-r', '--name-only', commit, 'README.md', 'docs').split('\n');
  return sizeOf(paths.filter(isInManual).map((path) => git('show', `${commit}:${path}`)));
}

console.table({
  now: sizeOf(PAGES.filter(isInManual).map(read)),
  ...Object.fromEntries(process.argv.slice(2).map((commit) => [commit, sizeIn(commit)])),
});
