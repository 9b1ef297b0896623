// The pages on embedding. `test/docs/programs.test.ts` runs their programs.

import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { blocksOf, read } from '../../tools/docs/pages.ts';

it('the page of the example names every file', () => {
  const page = read('examples/embedding/README.md');
  const names = readdirSync('examples/embedding').filter((name) => name !== 'README.md');
  for (const name of names) expect(page).toContain(`| \`${name}\``);
});

it('a real node takes at most ten lines of the guide, and a cluster with a client 40', () => {
  const linesOf = (words: string): number | undefined =>
    blocksOf('docs/running-a-node.md')
      .find(({ text }) => text.includes(words))
      ?.text.trimEnd()
      .split('\n').length;
  expect(linesOf('process.argv')).toBeLessThanOrEqual(10);
  expect(linesOf('Promise.all')).toBeLessThanOrEqual(40);
});

it('three nodes take at most 40 lines of the guide', () => {
  const [{ text }] = blocksOf('docs/internals/embedding.md');
  expect(text).toContain('new Host(');
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});
