// A repeated `suite --bail` begins with the tests that failed last.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, whitewater } from './surroundings.ts';

const BUG = ['--bug', join(import.meta.dirname, '../../fixtures/bugs/quorum-too-small')];
const SUITE = ['suite', 'elections/sole-node.raft', 'elections/two-nodes-need-both.raft'];
const BAIL = [...SUITE, '--bail', '--no-cause', '-j', '1'];
const FILE = 'whitewater-out/.last-failures.json';

test('the last failure runs first in a text report, until it passes', async () => {
  const folder = folderWith({});
  const json = await whitewater(folder, [...BAIL, ...BUG, '--json']);
  expect(existsSync(join(folder, FILE))).toBe(false);
  const first = await whitewater(folder, [...BAIL, ...BUG]);
  expect(first.out).toMatch(/^1 passed, 1 /m);
  const again = await whitewater(folder, [...BAIL, ...BUG]);
  expect(again.err).toContain('last failures: 0 of 1 passed');
  expect(again.out).not.toMatch(/^1 passed, 1 /m);
  expect(again.status).toBe(1);
  expect(await whitewater(folder, [...BAIL, ...BUG, '--json'])).toEqual(json);
  const fixed = await whitewater(folder, BAIL);
  expect(fixed.err).toContain('last failures: 1 of 1 passed');
  expect(fixed.out).toBe((await whitewater(folder, BAIL)).out);
  expect(existsSync(join(folder, FILE))).toBe(false);
});

test('another file of that name stays as it is', async () => {
  const folder = folderWith({ [FILE]: '{"tests": 3}' });
  expect((await whitewater(folder, [...BAIL, ...BUG])).status).toBe(1);
  expect(readFileSync(join(folder, FILE), 'utf8')).toBe('{"tests": 3}');
});
