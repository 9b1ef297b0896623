// Habits from other tools get the line to type, and each help is true of its command.

import { describe, expect, test } from 'vitest';
import { timeLeftText } from '../../apps/system/common/progress.ts';
import { folderWith, whitewater } from './surroundings.ts';

describe('a habit from another tool gets our line', () => {
  test.each([
    ['test', 'run'],
    ['test a.raft --bail', 'run a.raft --bail'],
    ['watch', 'run --watch'],
    ['minimize a.raft', 'shrink a.raft'],
    ['run -t leader', 'run --grep leader'],
    ['suite -k vote --bail', 'suite --grep vote --bail'],
    ['run --filter=leader a.raft', 'run --grep leader a.raft'],
    ['run -x a.raft', 'run --bail a.raft'],
    ['run --maxfail 1', 'run --bail'],
    ['run --workers 2', 'run --jobs 2'],
    ['fuzz --time 30s', 'fuzz --seconds 30'],
    ['fuzz -t 30', 'fuzz --seconds 30'],
    ['fuzz -fuzztime=2h --bail', 'fuzz --minutes 120 --bail'],
    ['fuzz --seconds 30s', 'fuzz --seconds 30'],
    ['fuzz --minutes 5m', 'fuzz --minutes 5'],
    ['explore --time 30s', 'explore --minutes 0.5'],
    ['fuzz --time soon', 'fuzz --help'],
    ['check -t leader', 'check --help'],
  ])('%s', async (typed, meant) => {
    const { status, err } = await whitewater(folderWith({}), typed.split(' '));
    expect(err.trimEnd().split('\n').at(-1)).toBe(`hint: type whitewater ${meant}`);
    expect(status).toBe(2);
  });
});

describe('the help', () => {
  const helpOf = async (name: string) => (await whitewater(folderWith({}), [name, '--help'])).out;

  test.each(['view', 'diagram', 'shrink', 'check'])('of %s has no exit status 1', async (name) => {
    expect(await helpOf(name)).toContain('Exit status: 0 success, 2 an invalid');
  });

  test.each(['run', 'fuzz', 'replay', 'view', 'shrink'])(
    'of %s leads with --adapter',
    async (name) => {
      expect(await helpOf(name)).toMatch(/^Common options:\n {2}--adapter /m);
    },
  );

  test.each(['run', 'merge', 'view'])('of %s names --bug only in its own row', async (name) => {
    expect((await helpOf(name)).replace(/^ {2}--bug .*/m, '')).not.toMatch(/--bug\b/);
  });
});

test.each([
  [-5, '0 s left'],
  [41_200, '42 s left'],
  [545_000, '9 min 5 s left'],
  [7_190_000, '2 h 0 min left'],
])('%d ms of a time limit are %s', (milliseconds, text) => {
  expect(timeLeftText(milliseconds)).toBe(text);
});
