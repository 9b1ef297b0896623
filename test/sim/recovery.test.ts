// What a recovery reports: the writes that it loses, and two clusters that both serve clients.

import { describe, expect, it } from 'vitest';
import type { TestResult } from '../../dsl/index.ts';
import { run } from '../dsl/helpers.ts';

/** Runs statements, separated by semicolons, on three nodes that n0 leads. */
function after(statements: string): TestResult {
  return run(`cluster of 3; campaign 0; settle; ${statements}`.replaceAll('; ', '\n'));
}

const FENCED = 'recover 2 as sole voter, fencing all';
const UNFENCED = 'recover 2 as sole voter; campaign 2';

describe('after a forced recovery, the note that lists lost writes', () => {
  it.each([
    [
      'has what the survivor missed',
      `client a; settle; isolate 2; client b c; settle; ${FENCED}`,
      'b c',
    ],
    ['has what old members acknowledge later', `${UNFENCED}; client a; tick 5`, 'a'],
    ['has a write whose answer was in flight', `isolate 2; client a; tick 3; ${FENCED}`, 'a'],
    [
      'omits what was never acknowledged',
      `isolate 0; client a; tick 5; ${FENCED}; no convergence`,
      '',
    ],
    ['omits what a snapshot covers', `client a b; tick 20; compact 2 to 3; ${FENCED}`, ''],
    [
      'omits what the client repeats',
      `isolate 2; client 1 sends a; settle; ${FENCED}; client 1 retries; tick 99`,
      '',
    ],
    ['omits what another survivor has', 'isolate 1; client a; settle; recover {1 2} as voters', ''],
    [
      'has what only a damaged survivor has',
      'isolate 1; client a; settle; corrupt 2 entry 2; recover {1 2} as voters',
      'a',
    ],
    [
      'follows the last recovery',
      `isolate 2; client a; settle; compact 0 to 2; ${FENCED}; client b; tick 99; recover 0 as sole voter, fencing 2`,
      'b',
    ],
  ])('%s', (_, statements, expected) => {
    const notes = after(statements).notes.filter((note) => note.includes('acknowledged'));
    const listed = notes.map((note) => [...note.matchAll(/`(\w+)`/g)].map(([, text]) => text));
    expect(listed.map((texts) => texts.join(' '))).toEqual([expected]);
  });
});

describe.each(['0.5', '1.1'])('in edition %s, a forced recovery', (edition) => {
  const recovering = (cluster: string, recover: string): TestResult =>
    run(
      `edition ${edition}; ${cluster}; elect 0; client 1 writes x = 5; tick 10; ${recover}, fencing 0; check 1.applied is 0; eventually 1.stateMachine.x is 5`.replaceAll(
        '; ',
        '\n',
      ),
    );
  const notesOnMachines = ({ notes }: TestResult): string[] =>
    notes.filter((note) => note.includes('state machine'));

  it.each(['recover 1 2 as voters', 'recover 1 2 as voters, each from its own disk'])(
    'says that it empties durable state machines: %s',
    (recover) => {
      const result = recovering('cluster of 3 with durable state machine', recover);
      expect(result.verdict).toBe('passed');
      expect(notesOnMachines(result)).toEqual([expect.stringContaining('of n1 and n2')]);
    },
  );

  it('does not mention state machines that are only in memory', () => {
    const result = recovering('cluster of 3', 'recover 1 2 as voters');
    expect(result.verdict).toBe('passed');
    expect(notesOnMachines(result)).toEqual([]);
  });
});

describe('a split brain after a forced recovery', () => {
  it.each([
    ['no client asks the old majority', UNFENCED],
    ['the old majority is restarted', `crash 0 1; ${UNFENCED}; restart 0 1`],
    ['the old majority is only paused', `pause 0 1; ${UNFENCED}; tick 50`],
    [
      'the old cluster answers a read',
      `${UNFENCED}; client 1 sends a to 2; client 2 reads x from 0; settle; no convergence`,
    ],
  ])('is reported if %s', (_, statements) => {
    expect(after(statements).failure?.property?.name).toBe('no split brain');
  });

  it.each([
    ['the old majority has crashed', `crash 0 1; ${UNFENCED}`],
    ['an old leader has no majority', 'set 0.checkQuorum to off; recover {1 2} as voters'],
    ['the old cluster stops before the new one serves', `${UNFENCED}; client a; settle; crash 0 1`],
    [
      'an old member answers a stale read',
      `crash 1; ${UNFENCED}; client 1 sends a to 2; client 2 reads x stale from 0; settle`,
    ],
  ])('is not reported if %s', (_, statements) => {
    const { verdict, gaps = [] } = after(statements);
    expect(verdict).toBe('passed');
    expect(gaps.filter(({ code }) => code.startsWith('convergence'))).toEqual([]);
  });
});

it.each([
  'recover followers as sole voter',
  'recover 0 as sole voter, fencing leader',
  'corrupt 2 entry 1; recover 2 as sole voter',
])('the invalid recovery `%s` fails with an explanation', (statements) => {
  expect(after(statements).failure?.message).toMatchSnapshot();
});
