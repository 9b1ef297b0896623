// Another assertion of a function is another bug, while a listed one with other values is known.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../../apps/engine/load.ts';
import { withStatementChecksum } from '../../../apps/system/files/seal.ts';
import { KNOWN_BUGS_FILE_FORMAT } from '../../../apps/bugs/known/format.ts';
import type { KnownBugSummary } from '../../../apps/bugs/known/summary.ts';
import { bugIdOf, crashFacts, type Finding, matchesFinding } from '../../../sim/index.ts';
import { stillAdapter } from '../../fuzz/still-adapter.ts';
import { withoutThreads } from '../fuzz/local-workers.ts';
import { objectsOf } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';

const CRASH = { property: 'assertion', rule: 'crash' };

type Panic = readonly [said: string, line: number];

function answerOf([said, line]: Panic) {
  const frames = [{ function: 'take', file: 'a.go', line }];
  return { panic: said, stacks: [{ at: 'panic', frames }] };
}

function panic(said: string, place: Pick<Finding, 'site' | 'line'> = {}): Finding {
  return { ...CRASH, facts: crashFacts(said), after: [], site: 'take', ...place };
}

test.each([
  [
    'assertion failed: entries.count < 12 at raft.c:7',
    'assertion failed: kept >= log.count at raft.c:9',
  ],
  ['assertion failed: next[i] > 0 at raft.c:7', 'assertion failed: next[peer] > 0 at raft.c:9'],
  ['assertion failed: self.applied <= self.commit', 'assertion failed: self.applied <= self.last'],
  [
    'called `Result::unwrap()` on an `Err` value: "no log"',
    'called `Result::unwrap()` on an `Err` value: "no vote"',
  ],
  ['tocommit(7) is out of range', 'applied(7) is out of range'],
  ['[snapshot] failed', '[append] failed'],
  ['java.lang.AssertionError: term falls', 'java.lang.AssertionError: commit falls'],
  [
    'java.lang.NullPointerException: "this.log" is null',
    'java.lang.NullPointerException: "this.peer" is null',
  ],
  ['AssertionError: gap at raft.py:7', 'AssertionError: overlap at raft.py:9'],
  [
    "TypeError: Cannot read properties of undefined (reading 'term')",
    "TypeError: Cannot read properties of undefined (reading 'id')",
  ],
])('even without lines, `%s` is not `%s`', (one, other) => {
  expect(matchesFinding(panic(one), panic(other))).toBe(false);
  expect(bugIdOf(panic(one))).not.toBe(bugIdOf(panic(other)));
});

test.each([
  ['no entry -1 at raft.c:7', 'no entry 12 at log.c:9'],
  ['lost Some(LogId { term: 1, index: 2 })', 'lost None'],
  ['invalid state', `invalid state at ${'/registry'.repeat(30)}/mod.rs:7`],
  ['bad voters [a b c], joint: true', 'bad voters [], joint: false'],
  [
    'IllegalStateException: role=LEADER of OptionalInt[1]',
    'IllegalStateException: role=FOLLOWER of OptionalInt.empty',
  ],
  [
    `IllegalStateException: log=[${'DATA,'.repeat(50)}]`,
    'IllegalStateException: log=[NO_OP] is short',
  ],
  ["KeyError: 'x' at raft.py:7", "KeyError: 'y' at raft.py:7"],
  ['Error: cannot apply {"key":"x"}', 'Error: cannot apply {"voters":[1]}'],
])('even without lines, `%s` is `%s` with other values', (one, other) => {
  expect(matchesFinding(panic(one), panic(other))).toBe(true);
  expect(matchesFinding(panic(one), panic(other, { site: 'give' }))).toBe(false);
});

test.each([
  'assertion failed: rv == 0 at raft.c:7',
  'assertion `left == right` failed',
  'runtime error: index out of range [3] with length 3',
  'java.lang.AssertionError',
  'AssertionError:  at raft.py:7',
  'AssertionError [ERR_ASSERTION]: false == true',
])('`%s` is told by its place', (said) => {
  const places = [{ line: 7 }, { line: 9 }, { site: 'give', line: 7 }];
  const all = places.map((place) => panic(said, place));
  expect(all.map((one) => matchesFinding(all[0], one))).toEqual([true, false, false]);
  expect(new Set(all.map(bugIdOf)).size).toBe(3);
});

test('one error can surface in two functions, and one line can pass on two errors', () => {
  const listed = panic('log not found', { line: 7 });
  expect(matchesFinding(listed, panic('log not found', { site: 'give', line: 9 }))).toBe(true);
  expect(matchesFinding(listed, panic('disk is full', { line: 7 }))).toBe(false);
});

test('a line that validates several conditions has a bug for each', () => {
  const [listed, same, other] = ['commit()(red)', 'commit()(blue)', 'last()(red)'].map((right) =>
    panic(`invalid state: expect: self.purged()(None) <= self.${right}`, { line: 7 }),
  );
  expect([same, other].map((one) => matchesFinding(listed, one))).toEqual([true, false]);
});

test('a fuzz session has a bug for each assertion of a function', async () => {
  withoutThreads();
  let runs = 0;
  const spy = vi
    .spyOn(ADAPTER_LAUNCHER, 'open')
    .mockImplementation(async () =>
      stillAdapter(({ call }) =>
        call === 'start' ? answerOf(['no', 7 + (runs++ % 2)]) : undefined,
      ),
    );
  onTestFinished(() => spy.mockRestore());
  const line = 'fuzz -n 4 -j 1 -p crash --no-shrink --no-cause --adapter still --json';
  const summary = objectsOf(await whitewater(folderWith({}), line.split(' '))).at(-1);
  expect(summary).toMatchObject({ failed: 4, bugs: 2 });
});

describe.each([1, 2, 3])('a list of version %i', (version) => {
  const LISTED = 'lost entry for otter';
  const FUZZ = 'fuzz -n 2 -j 1 --nodes 3 --ticks 5 -p crash --no-shrink --edition 0.8';

  /** The listed scenario ends in `own`, and any other run in `other`. */
  async function typed(line: string, other: Panic, own: Panic = [LISTED, 7]) {
    withoutThreads();
    const spy = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () =>
      stillAdapter((call) => {
        if (call.call === 'campaign') return answerOf(own);
        if (call.call !== 'tick') return undefined;
        return { ticks: 1, outputs: [{ node: call.nodes[0], ...answerOf(other) }] };
      }),
    );
    onTestFinished(() => spy.mockRestore());
    const cases = [
      { ...CRASH, facts: [LISTED], ...(version === 3 && { site: 'take' }), scenario: 'own.raft' },
    ];
    const list = {
      ...KNOWN_BUGS_FILE_FORMAT,
      version,
      implementation: { name: 'still' },
      findings: [{ reason: 'A', cases }],
    };
    const folder = folderWith({
      'own.raft': 'cluster of 1\ncampaign 0\n',
      // A saved failure, which the list need not name.
      'other.raft': withStatementChecksum('edition 2.0\ncluster of 1\ntick 3\n'),
      'k.json': JSON.stringify(list),
    });
    const path = join(folder, 'k.json');
    const words = [
      ...line.split(' '),
      '--adapter',
      'still',
      '--known',
      path,
      '--no-cause',
      '--json',
    ];
    const summary = objectsOf(await whitewater(folder, words)).at(-1)!;
    const { inexact = [], added } = summary.knownFindings as KnownBugSummary;
    const quoted = inexact.map(({ message }) => message.replace(/^n\d panics: /, ''));
    return { status: summary.status, quoted, added, text: readFileSync(path, 'utf8') };
  }

  slow.test.each(['run other.raft', FUZZ])(
    'takes the line from its scenario, in `%s`',
    async (line) => {
      const said = 'lost entry for heron';
      expect(await typed(line, [LISTED, 7])).toMatchObject({ status: 0, quoted: [] });
      expect(await typed(line, [said, 7])).toMatchObject({ status: 0, quoted: [said] });
      expect(await typed(line, [said, 9])).toMatchObject({ status: 1, quoted: [] });
      expect(await typed(line, [LISTED, 9])).toMatchObject({ status: 1, quoted: [] });
    },
  );

  slow.test('follows a random word in its scenario, but not another message', async () => {
    const [random, another]: Panic[] = [
      ['lost entry for heron', 20],
      ['lost vote of otter', 20],
    ];
    expect(await typed('run other.raft', random, random)).toMatchObject({
      status: 0,
      quoted: [random[0]],
    });
    expect((await typed('run other.raft', another, another)).status).toBe(1);
  });

  test('gets a case for each assertion, and stores no line', async () => {
    const { added, text } = await typed('run other.raft --update-known', [LISTED, 9]);
    expect([added, text.match(/"site"|"line"/g)]).toEqual([1, ['"site"', '"site"']]);
  });
});
