// The pages on embedding. `test/docs/programs.test.ts` runs their programs.

import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { blocksOf, read } from '../../tools/docs/pages.ts';

it('the page of the example names every file', () => {
  const page = read('examples/embedding/README.md');
  const names = readdirSync('examples/embedding').filter((name) => name !== 'README.md');
  for (const name of names) expect(page).toContain(`| \`${name}\``);
});

it('three nodes take at most 40 lines of the guide', () => {
  const [{ text }] = blocksOf('docs/internals/embedding.md');
  expect(text).toContain('new Host(');
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});
