// Failures with one cause are reported once, and a cause of many leads the report.

import { expect, test } from 'vitest';
import { long } from '../setup/tier.ts';
import { objectsOf, useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

const TOP_LINES = 12;
const RUN = ['run', '--adapter', 'odd'];

/** `c.raft` is the smallest. */
function testsWith(last: string): string {
  const text = (lines: string): string => `cluster of 1\n${lines}tick 40\n${last}no convergence\n`;
  return folderWith({
    'a.raft': text('tick\n'),
    'b.raft': text('tick\ntick\n'),
    'c.raft': text(''),
    'd.raft': 'cluster of 1\nno convergence\n',
  });
}

test('a rule that fails most tests is told once, with the smallest case and the line to add', async () => {
  useOddLibrary('hides-vote', { failOn: 'convention' });
  const folder = testsWith('');
  const { out } = await whitewater(folder, RUN);
  expect(out.split('\n').slice(0, TOP_LINES).join('\n')).toMatchInlineSnapshot(`
    "tests the core 1
    ✗ Vote forgotten within its term
      n0 voted for n0 in term 1 and now has no vote
      where     a.raft:3: tick 40
      expected  a vote for n0

      tick 13   n0 times out, then becomes leader in term 1 and appends 1@1 no-op

      node  state   term  vote  log  commit
      n0    leader     1  -     1@1       0

      view      whitewater view a.raft --seed 1 --adapter odd"
  `);
  expect(out.match(/WHY IT IS SAFE/g)).toHaveLength(1);
  expect(out.match(/^ {2}reproduce .*/gm)).toEqual([expect.stringContaining('a.raft')]);
  expect(out).toMatch(/✗ \d more tests? failed like a\.raft:1[^]*The smallest case is c\.raft/);
  const objects = objectsOf(await whitewater(folder, [...RUN, '--json']));
  expect(objects.filter(({ type }) => type === 'test')).toHaveLength(4);
  const { command, hello } = objects.at(-1)?.commonCause as Record<string, string>;
  expect((await whitewater(folder, command.split(' ').slice(1))).status).toBe(0);
  useOddLibrary('hides-vote', {
    failOn: 'convention',
    ...(JSON.parse(`{${hello}}`) as object),
  });
  expect((await whitewater(folder, RUN)).status).toBe(0);
});

test('a missing declaration is named if the tests pass with it, and only that one', async () => {
  useOddLibrary('no-entry');
  const folder = testsWith('tick until all follow 0 within 5\n');
  const { commonCause } = objectsOf(await whitewater(folder, [...RUN, '--json'])).at(-1) ?? {};
  expect(commonCause).toMatchObject({
    count: 3,
    total: 4,
    declarations: [
      { name: 'fixed.noOp', lookalike: expect.stringContaining('forget its no-op') as string },
    ],
    checked: { cases: 3, passed: 3 },
    hello: '"fixed": { "noOp": false }',
    smallest: { place: 'c.raft:1' },
  });
});

long.test(
  'a wrong declaration is not blamed for failures that remain with the right one',
  async () => {
    useOddLibrary('no-entry');
    const folder = testsWith('check 0.term is 7\n');
    const { commonCause } = objectsOf(await whitewater(folder, [...RUN, '--json'])).at(-1) ?? {};
    expect(commonCause).toMatchObject({ count: 3, command: 'whitewater check-adapter odd' });
    expect(commonCause).not.toHaveProperty('hello');
  },
);
