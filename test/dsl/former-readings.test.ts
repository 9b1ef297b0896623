// `fmt` writes the reading with which an ambiguous line has run. Nothing else rewrites a user's file.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatSource, withFormerReadings } from '../../dsl/index.ts';
import { runScenario } from '../../index.ts';
import { foldText } from '../../sim/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse } from './helpers.ts';
import { ABOVE } from './wordings.ts';

const lines = (text: string): string => `${text.replaceAll('; ', '\n')}\n`;

async function after(words: readonly string[], text: string) {
  const folder = folderWith({ 'a.raft': text });
  const ended = await whitewater(folder, [...words, 'a.raft']);
  return { ...ended, text: readFileSync(join(folder, 'a.raft'), 'utf8') };
}

const AMBIGUOUS = readFileSync('fixtures/wordings/ambiguous.txt', 'utf8')
  .split(/\r?\n/)
  .filter((row) => /^[^#]/.test(row))
  .map((row) => row.split(/ +!(?: |$)/)[0]);

it.each([
  ...sampleOf(AMBIGUOUS, 8, 'slow'),
  'client remove 2',
  'add 5 as learner; tick 30; add a learner; tick 30',
  'client 1 increments x',
  'check 0.preVote is not true',
  'never event node-crashed on leader; crash 0; tick',
  'crash 1; check event node-crashed on {1 2}',
  'when event node-crashed on {1 2}: heal; crash 1',
])('the line that replaces `%s` is unambiguous, and gives the same run', (written) => {
  const text = `${ABOVE}elect 0\n${lines(written)}`;
  const clear = withFormerReadings(text, (source) => parse(source).diagnostics).text;
  expect(parse(clear).diagnostics).toEqual([]);
  const [before, now] = [`edition 0.6\n${text}`, clear].map((one) => {
    const [{ verdict, hash }] = runScenario(one, { plan: true }).tests;
    return { verdict, hash };
  });
  expect(now).toEqual(before);
});

describe('`fmt`', () => {
  const TWO = lines('cluster of 5; crash 2; check 2 are down  # why');

  it.each(['', 'edition 0.6\n\n'])(
    'writes the former reading below %j, and says so',
    async (header) => {
      const { status, text, err } = await after(['fmt'], `${header}${TWO}`);
      expect([status, text]).toEqual([
        0,
        expect.stringContaining('check 2.state is down  # why\n'),
      ]);
      expect(err).toContain(
        '`check 2 are down  # why` has several meanings; wrote `check 2.state is down',
      );
    },
  );

  it.each([
    'define grow; add a learner; end; cluster of 3; grow',
    'cluster of 3; at tick 5: add a learner',
    'cluster of 3; add a follower and a learner',
  ])('writes no `let` where none can stand for the line: %s', async (written) => {
    expect(await after(['fmt'], lines(written))).toMatchObject({ status: 2, text: lines(written) });
  });

  it('only says so with --check', async () => {
    expect(await after(['fmt', '--check'], TWO)).toMatchObject({ status: 1, text: TWO });
  });

  it('rejects a line that has never run', async () => {
    const text = `edition 1.2\n${TWO}`;
    expect(await after(['fmt'], text)).toMatchObject({ status: 2, text });
  });

  it('in an editor leaves the line alone', () => {
    expect(formatSource('a.raft', TWO)).toMatchObject({ text: TWO });
  });
});

it.each([
  ['run', 'edition 9.9', '9.9.0'],
  ['fmt', 'edition 9.9', '9.9.0'],
  ['run', 'edition 2.0  # saved by Whitewater 9.3.0, checksum 0', '9.3.0'],
  ['fmt', 'edition 2.0  # saved by Whitewater 9.3.0, checksum 0', '9.3.0'],
])('`%s` refuses a file with `%s`, and names the release', async (command, header, release) => {
  const { status, out, err } = await after(
    [command],
    lines(`${header}; cluster of 3; frobnicate 3`),
  );
  expect(status).toBe(2);
  expect(out + err).toContain(`needs Whitewater ${release} or newer`);
  expect(out + err).not.toContain('no command');
});

it('`run --update` changes only the expected output of an older file', async () => {
  const body = lines('seed 1; cluster of 3; elect 0; crash follower; show links; > wrong');
  const unsealed = `# crash: it threw\nmore of the message\n# ticket 0.6.0/1\n# steady: a\nedition 0.5\n${body}`;
  const checksum = (foldText(0, unsealed.replace(/#.*|\s/g, '').toLowerCase()) >>> 0).toString(16);
  const text = unsealed.replace(
    'edition 0.5',
    `$&  # saved by Whitewater 0.6.0, checksum ${checksum.padStart(8, '0')}`,
  );
  expect((await after(['run', '--update'], text)).text).toBe(
    text.replace('> wrong', '> no link has been cut'),
  );
});

it('a program is not parsed as a scenario', async () => {
  const folder = folderWith({ 'sim.ts': "import { createCluster } from 'whitewater';\n" });
  const { status, err } = await whitewater(folder, ['fuzz', 'sim.ts']);
  expect([status, err]).toEqual([2, expect.stringContaining('sim.ts is a program')]);
});
